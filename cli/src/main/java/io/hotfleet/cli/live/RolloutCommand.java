package io.hotfleet.cli.live;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.api.RolloutView;
import io.hotfleet.api.UndoPreview;
import io.hotfleet.cli.connection.JsonApi;
import io.hotfleet.cli.connection.Responses;
import io.hotfleet.domain.fleet.ActionKind;
import io.hotfleet.planner.action.PreviewRequest;
import io.hotfleet.planner.action.RolloutAction;
import io.hotfleet.planner.machine.RequestAction;
import io.hotfleet.planner.month.DecisionOption;
import io.hotfleet.planner.rollout.MachineRequest;
import io.hotfleet.planner.rollout.MonthDecision.MonthAction;
import io.hotfleet.planner.rollout.RolloutState;
import io.hotfleet.planner.wait.WaitCode;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.terminal.Messages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `hotfleet rollout`.
@Command(
        name = "rollout",
        mixinStandardHelpOptions = true,
        description =
                "List, watch, approve, expedite, pause, resume, abort and undo rollouts, and accept or skip their machines.",
        subcommands = {
            RolloutCommand.ListRollouts.class,
            RolloutCommand.Watch.class,
            RolloutHealthCommand.class,
            ApproveCommand.class,
            ExpediteCommand.class,
            AcknowledgeCommand.class,
            DecideCommand.class,
            RolloutCommand.Pause.class,
            RolloutCommand.Resume.class,
            RolloutCommand.Abort.class,
            RolloutCommand.Undo.class,
            DismissCommand.class,
            MachineDecision.Accept.class,
            MachineDecision.Skip.class,
            MachineDecision.Offer.class,
            CumulativeCommand.class
        })
public final class RolloutCommand {

    @Command(name = "list", description = "List the rollouts of all fleets, or of one.")
    static final class ListRollouts extends LiveCommand {

        @Parameters(paramLabel = "FLEET", arity = "0..1", description = "the fleet (default: all)")
        private @Nullable String name;

        @Mixin
        private FleetOption option = new FleetOption();

        @Option(names = "--active", description = "omit rollouts that have ended")
        private boolean active;

        @Override
        int run(Deployment deployment) {
            String fleet = option.or(name);
            Listing<RolloutView> rollouts = fleet == null
                    ? Listing.of(
                            deployment.patch().list(active ? "rollouts?active=true" : "rollouts"), RolloutView.class)
                    : deployment.fleet(fleet).rollouts().filter(one -> !active || !one.ended());
            return print(rollouts, () -> RolloutText.table(rollouts.items()).print("No rollouts."));
        }
    }

    @Command(
            name = "status",
            description = "Show a rollout's updates, progress and failures, or wait for its end.",
            footer = {
                "",
                "Without ROLLOUT it shows the fleet's active rollouts, or else the newest of each product. Without --watch, it adds a product's newest rollout if that is undone or has unhealthy machines.",
                "",
                "Exit codes:",
                "  0  finished without failures; without --watch, also not finished yet",
                "  1  the command failed",
                "  2  bad input or usage",
                "  3  stopped, aborted, or finished with failed or unhealthy machines",
                "  4  with --watch: paused, blocked, or not finished within --timeout",
                "  5  undone"
            })
    static final class Watch extends LiveCommand {

        @Mixin
        private RolloutChoice choice = new RolloutChoice();

        @Option(
                names = {"-w", "--watch"},
                description = "print each change, until the rollout has ended or needs an operator")
        private boolean watch;

        @Option(names = "--timeout", paramLabel = "DURATION", description = "stop watching after this, such as 30m")
        private @Nullable String timeout;

        @Override
        int run(Deployment deployment) {
            if (timeout != null && !watch) {
                throw Failure.badInput("--timeout needs --watch");
            }
            Duration limit = timeout == null ? null : TimeArgument.timeout(timeout);
            RolloutChoice.Chosen chosen = choice.in(deployment);
            Listing<RolloutView> rollouts = watch
                    ? new RolloutWatch(chosen, json ? Messages::print : Terminal::line).follow(limit)
                    : now(chosen);
            List<RolloutDetails> details = rollouts.json().stream()
                    .map(rollout -> RolloutDetails.read(chosen.fleet(), rollout, json))
                    .toList();
            print(details.stream().map(RolloutDetails::json).toList(), () -> text(details));
            RolloutResult result = RolloutResult.of(rollouts.items());
            return result == RolloutResult.UNFINISHED && !watch ? 0 : result.exitCode();
        }

        private static Listing<RolloutView> now(RolloutChoice.Chosen chosen) {
            Listing<RolloutView> listed = chosen.fleet().rollouts();
            List<RolloutView> all = listed.items();
            List<RolloutView> found = chosen.among(all, RolloutChoice::currentOrHarmful);
            String name = chosen.name();
            if (found.isEmpty() && name != null) {
                throw Deployment.unknown("rollout", name, RolloutChoice.ids(all));
            }
            return listed.only(found);
        }

