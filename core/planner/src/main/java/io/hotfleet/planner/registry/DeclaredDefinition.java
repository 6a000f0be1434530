package io.hotfleet.planner.registry;

import io.hotfleet.domain.Assumptions;
import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.apply.Change.Action;
import io.hotfleet.domain.apply.Change.Subject;
import io.hotfleet.domain.apply.Changes;
import io.hotfleet.domain.cluster.PlacementChange;
import io.hotfleet.domain.cluster.PlacementLists;
import io.hotfleet.domain.fleet.DeclaredPolicy;
import io.hotfleet.domain.fleet.FailureGate;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.planner.policy.FleetDefinition;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Merges the policy and the assumptions of a declaration into a fleet's definition, and lists what changes.
record DeclaredDefinition(Changes changes, FleetDifference.Spelling spelling) {
    /// A hypervisor moves guests all the time, which must not bury the other changes.
    private static final int MOVES_SHOWN_MAX = 10;

    /// Lists the settings of a new fleet that its rehearsal does not show, where they differ from their defaults.
    void compareLiveOnly(Policy policy) {
        liveOnly().forEach(setting -> compare(Action.CHANGE, setting, Policy.DEFAULT, policy));
    }

    FleetDefinition merged(FleetDefinition live, FleetDeclaration declared, Optional<DeclaredPolicy> previous) {
        Policy policy = declared.appliedTo(live.policy(), previous);
        if (policy.coordinated() != live.policy().coordinated()) {
            throw new InvalidInput("/policy/coordination", "cannot change after the fleet was created");
        }
        settings().forEach(setting -> compare(Action.CHANGE, setting, live.policy(), policy));
        comparePlacements(live.policy(), policy);
        // A user who deletes such a line may believe that this has switched the setting off.
        liveOnly()
                .filter(setting -> !declared.isPartial() && !declared.policy().states(setting))
                .forEach(setting -> compare(Action.KEEP, setting, policy, Policy.DEFAULT));
        Assumptions before = live.assumptions();
        Assumptions after = Objects.requireNonNullElse(declared.assumptions(), before);
        compare("cumulativeInstall", before.cumulativeInstall(), after.cumulativeInstall());
        compare("drainPerRole", before.drainPerRole(), after.drainPerRole());
        compare("hotpatchInstall", before.hotpatchInstall(), after.hotpatchInstall());
        compare("restart", before.restart(), after.restart());
        compare("roleInterruptionSeconds", before.roleInterruptionSeconds(), after.roleInterruptionSeconds());
        return live.with(policy, after);
    }

    private void comparePlacements(Policy before, Policy after) {
        PlacementLists.fault(after.allPlacements()).ifPresent(fault -> {
            throw new InvalidInput("/policy/placements", "together with those of the live fleet: " + fault);
        });
        Set<List<?>> moves = new HashSet<>();
        for (PlacementChange change : PlacementChange.between(before.allPlacements(), after.allPlacements())) {
            Subject subject = change.field().equals(PlacementChange.WITNESS_PLACE) ? Subject.CLUSTER : Subject.MACHINE;
            List<?> move = Arrays.asList(change.field(), change.from(), change.to());
            if (moves.size() < MOVES_SHOWN_MAX || moves.contains(move)) {
                moves.add(move);
                changes.compare(subject, Action.CHANGE, change.member(), change.field(), change.from(), change.to());
            } else {
                changes.differs(subject, change.member(), change.field());
            }
        }
    }

    private static Stream<PolicySetting<?>> settings() {
        return PolicySetting.ALL.stream()
                .filter(setting -> setting != PolicySetting.PLACEMENTS)
                .sorted(Comparator.comparing(PolicySetting::field));
    }

    private static Stream<PolicySetting<?>> liveOnly() {
        return settings().filter(setting -> setting.scope() == PolicySetting.Scope.LIVE_ONLY);
    }

    /// Compares the values in effect, so that stating a default is not a change.
    private void compare(Action action, PolicySetting<?> setting, Policy from, Policy to) {
        changes.compare(
                Subject.POLICY,
                action,
                null,
                setting.field(),
                text(setting.inEffect(from)),
                text(setting.inEffect(to)));
    }

    private void compare(String assumption, Object from, Object to) {
        changes.compare(Subject.FLEET, Action.CHANGE, null, "assumptions." + assumption, text(from), text(to));
    }

    private @Nullable String text(@Nullable Object value) {
        if (FailureGate.AUTO.equals(value)) {
            return "auto";
        }
        return value == null ? null : spelling.shown(value);
    }
}
