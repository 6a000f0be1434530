package io.hotfleet.planner.registry;

import io.hotfleet.domain.apply.ChangeWords;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.message.ChangeText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.planner.topology.RegisteredCluster;
import io.hotfleet.planner.topology.Roster;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/// Which protections a fleet lacks, and which a change takes away.
final class Protections {
    private Protections() {}

    static List<Message> missing(Policy policy, Roster roster) {
        List<Message> missing = new ArrayList<>();
        BiConsumer<Boolean, ChangeText> lacks = (absent, text) -> {
            if (absent) {
                missing.add(text.of());
            }
        };
        lacks.accept(policy.rings().size() == 1 && roster.machines.size() > 1, ChangeText.LACKS_RINGS);
        lacks.accept(policy.failureGate() == null, ChangeText.LACKS_GATE);
        lacks.accept(!policy.holdsOnFindings(), ChangeText.LACKS_HEALTH_HOLD);
        lacks.accept(
                policy.clusterSoakMinutes() == 0 && !roster.clusterOfNode().isEmpty(), ChangeText.LACKS_CLUSTER_SOAK);
        lacks.accept(
                !policy.installsOtherUpdates() && policy.installer() != Policy.Installer.EXTERNAL,
                ChangeText.LACKS_OTHER_UPDATES);
        Set<String> controllers = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        roster.machines.values().stream()
                .filter(machine -> machine.roleList().contains("domain-controller"))
                .forEach(machine -> controllers.add(machine.name()));
        if (controllers.size() > 1 && !policy.hasAutoGate()) {
            roster.groups.values().stream()
                    .map(group -> group.machines().stream()
                            .filter(controllers::contains)
                            .toList())
                    .filter(apart -> apart.size() > 1)
                    .toList()
                    .forEach(apart -> apart.forEach(controllers::remove));
            if (!controllers.isEmpty()) {
                missing.add(ChangeText.LACKS_CONTROLLER_GROUP.of(ChangeWords.names(controllers)));
            }
        }
        return missing;
    }

    static boolean weakens(RegisteredCluster before, RegisteredCluster after) {
        boolean needsNoHost = after.witness().equals("cloud") || after.witness().equals("disk");
        return (!before.witness().equals("none") && after.witness().equals("none"))
                || (before.witnessHost() != null && after.witnessHost() == null && !needsNoHost)
                || (before.mode().pool() && !after.mode().pool())
                || (!before.mode().dynamic() && after.mode().dynamic());
    }
}