        private void text(List<RolloutDetails> rollouts) {
            if (rollouts.isEmpty()) {
                Terminal.line("No rollout has begun.");
            }
            for (int i = 0; i < rollouts.size(); i++) {
                if (watch || i > 0) {
                    Terminal.line("");
                }
                RolloutText.print(rollouts.get(i));
                if (rollouts.get(i).more()) {
                    Terminal.line("There are more failures or concerns; --json lists all of them.");
                }
            }
        }
    }

    /// Changes the state of one rollout.
    abstract static class Steer extends LiveCommand {

        @Mixin
        private RolloutChoice choice = new RolloutChoice();

        @Option(names = "--reason", paramLabel = "TEXT", description = "the reason, which is shown with the rollout")
        @Nullable
        String reason;

        abstract RolloutAction action();

        /// The rollouts that may be meant if none is named.
        abstract List<RolloutView> candidates(List<RolloutView> all);

        /// @param subject the rollout and its fleet, in words
        void confirm(RolloutView rollout, String subject) {}

        /// @param target the path of what the action applies to, below the fleet's
        final JsonNode send(FleetApi fleet, String target) {
            String path = fleet.path(target + "/" + action().kind().verb());
            for (Map.Entry<String, List<Object>> parameter :
                    action().parameters().entrySet()) {
                for (Object value : parameter.getValue()) {
                    path = JsonApi.with(path, parameter.getKey(), value);
                }
            }
            path = JsonApi.with(path, "reason", reason);
            return action().kind() == ActionKind.CANCEL_EXPEDITE
                    ? fleet.patch().delete(path)
                    : fleet.patch().post(path, null);
        }

        void report(RolloutView changed, String subject) {
            Terminal.line("Rollout %s is %s".formatted(subject, RolloutText.stateAndAuthor(changed)));
            if (changed.finishing() != null) {
                Terminal.line("These machines had already begun, and will finish: " + RolloutText.finishing(changed));
            }
        }

        @Override
        final int run(Deployment deployment) {
            return decide(choice.in(deployment));
        }

        int decide(RolloutChoice.Chosen chosen) {
            return steer(chosen.fleet(), chosen.one(action().kind().verb(), this::candidates));
        }

        int steer(FleetApi fleet, RolloutView rollout) {
            String subject = "%s of fleet %s".formatted(rollout.id(), fleet.name());
            confirm(rollout, subject);
            JsonNode response = send(fleet, path(rollout));
            RolloutView changed = Responses.read(response, RolloutView.class);
            for (String other : changed.released()) {
                Messages.print(
                        "this has also released rollout %2$s, which was suspect for the same reason; 'hotfleet rollout pause %s %s' stops it again"
                                .formatted(fleet.name(), other));
            }
            if (changed.waitingFor() != null) {
                fleet.warnIfPaused();
            }
            return print(response, () -> report(changed, subject));
        }

        /// Returns the exit code.
        final int preview(FleetApi fleet, RolloutView rollout) {
            return new DryRun(this, fleet, PreviewRequest.of(action(), rollout.id())).print();
        }

        /// Those in the given states; if there are none, the active ones, so that a repeated command succeeds.
        static List<RolloutView> preferring(List<RolloutView> all, RolloutState.Name... states) {
            List<RolloutView> found = RolloutChoice.filter(all, rollout -> rollout.in(states));
            return found.isEmpty() ? RolloutChoice.filter(all, RolloutText::isActive) : found;
        }
    }

    @Command(name = "pause", description = "Pause a rollout. Only machines whose installer has begun finish.")
    static final class Pause extends Steer {

        @Mixin
        private AllProducts month = new AllProducts();

        @Override
        int decide(RolloutChoice.Chosen chosen) {
            return month.isChosen() ? month.run(this, chosen, MonthAction.PAUSE, reason, true) : super.decide(chosen);
        }

        @Override
        RolloutAction action() {
            return new RolloutAction.Plain(ActionKind.PAUSE);
        }

        @Override
        List<RolloutView> candidates(List<RolloutView> all) {
            return preferring(all, RolloutState.Name.RUNNING, RolloutState.Name.HELD);
        }
    }

    @Command(
            name = "resume",
            description =
                    "Resume a paused or stopped rollout. This accepts its failures so far, and the findings that stopped it.",
            footer = {"", "To start an undone rollout again, unblock its update, and name the rollout here."})
    static final class Resume extends Steer {

        @Mixin
        private AllProducts month = new AllProducts();

        @Option(
                names = {"-y", "--yes"},
                description = "with --all-products: do not ask before accepting failures")
        private boolean yes;

