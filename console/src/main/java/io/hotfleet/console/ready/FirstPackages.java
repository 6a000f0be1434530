package io.hotfleet.console.ready;

import io.hotfleet.access.Onboarding;
import io.hotfleet.console.session.Viewer;
import io.hotfleet.rest.PublicAddress;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jspecify.annotations.NullMarked;

/// The agent packages that the checklist has handed out. The label of each one's token names the chosen server, and the
/// address, because a package for an earlier address is of no use.
@NullMarked
@ApplicationScoped
class FirstPackages {
    private static final Pattern LABEL = Pattern.compile("first server ([^\\s,]+)(, for .*)?");
    /// A label has at most 255 characters.
    private static final int SERVER_CHARS_MAX = 100;

    private final OnboardingTokens tokens;
    private final PublicAddress address;
    private final Viewer viewer;
    private final Clock clock;

    FirstPackages(@RestClient OnboardingTokens tokens, PublicAddress address, Viewer viewer, Clock clock) {
        this.tokens = tokens;
        this.address = address;
        this.viewer = viewer;
        this.clock = clock;
    }

    String label(String server) {
        return "first server " + server.substring(0, Math.min(server.length(), SERVER_CHARS_MAX)) + addressInLabel();
    }

    /// A package enrols any server of the fleet, so it does not matter for which one it was downloaded.
    boolean hasUnused(String fleet) {
        return handedOut(fleet).stream()
                .filter(token -> String.valueOf(token.label()).endsWith(addressInLabel()) && token.revokedAt() == null)
                .anyMatch(token ->
                        token.uses() < token.usesMax() && token.expiresAt().isAfter(clock.instant()));
    }

    /// The server of the latest package. All are valid for the same time.
    Optional<String> latestServer(String fleet) {
        return handedOut(fleet).stream()
                .max(Comparator.comparing(Onboarding.View::expiresAt))
                .map(token -> LABEL.matcher(token.label()))
                .filter(Matcher::matches)
                .map(label -> label.group(1));
    }

    private String addressInLabel() {
        return address.console().map(url -> ", for " + url.getAuthority()).orElse("");
    }

    /// Empty if they are unknown. Only operators may list tokens.
    private List<Onboarding.View> handedOut(String fleet) {
        if (!viewer.operates()) {
            return List.of();
        }
        try {
            return tokens.of(fleet).items().stream()
                    .filter(token -> token.label() != null
                            && LABEL.matcher(token.label()).matches())
                    .toList();
        } catch (RuntimeException unavailable) {
            return List.of();
        }
    }
}
