package io.hotfleet.planner.intake;

import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Marks;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.policy.FleetPlan;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// Notes an update that arrives without a command or a slot, and remembers what an undo has removed, so that its return
/// can be recognised.
@NullMarked
record OtherInstallers(Supplier<FleetPlan> plan, ReportIntake.Sender sender, AppliedReport applied) {
    /// The `ClientApplicationID` with which the Windows agent uses Windows Update.
    private static final String OWN_AGENT = "Hotfleet agent";

    /// @param received the minute of the report's arrival, because the machine's clock may be far behind
    Marks marked(Marks before, long received) {
        if (Objects.equals(applied.before().kb(), applied.after().kb())
                || !plan.get().definition().live()) {
            return before;
        }
        Marks marks = before.without(this::isSettledRemoval);
        NodeReport report = applied.report();
        if (applied.removed() != null) {
            return applied.isRollback() ? marks : marks.with(Mark.Kind.UNINSTALLED, applied.removed(), report.at());
        }
        return isUnordered()
                ? marks.with(
                        new Mark.Unordered(Objects.toString(report.meaning().installer(), ""), received))
                : marks;
    }

    /// A removal is history once the machine has a newer update, or has got this one while it was not undone.
    private boolean isSettledRemoval(Mark mark) {
        if (!(mark instanceof Mark.Event removal && removal.kind() == Mark.Kind.UNINSTALLED)) {
            return false;
        }
        String product = sender.member().product();
        String has = applied.after().kb();
        return Objects.equals(removal.kb(), has)
                ? applied.answered() != null
                        || !plan.get().with(sender.blocks().get()).removes(product, has)
                : ReportMarks.isNewer(plan.get(), product, has, removal.kb());
    }

    /// The first report after an enrolment or a restore only corrects what was stored.
    private boolean isUnordered() {
        Node before = applied.before();
        boolean isFirstReport = before.seq() == 0 || sender.restored();
        boolean othersInstall = plan.get().definition().policy().installer() == Policy.Installer.EXTERNAL
                || before.marks().isReportOnly();
        return applied.answered() == null
                && applied.report().outcome().installs()
                && !isFirstReport
                && !isOwnWork()
                && (othersInstall ? isBlocked() : !sender.holdsSlot().getAsBoolean());
    }

    /// Where another installer is expected, only a blocked update is against the operator's will.
    private boolean isBlocked() {
        return sender.blocks().get().has(applied.after().kb());
    }

    /// An installation whose command has ended can still take effect with a later restart.
    private boolean isOwnWork() {
        String installer = applied.report().meaning().installer();
        Node.Failure failure = applied.before().failure();
        return installer == null
                ? failure != null
                        && !failure.exhausted()
                        && Objects.equals(failure.update(), applied.after().kb())
                : installer.equals(OWN_AGENT);
    }
}
