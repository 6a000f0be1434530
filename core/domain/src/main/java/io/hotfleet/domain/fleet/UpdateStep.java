package io.hotfleet.domain.fleet;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.hotfleet.domain.time.Durations;
import io.hotfleet.windows.MachineRole;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Work that an outside script does before a machine's command, and undoes afterwards.
///
/// @param roles empty for every machine
/// @param takesMinutes how long it usually takes; 1 if omitted
/// @param keepMinutes from the end of the machine's work until the step is undone; 0 if omitted
/// @param ifUnanswered what a failure or a missing answer does; `wait` if omitted
@NullMarked
public record UpdateStep(
        @Schema(required = true) String name,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @Schema(maxItems = ROLES_MAX)
        List<String> roles,

        @Schema(minimum = "1", maximum = "" + TAKES_MINUTES_MAX)
        Integer takesMinutes,

        @Schema(minimum = "0", maximum = "" + KEEP_MINUTES_MAX)
        Integer keepMinutes,

        IfUnanswered ifUnanswered) {

    public static final int STEPS_MAX = 8;
    public static final int ROLES_MAX = 50;
    public static final int TAKES_MINUTES_DEFAULT = 1;
    public static final int TAKES_MINUTES_MAX = 240;
    public static final int KEEP_MINUTES_MAX = 30 * 1_440;

    /// The name is part of URLs and tokens.
    public static final Pattern NAME = Pattern.compile("[a-z][a-z0-9-]{0,31}");

    public static final String NAME_ACCEPTED =
            "a name such as snapshot, of up to 32 lower-case letters, digits and hyphens, that begins with a letter";

    public enum IfUnanswered {
        @JsonProperty("wait")
        WAIT,
        @JsonProperty("continue")
        CONTINUE
    }

    public UpdateStep(
            String name,
            @Nullable List<String> roles,
            @Nullable Integer takesMinutes,
            @Nullable Integer keepMinutes,
            @Nullable IfUnanswered ifUnanswered) {
        this.name = name;
        this.roles = Objects.requireNonNullElse(roles, List.<String>of()).stream()
                .map(role -> MachineRole.named(Objects.requireNonNullElse(role, "")))
                .distinct()
                .toList();
        this.takesMinutes = Objects.requireNonNullElse(takesMinutes, TAKES_MINUTES_DEFAULT);
        this.keepMinutes = Objects.requireNonNullElse(keepMinutes, 0);
        this.ifUnanswered = Objects.requireNonNullElse(ifUnanswered, IfUnanswered.WAIT);
    }

    public boolean appliesTo(Collection<String> machineRoles) {
        if (roles.isEmpty()) {
            return true;
        }
        List<String> named = machineRoles.stream().map(MachineRole::named).toList();
        return roles.stream().anyMatch(role -> MachineRole.isAmong(role, named));
    }

    public boolean continuesUnanswered() {
        return ifUnanswered == IfUnanswered.CONTINUE;
    }

    /// Whether this step protects every machine that an earlier one did, and as well.
    boolean covers(UpdateStep earlier) {
        boolean hasItsMachines = roles.isEmpty() || (!earlier.roles.isEmpty() && roles.containsAll(earlier.roles));
        return name.equals(earlier.name)
                && hasItsMachines
                && keepMinutes >= earlier.keepMinutes
                && (!continuesUnanswered() || earlier.continuesUnanswered());
    }

    /// Why it cannot follow these steps; empty if it can.
    public Optional<String> fault(List<UpdateStep> earlier) {
        if (name == null || !NAME.matcher(name).matches()) {
            return Optional.of("needs " + NAME_ACCEPTED);
        }
        if (earlier.stream().anyMatch(other -> other != null && name.equals(other.name))) {
            return Optional.of("has the name \"%s\", which appears twice".formatted(name));
        }
        if (roles.size() > ROLES_MAX || !roles.stream().allMatch(MachineRole.SPELLING.asMatchPredicate())) {
            return Optional.of(
                    "needs at most %d roles such as web; omit them to include every machine".formatted(ROLES_MAX));
        }
        if (takesMinutes < 1 || takesMinutes > TAKES_MINUTES_MAX) {
            return Optional.of("must take between 1 minute and " + Durations.spelledMinutes(TAKES_MINUTES_MAX));
        }
        if (keepMinutes < 0 || keepMinutes > KEEP_MINUTES_MAX) {
            return Optional.of("can be kept for at most " + Durations.spelledMinutes(KEEP_MINUTES_MAX));
        }
        return Optional.empty();
    }
}
