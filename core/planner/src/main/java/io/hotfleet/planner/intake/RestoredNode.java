package io.hotfleet.planner.intake;

import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.track.Track;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.Node.Failure;
import io.hotfleet.planner.machine.Node.Fix;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.machine.OpenRequest;
import io.hotfleet.planner.machine.OtherLedger;
import io.hotfleet.planner.machine.OtherResult;
import io.hotfleet.planner.machine.ReportRefused;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.policy.Offer.Dated;
import io.hotfleet.planner.ring.RingGate;
import io.hotfleet.planner.selection.OtherRules;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Brings a node that was restored from a backup up to date. Its machine may have installed and removed any number of
/// updates since, so what it reports replaces the stored update and track instead of following from them.
///
/// Two kinds of report show the present state: ONLINE with the state `present`, and an installation of the machine's
/// newest update. A heartbeat or progress does not.
@NullMarked
public record RestoredNode(FleetPlan plan, Member member) {

    /// Whether [#present] can have a result for this report.
    public static boolean mayShowState(NodeReport report) {
        return report.outcome().installs() || StatedUpdate.Statement.of(report).isPresent();
    }

    /// The node in its present state; empty if the report does not show it.
    ///
    /// @param before the node before the report
    /// @param after the node with the report applied as usual
    /// @throws ReportRefused if the report states an update that the catalogue cannot identify
    public Optional<Node> present(Node before, Node after, NodeReport report) {
        Optional<StatedUpdate.Statement> statement = StatedUpdate.Statement.of(report);
        if (statement.isPresent()) {
            return Optional.of(stated(after, report, statement.get()));
        }
        if (!report.outcome().installs()
                || report.statesRemoval()
                || report.kb() == null
                || !report.kb().equals(after.kb())) {
            return Optional.empty();
        }
        Dated installed = plan.row(member.product(), report.kb());
        return Optional.of(
                installed == null || report.kb().equals(before.kb())
                        ? after
                        : movedTo(after, installed.release()).failed(after.failure()));
    }

    /// The answer to a command that was issued after the backup, as a report without a command. The answer to a FIX
    /// or to a command for other updates names no release, and becomes progress.
    public NodeReport withoutCommand(NodeReport report) {
        boolean fix = report.outcome().installs()
                && (report.kb() == null
                        || (plan.definition().policy().otherUpdates() == Policy.OtherUpdates.INSTALL
                                && plan.row(member.product(), report.kb()) == null));
        Outcome outcome = fix || report.outcome() == Outcome.DEFERRED ? Outcome.PROGRESS : report.outcome();
        return report.restated(0, outcome, report.state(), report.meaning());
    }

    /// The node before [#withoutCommand] of this answer is applied to it: neither a FIX that was carried out, nor an
    /// other update that was installed, nor a requested restart is repeated.
    public Node answering(Node node, NodeReport answer) {
        if (!answer.outcome().installs()) {
            return node;
        }
        Node now = node.with(OpenRequest.after(node.marks(), answer.outcome(), null));
        return answer.kb() == null ? fixed(now) : withOthers(now, answer);
    }

    private Node withOthers(Node node, NodeReport answer) {
        String windows = plan.row(member.product(), answer.kb()) == null ? node.kb() : answer.kb();
        String rollout = new OtherRules(plan, RingGate.ALL)
                .carrier(node.installed(windows, node.track()), member)
                .map(Offer::rollout)
                .orElse("");
        OtherLedger ledger = node.marks().others();
        for (OtherLedger.Entry update : node.marks().others().missing()) {
            if (OtherResult.isInstalled(answer, update.kb())) {
                OtherResult result = new OtherResult(update.kb(), OtherResult.OtherOutcome.INSTALLED, null);
                ledger = ledger.after(result, answer.at(), rollout, windows);
            }
        }
        return node.with(node.marks().with(ledger));
    }

    private Node stated(Node stored, NodeReport report, StatedUpdate.Statement statement) {
        Node node = statement.fixed() ? fixed(stored) : stored;
        Optional<Release> named = new StatedUpdate(() -> plan, member).identified(statement, node);
        Dated had = plan.row(member.product(), node.kb());
        if (named.isEmpty()) {
            if (had == null && node.track() instanceof Track.Unknown) {
                return node;
            }
            throw new ReportRefused("Report %d of machine '%s': the catalogue cannot identify %s as one release of %s"
                    .formatted(report.seq(), member.name(), statement.subject(), member.product()));
        }
        Release release = named.get();
        if (release.kb().equals(node.kb())) {
            return node;
        }
        // As after any removal, the update is not installed again.
        boolean removed = had != null
                && plan.standing(member.product(), node.kb(), node.track()).contains(release, plan.catalogue());
        return removed
                ? node.installed(release.kb(), Track.of(release)).failed(Failure.givenUp(node.kb(), report.at()))
                : movedTo(node, release);
    }

    /// A unit does its fixes before any installation.
    private static Node movedTo(Node node, Release release) {
        return fixed(node).installed(release.kb(), Track.of(release));
    }

    private static Node fixed(Node node) {
        return node.fix() == Fix.PENDING ? node.withFix(Fix.DONE) : node;
    }
}
