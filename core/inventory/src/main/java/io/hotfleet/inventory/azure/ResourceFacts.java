package io.hotfleet.inventory.azure;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.inventory.windows.WindowsVersion;
import io.hotfleet.windows.HardwareId;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// What is alike in all resources that are machines. A fleet of 100,000 has a few dozen versions of Windows, so each is
/// worked out once.
final class ResourceFacts {
    private final Map<WindowsVersion, Map<Fact, Object>> versions = new HashMap<>();
    private final Map<WindowsVersion, Optional<Diagnostic>> unsupported = new HashMap<>();

    /// The facts of a version, to which more may be added.
    Map<Fact, Object> of(WindowsVersion version) {
        return new EnumMap<>(versions.computeIfAbsent(version, WindowsVersion::facts));
    }

    /// Why a version is none of the products; null if it is one or nothing is known.
    Diagnostic unsupported(WindowsVersion version) {
        return unsupported
                .computeIfAbsent(version, one -> Optional.ofNullable(one.unsupported()))
                .orElse(null);
    }

    static boolean identifiesNothing(String hardware) {
        return hardware != null && HardwareId.identifiesNothing(hardware);
    }
}
