package io.hotfleet.patch.inventory;

import io.hotfleet.api.AgentStatus;
import io.hotfleet.rest.JsonBody;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What an agent sends about itself.
@JsonBody
record AgentStatusBody(
        @NotNull @Pattern(regexp = "[0-9][0-9A-Za-z.+-]{0,39}")
        String version,

        @NotNull @Pattern(regexp = "PATCH|REPORT_ONLY") String mode,
        @Nullable Boolean observes,
        @Nullable Boolean reconnectScript,
        @Valid @Nullable SelfTestBody selfTest) {

    private static final int FAILURES_MAX = 40;
    private static final int CHECK_CHARACTERS_MAX = 100;
    private static final int DETAIL_CHARACTERS_MAX = 700;

    record SelfTestBody(
            @NotNull @Min(0) Integer passed,
            @NotNull @Min(0) Integer failed,
            @NotNull @Min(0) Integer skipped,
            @NotNull @Size(max = FAILURES_MAX) List<@NotNull @Valid FailedCheckBody> failures,
            @Size(max = FAILURES_MAX) @Nullable List<@NotNull @Valid FailedCheckBody> warnings) {}

    record FailedCheckBody(
            @NotNull @Size(max = CHECK_CHARACTERS_MAX) String check,
            @NotNull @Size(max = DETAIL_CHARACTERS_MAX) String detail) {}

    AgentStatus status() {
        return new AgentStatus(
                version,
                mode,
                Boolean.TRUE.equals(observes),
                Boolean.TRUE.equals(reconnectScript),
                selfTest == null
                        ? null
                        : new AgentStatus.SelfTest(
                                selfTest.passed(),
                                selfTest.failed(),
                                selfTest.skipped(),
                                checks(selfTest.failures()),
                                checks(selfTest.warnings())));
    }

    private static List<AgentStatus.FailedCheck> checks(@Nullable List<FailedCheckBody> sent) {
        return sent == null
                ? List.of()
                : sent.stream()
                        .map(one -> new AgentStatus.FailedCheck(one.check(), one.detail()))
                        .toList();
    }
}
