package io.hotfleet.planner.problem;

import io.hotfleet.domain.fleet.ActionKind;
import io.hotfleet.domain.message.ClaimText;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.state.LiveView;
import io.hotfleet.planner.topology.MachineClaim;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/// Finds where a machine's own reports contradict what the fleet has on record.
@NullMarked
final class ClaimProblems {

    private ClaimProblems() {}

    static List<Problem> of(LiveView in, Member member, Node node) {
        List<Problem> found = new ArrayList<>();
        MachineClaim claim = in.topology().claims().getOrDefault(member.number(), MachineClaim.NONE);
        if (claim.cluster() != null) {
            found.add(Problem.of(
                            ProblemKind.CLUSTER_CLAIMED,
                            claim.cluster().toLowerCase(Locale.ROOT),
                            ClaimText.CAUSE_CLUSTER_CLAIMED.of(claim.cluster()),
                            ClaimText.DO_RECORD_CLUSTER.of())
                    .offering(ActionKind.RECORD_CLAIMS.action(), ActionKind.DISMISS_CLAIMS.action()));
        }
        if (claim.product() != null) {
            found.add(Problem.of(
                            ProblemKind.PRODUCT_CLAIMED,
                            claim.product(),
                            ClaimText.CAUSE_PRODUCT_CLAIMED.of(claim.product()),
                            ClaimText.DO_RECORD_PRODUCT.of())
                    .offering(ActionKind.RECORD_CLAIMS.action()));
        }
        Mark.Event left = node.marks().first(Mark.Kind.OUTSIDE_CLUSTER);
        if (left != null && !node.marks().isExcusedByHost()) {
            found.add(Problem.of(
                            ProblemKind.OUTSIDE_CLUSTER,
                            "",
                            ClaimText.CAUSE_OUTSIDE_CLUSTER.of(),
                            ClaimText.DO_START_CLUSTER_SERVICE.of())
                    .from(left.at()));
        }
        found.replaceAll(problem -> problem.on(member.name(), 0));
        return found;
    }
}
