package io.hotfleet.domain.cluster;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Machines that back each other up, so that only one of them, or as many as its [GroupLimits] allow, may be
/// unavailable at a time. A machine can be in several groups, and in a cluster as well.
///
/// @param name unique in the fleet, ignoring case, and spelled like a machine's name
/// @param machines [#machinesMin] to [#MACHINES_MAX] different machines, named as the fleet names them
/// @param stated the limits that a fleet file or a request states, or that are stored
/// @param initial the limits with which a table creates the group; null unless a table has it
public record MachineGroup(
        String name,
        Kind kind,
        List<String> machines,
        GroupLimits stated,
        @Nullable GroupLimits initial) {
    public static final int MACHINES_MIN = 2;
    public static final int MACHINES_MAX = 1_000;

    public MachineGroup {
        machines = List.copyOf(machines);
    }

    public MachineGroup(String name, Kind kind, List<String> machines) {
        this(name, kind, machines, GroupLimits.NONE);
    }

    public MachineGroup(String name, Kind kind, List<String> machines, GroupLimits stated) {
        this(name, kind, machines, stated, null);
    }

    /// The group of a domain may have one member, which declares that no other controller backs it up.
    public static int machinesMin(String name, Kind kind) {
        return ControllerDomains.isGroupOfDomain(name, kind) ? 1 : MACHINES_MIN;
    }

    public boolean hasEnoughMachines() {
        return machines.size() >= machinesMin(name, kind);
    }

    /// The limits in effect.
    public GroupLimits limits() {
        if (kind != Kind.GENERAL) {
            return GroupLimits.NONE;
        }
        return initial == null ? stated : stated.over(initial);
    }

    public MachineGroup withMachines(List<String> others) {
        return new MachineGroup(name, kind, others, stated, initial);
    }

    public MachineGroup stating(GroupLimits limits) {
        return new MachineGroup(name, kind, machines, limits, initial);
    }

    /// The group as it is stored. Omitted limits keep their stored values, and a table never changes them.
    ///
    /// @param stored null if the group is new
    public MachineGroup replacing(@Nullable MachineGroup stored) {
        MachineGroup merged =
                stored == null ? this : new MachineGroup(name, kind, machines, stated.over(stored.limits()));
        return new MachineGroup(name, kind, machines, merged.limits().withoutDefaults());
    }

    /// Why the machines belong together.
    public enum Kind {
        GENERAL("general"),
        DOMAIN_CONTROLLERS("domain-controllers"),
        AVAILABILITY_GROUP("availability-group");

        private final String word;

        Kind(String word) {
            this.word = word;
        }

        /// The spelling in fleet files, requests and reports.
        public String word() {
            return word;
        }

        public static List<String> words() {
            return Arrays.stream(values()).map(Kind::word).toList();
        }

        public static Optional<Kind> of(String word) {
            return Arrays.stream(values())
                    .filter(kind -> kind.word.equals(word))
                    .findFirst();
        }
    }
}
