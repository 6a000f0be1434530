package io.hotfleet.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.access.Caller;
import io.hotfleet.access.Operations;
import io.hotfleet.access.Role;
import io.hotfleet.access.Verdict;
import io.hotfleet.domain.fleet.ActionKind;
import io.hotfleet.domain.fleet.OfferedAction;
import java.net.URI;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// An action names its command and its operation as text, so the compiler cannot check them.
@Tag("thorough")
class OfferedCommandsTest {
    @ParameterizedTest
    @EnumSource(ActionKind.class)
    void theCommandAndTheOperationExist(ActionKind kind) {
        OfferedAction action = kind.with("month", "2026-12").view("lab");
        Caller viewer = new Caller("someone", Set.of(Role.VIEWER), Set.of(Caller.ALL_FLEETS));

        String[] arguments = action.command().substring("hotfleet ".length()).split(" ", -1);
        assertThat(CommandLineFactory.create().parseArgs(arguments).hasSubcommand())
                .isTrue();
        assertThat(Operations.of("patch-service")
                        .verdict(action.method(), URI.create(action.path()).getPath(), viewer))
                .isEqualTo(action.method().equals("GET") ? Verdict.ADMITTED : Verdict.FORBIDDEN);
    }
}
