package io.hotfleet.patch.fleet.body;

import io.hotfleet.domain.cluster.GroupLimits;
import io.hotfleet.domain.cluster.LimitsBody;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.cluster.MachineGroup.Kind;
import io.hotfleet.postgres.audit.AuditedItem;
import io.hotfleet.rest.BodyRules;
import io.hotfleet.rest.Faults;
import io.hotfleet.rest.JsonBody;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.windows.HostName;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A group as a request states it. Until it has passed its check, every component may be null.
@JsonBody
@NullMarked
@Schema(description = "Machines that back each other up. An omitted limit keeps its stored value.")
public record GroupBody(
        @Schema(required = true, pattern = HostName.SPELLING)
        String group,

        @Schema(
                enumeration = {"general", "domain-controllers", "availability-group"},
                description = "The default is general, which alone can have limits.")
        @Nullable
        String kind,

        @Schema(
                required = true,
                description = "At least two, except in a group of controllers that is named after its domain.",
                minItems = 1,
                maxItems = MachineGroup.MACHINES_MAX,
                uniqueItems = true)
        List<String> machines,

        @Schema(
                oneOf = {Integer.class, String.class},
                description =
                        "How many members may be unavailable at once: a number, or a share such as 25%. The default is 1.")
        @Nullable
        Object maxUnavailable,

        @Schema(
                oneOf = {Integer.class, String.class},
                description =
                        "How many members the service needs: a number, or a share such as 50%. 0 removes the minimum.")
        @Nullable
        Object minAvailable,

        @Schema(description = "True if the group is a guess that nobody has confirmed.") @Nullable
        Boolean proposed,

        @Schema(
                description =
                        "For a group that comes from a table: the limits that it gets if it is new. Pruning then keeps its stored limits.")
        @Nullable
        LimitsBody initial)
        implements BodyRules, AuditedItem {

    @Override
    public void check(Faults faults) {
        NameRules.check(faults, "/group", group);
        if (kind != null && Kind.of(kind).isEmpty()) {
            faults.add("/kind", "'%s' is not one of %s".formatted(kind, String.join(", ", Kind.words())));
        }
        int least = MachineGroup.machinesMin(Objects.toString(group, ""), kindOrDefault());
        if (machines == null || machines.size() < least || machines.size() > MachineGroup.MACHINES_MAX) {
            faults.add("/machines", "must list %d to %,d machines".formatted(least, MachineGroup.MACHINES_MAX));
            return;
        }
        for (int i = 0; i < machines.size(); i++) {
            NameRules.check(faults, "/machines/" + i, machines.get(i));
        }
        List<String> names = machines.stream()
                .filter(Objects::nonNull)
                .map(name -> name.toLowerCase(Locale.ROOT))
                .toList();
        if (names.stream().distinct().count() < names.size()) {
            faults.add("/machines", "lists a machine twice");
        }
        checkLimits(faults, "/", stated(), kindOrDefault());
        if (initial != null) {
            // A table's limits are ignored if a fleet file gives its group another kind.
            checkLimits(faults, "/initial/", initial, Kind.GENERAL);
        }
    }

    private void checkLimits(Faults faults, String prefix, LimitsBody body, Kind checked) {
        GroupLimits limits = body.limits();
        if (body.maxUnavailable() != null && limits.maxUnavailable() == null) {
            faults.add(prefix + GroupLimits.MAX_UNAVAILABLE, "must be " + GroupLimits.COUNT_ACCEPTED);
        }
        if (body.minAvailable() != null && limits.minAvailable() == null) {
            faults.add(prefix + GroupLimits.MIN_AVAILABLE, "must be " + GroupLimits.COUNT_ACCEPTED);
        }
        limits.fault(checked, machines.size()).ifPresent(fault -> faults.add(prefix + fault.field(), fault.reason()));
    }

    private LimitsBody stated() {
        return new LimitsBody(maxUnavailable, minAvailable, proposed);
    }

    private Kind kindOrDefault() {
        return kind == null ? Kind.GENERAL : Kind.of(kind).orElse(Kind.GENERAL);
    }

    public MachineGroup spec() {
        return new MachineGroup(
                group, kindOrDefault(), machines, stated().limits(), initial == null ? null : initial.limits());
    }

    /// The group as it is stored afterwards.
    ///
    /// @param stored by name, ignoring case
    /// @throws ProblemException if a minimum that the request omits is too high for the members that it lists
    public MachineGroup replacing(Map<String, MachineGroup> stored) {
        MachineGroup merged = spec().replacing(stored.get(group));
        merged.limits().fault(merged.kind(), machines.size()).ifPresent(fault -> {
            throw ProblemException.invalid(
                    "", "the stored %s of the group %s %s".formatted(fault.field(), group, fault.reason()));
        });
        return merged;
    }

    @Override
    public String auditKey() {
        return group;
    }
}
