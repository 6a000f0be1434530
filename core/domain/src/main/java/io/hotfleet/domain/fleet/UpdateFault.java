package io.hotfleet.domain.fleet;

import io.hotfleet.domain.InvalidInput;
import io.hotfleet.windows.MachineRole;
import java.time.Duration;
import java.util.Collection;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// What a faulty update does to simulated machines, written as `KB[:FAULT][@ROLE][+DELAY]`.
///
/// @param role null for every machine
/// @param delay from the installation to the first symptom
@NullMarked
public record UpdateFault(String kb, Kind kind, @Nullable String role, Duration delay) {
    public static final Duration DEFAULT_DELAY = Duration.ofMinutes(15);

    private static final Duration DELAY_MAX = Duration.ofDays(30);
    private static final Pattern SPELLING =
            Pattern.compile("(?i)(?:kb)?([a-z0-9-]+)(?::([^:@+]+))?(?:@([^:@+]+))?(?:\\+([0-9]{1,6})([mhd]))?");

    public enum Kind {
        STOP_ERROR("crashed"),
        CRASH("crashed a process on"),
        SERVICE("stopped a service on"),
        PORT("closed a port on"),
        VOLUME("took a volume from"),
        EVENT("caused error events on"),
        CPU("raised the processor load of"),
        LEAK("leaked memory on"),
        TRAFFIC("cut the network traffic of"),
        BOOT_LOOP("caused a boot loop on"),
        CLUSTER_SERVICE("stopped the Cluster service on");

        private final String effect;

        Kind(String effect) {
            this.effect = effect;
        }

        /// Completes "the update … every machine".
        public String effect() {
            return effect;
        }

        /// Whether Windows goes down. Every other fault shows in the machine's signals.
        public boolean stopsWindows() {
            return this == STOP_ERROR || this == BOOT_LOOP;
        }

        public String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /// @param where the option or JSON pointer that an error names
    /// @throws InvalidInput if the text is malformed
    public static UpdateFault parse(String where, String text) {
        Matcher parts = SPELLING.matcher(text.strip());
        if (!parts.matches()) {
            throw new InvalidInput(
                    where,
                    "'%s' must be KB[:FAULT][@ROLE][+DELAY], such as KB5131077:leak@sql-server+6h".formatted(text));
        }
        String word = Objects.requireNonNullElse(parts.group(2), Kind.STOP_ERROR.word());
        Kind kind = Stream.of(Kind.values())
                .filter(known -> known.word().equalsIgnoreCase(word))
                .findFirst()
                .orElseThrow(() -> new InvalidInput(
                        where,
                        "'%s' is not a fault; choose from: %s"
                                .formatted(
                                        word,
                                        Stream.of(Kind.values()).map(Kind::word).collect(Collectors.joining(", ")))));
        Duration delay = parts.group(4) == null
                ? DEFAULT_DELAY
                : Duration.parse((parts.group(5).equalsIgnoreCase("d") ? "P" : "PT") + parts.group(4) + parts.group(5));
        if (delay.isZero() || delay.compareTo(DELAY_MAX) > 0) {
            throw new InvalidInput(where, "the delay in '%s' must be from 1m to 30d".formatted(text));
        }
        String kb = Character.isDigit(parts.group(1).charAt(0))
                ? "KB" + parts.group(1)
                : text.strip().substring(0, parts.end(1));
        return new UpdateFault(kb, kind, parts.group(3) == null ? null : MachineRole.named(parts.group(3)), delay);
    }

    public boolean affects(Collection<String> roles) {
        return role == null
                || MachineRole.isAmong(
                        role, roles.stream().map(MachineRole::named).toList());
    }

    /// Whether it stops Windows after that update.
    public boolean crashesAfter(String installed) {
        return kind.stopsWindows() && kb.equals(installed);
    }
}