        @Override
        int decide(RolloutChoice.Chosen chosen) {
            if (month.previewsOne()) {
                return preview(chosen.fleet(), chosen.one("resume", this::candidates));
            }
            return month.isChosen() ? month.run(this, chosen, MonthAction.RESUME, reason, yes) : super.decide(chosen);
        }

        @Override
        RolloutAction action() {
            return new RolloutAction.Plain(ActionKind.RESUME);
        }

        /// It does not ask, because scripts call it without `--yes`.
        @Override
        void confirm(RolloutView rollout, String subject) {
            if (rollout.waitsFor(WaitCode.SUSPECTED_UPDATE)) {
                Messages.print(
                        "this accepts that the update may have the fault of another, and lets it reach all machines; 'hotfleet rollout pause %s %s' stops it again"
                                .formatted(rollout.fleet(), rollout.id()));
            }
        }

        @Override
        List<RolloutView> candidates(List<RolloutView> all) {
            return preferring(all, RolloutState.Name.PAUSED, RolloutState.Name.STOPPED);
        }
    }

    @Command(name = "abort", description = "End a rollout permanently. Machines that have its update keep it.")
    static final class Abort extends Steer {

        @Option(
                names = {"-y", "--yes"},
                description = "do not ask for confirmation")
        private boolean yes;

        @Override
        RolloutAction action() {
            return new RolloutAction.Plain(ActionKind.ABORT);
        }

        @Override
        List<RolloutView> candidates(List<RolloutView> all) {
            return RolloutChoice.filter(all, RolloutText::isActive);
        }

        @Override
        void confirm(RolloutView rollout, String subject) {
            Terminal.confirm(
                    yes,
                    "This permanently ends rollout %s (%s); the other machines stay as they are until a later release."
                            .formatted(subject, RolloutText.progress(rollout)));
        }
    }

    @Command(
            name = "undo",
            description = "Block an update, and remove it with one restart per machine.",
            footer = {
                "",
                "A month or a rollout's id means its hotpatch. To remove a cumulative update or baseline, name its KB."
            })
    static final class Undo extends Steer {

        @Option(
                names = {"-y", "--yes"},
                description = "do not ask for confirmation")
        private boolean yes;

        @Option(names = "--now", description = "do not wait for the maintenance windows")
        private boolean now;

        @Option(
                names = "--product",
                paramLabel = "PRODUCT",
                description = "the product, if several take the cumulative update or baseline")
        private @Nullable String product;

        @Option(
                names = "--machine",
                paramLabel = "MACHINE",
                description = "with --now: the machines, clusters or patterns that do not wait (default: all)")
        private List<String> machines = new ArrayList<>();

        @Option(
                names = "--resume-others",
                description = "in the same step, resume the other products that this stopped update holds")
        private boolean resumeOthers;

        @Mixin
        private RequestOptions request = new RequestOptions();

        private boolean isLeftToOtherTool;

        @Override
        RolloutAction action() {
            // With `--now`, the option belongs to the request.
            return new RolloutAction.Undo(null, !now && request.passFreeze() != null);
        }

        @Override
        int decide(RolloutChoice.Chosen chosen) {
            if (!now && (request.needsRequest() || !machines.isEmpty())) {
                throw Failure.badInput("--machine, --expires, --id and --wait need --now");
            }
            if (resumeOthers && (now || request.passFreeze() != null)) {
                throw Failure.badInput(
                        "--resume-others cannot be combined with --now or --pass-freeze; add those in a second undo");
            }
            List<RolloutView> found = RolloutChoice.filter(
                    chosen.ofCumulativeUpdate(chosen.fleet().rollouts().items()),
                    rollout -> product == null || rollout.product().equals(product));
            if (found.size() > 1) {
                throw Failure.badInput("several products take this update; choose one with --product: "
                        + String.join(
                                ", ", found.stream().map(RolloutView::product).toList()));
            }
            if (found.isEmpty() && product != null) {
                throw Failure.badInput(
                        "--product needs the KB of a cumulative update or baseline that has a rollout for " + product);
            }
            return found.isEmpty()
                    ? super.decide(chosen)
                    : undoCumulative(
                            chosen.fleet(), found.getFirst(), ReleaseCommand.kb(Objects.requireNonNull(chosen.name())));
        }

        private int undoAndResume(FleetApi fleet, RolloutView rollout, String kb) {
            FleetDecisions decisions = new FleetDecisions(this, fleet, /* alone= */ false);
            DecisionOption option = decisions.option(rollout.id(), DecisionOption.Choice.UNDO);
            if (!kb.equals(option.kb())) {
                throw Failure.badInput(
                        "the other products are held because of %s, so name that update".formatted(option.kb()));
            }
            return request.isDryRun()
                    ? decisions.preview(option)
                    : decisions.carryOut(rollout.id(), option, reason, yes);
        }

        private int undoCumulative(FleetApi fleet, RolloutView rollout, String kb) {
            if (resumeOthers) {
                return undoAndResume(fleet, rollout, kb);
            }
            if (now) {
                request.check(fleet, targets());
            }
            JsonNode received = fleet.get(UndoText.path(rollout, kb));
            UndoPreview preview = Responses.read(received, UndoPreview.class);
            if (!json) {
                UndoText.printKept(preview);
            }
            if (request.isDryRun()) {
                return new DryRun(
                                this,
                                fleet,
                                PreviewRequest.of(
                                        new RolloutAction.Undo(kb, request.passFreeze() != null), rollout.id()))
                        .printAfter(received, () -> Terminal.line(UndoText.consequence(preview)));
            }
            rollout.hotpatch()
                    .ifPresent(hotpatch -> Messages.print(
                            "the month's hotpatch %s is neither blocked nor removed".formatted(hotpatch)));
            if (yes) {
                Messages.print(UndoText.consequence(preview));
            }
            Terminal.confirm(yes, UndoText.consequence(preview));
            JsonNode response = send(fleet, path(rollout) + "/updates/" + kb);
            RolloutView undone = Responses.read(response, RolloutView.class);
            fleet.warnIfPaused();
            if (now) {
                Messages.print(
                        "the undo of %s has begun, and uses the maintenance windows unless the following request is made"
                                .formatted(kb));
                return undo(fleet, undone);
            }
            return print(response, () -> report(undone, "%s of fleet %s".formatted(undone.id(), fleet.name())));
        }

        @Override
        void report(RolloutView changed, String subject) {
            FreezeText.print(changed);
            super.report(changed, subject);
        }

        private List<String> targets() {
            return machines.isEmpty() ? List.of("*") : RequestOptions.targets(machines);
        }

        @Override
        int steer(FleetApi fleet, RolloutView rollout) {
            if (resumeOthers) {
                return undoAndResume(fleet, rollout, rollout.hotpatch().orElse(""));
            }
            rollout.hotpatch().ifPresent(hotpatch -> {
                Messages.print("an undo of rollout %s removes only %s".formatted(rollout.id(), hotpatch));
                if (!request.isDryRun()) {
                    isLeftToOtherTool = UndoText.warnOfKept(fleet, rollout, hotpatch);
                }
                RolloutAdvice advice = RolloutAdvice.read(fleet, rollout);
                for (String kb : advice.suspects()) {
                    if (!kb.equals(hotpatch)) {
                        Messages.print("machines have failed or become unhealthy with %s. %s"
                                .formatted(kb, advice.about(kb))
                                .strip());
                    }
                }
            });
            int exitCode = undo(fleet, rollout);
            fleet.rollouts().items().stream()
                    .filter(other -> other.continues(rollout) && !other.ended())
                    .forEach(other -> Messages.print(
                            ("machines that cannot hotpatch get %s from rollout %s, which is %s; if that update has the fault too,"
                                            + " run 'hotfleet release block %1$s --fleet %s --reason TEXT'")
                                    .formatted(other.kb(), other.id(), Terminal.word(other.state()), fleet.name())));
            return exitCode;
        }

        private int undo(FleetApi fleet, RolloutView rollout) {
            if (now) {
                return request.run(
                        this,
                        fleet,
                        new MachineRequest.Scope(RequestAction.UNDO, targets(), rollout.id()),
                        reason,
                        yes);
            }
            return request.isDryRun() ? preview(fleet, rollout) : super.steer(fleet, rollout);
        }

        /// The only running rollout may be the fix for the one that is meant, so that alone is not enough.
        @Override
        List<RolloutView> candidates(List<RolloutView> all) {
            List<RolloutView> removable =
                    RolloutChoice.filter(all, rollout -> rollout.hotpatch().isPresent());
            List<RolloutView> stopped = RolloutChoice.filter(
                    removable, rollout -> rollout.in(RolloutState.Name.STOPPED, RolloutState.Name.UNDOING));
            return stopped.isEmpty() ? removable : stopped;
        }

        /// Without a hotpatch, patch-service refuses and says why.
        @Override
        void confirm(RolloutView rollout, String subject) {
            String kb = rollout.hotpatch().orElse("the hotpatch");
            Terminal.confirm(
                    yes,
                    isLeftToOtherTool
                            ? UndoText.leftToOtherTool(kb)
                            : "This blocks %s of rollout %s, and restarts every machine that has it to remove it."
                                            .formatted(kb, subject)
                                    + RequestText.CUMULATIVE);
        }
    }

    static String path(RolloutView rollout) {
        return "/rollouts/" + JsonApi.encode(rollout.id());
    }
}
