package io.hotfleet.cli.live;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.api.RolloutView;
import io.hotfleet.cli.connection.Responses;
import io.hotfleet.domain.catalog.Vulnerabilities;
import io.hotfleet.domain.fleet.ActionKind;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.time.Durations;
import io.hotfleet.planner.action.FixSteering.FixDecision;
import io.hotfleet.planner.action.PreviewRequest;
import io.hotfleet.planner.action.RolloutAction;
import io.hotfleet.planner.action.Urgency;
import io.hotfleet.planner.ring.Expedite;
import io.hotfleet.planner.rollout.RolloutState;
import io.hotfleet.stack.Failure;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `hotfleet rollout expedite`.
@Command(
        name = "expedite",
        description =
                "Shorten the soaks of a rollout, a month or a CVE's fix, and install hotpatches outside the maintenance windows.",
        footer = {
            "",
            "A CVE in place of ROLLOUT, or a month with --all-products, covers every product, out-of-band releases, and the baselines that machines need first.",
            "Rings, approval, quorum, holds and the failure gate still apply. Running it again replaces the earlier settings."
        })
final class ExpediteCommand extends RolloutCommand.Steer {
    @Option(
            names = "--soak",
            paramLabel = "DURATION",
            description = "the longest soak of a ring, a batch or a cluster's node (default: 1h)")
    private @Nullable String soak;

    @Option(names = "--allow-restarts", description = "also restart machines outside their windows")
    private boolean restarts;

    @Option(
            names = "--expires",
            paramLabel = "DURATION",
            description = "with --allow-restarts: for how long, up to 7d (default: 24h)")
    private @Nullable String expires;

    @Option(
            names = "--pass-freeze",
            description = "also install during a freeze; restarts need --allow-restarts as well")
    private boolean passFreeze;

    @Option(names = "--all-products", description = "expedite all that machines need for the month's updates")
    private boolean allProducts;

    @Option(names = "--cancel", description = "return to the policy's soaks and windows")
    private boolean cancel;

    @Option(names = "--dry-run", description = DryRun.DESCRIPTION)
    private boolean dryRun;

    @Option(
            names = {"-y", "--yes"},
            description = "do not ask for confirmation")
    private boolean yes;

    @Override
    RolloutAction action() {
        return cancel ? new RolloutAction.Plain(ActionKind.CANCEL_EXPEDITE) : urgency();
    }

    @Override
    List<RolloutView> candidates(List<RolloutView> all) {
        List<RolloutView> expedited = RolloutChoice.filter(all, rollout -> cancel && rollout.expedited() != null);
        return expedited.isEmpty()
                ? RolloutChoice.filter(all, rollout -> !rollout.ended() && rollout.undo() == null)
                : expedited;
    }

    @Override
    int decide(RolloutChoice.Chosen chosen) {
        if (cancel && (restarts || passFreeze || soak != null)) {
            throw Failure.badInput("--cancel cannot be combined with --soak, --allow-restarts or --pass-freeze");
        }
        if (expires != null && !restarts) {
            throw Failure.badInput("--expires needs --allow-restarts");
        }
        String name = Objects.toString(chosen.name(), "").toUpperCase(Locale.ROOT);
        if (name.startsWith("CVE")) {
            if (!Vulnerabilities.CVE.matcher(name).matches()) {
                throw Failure.badInput("'%s' is not a CVE such as CVE-2025-59287".formatted(chosen.name()));
            }
            return steerFix(chosen.fleet(), name);
        }
        return allProducts
                ? steerFix(chosen.fleet(), AllProducts.month(chosen.name(), () -> chosen.fleet()
                        .rollouts()
                        .items()))
                : super.decide(chosen);
    }

    @Override
    int steer(FleetApi fleet, RolloutView rollout) {
        return dryRun ? preview(fleet, rollout) : super.steer(fleet, rollout);
    }

    private int steerFix(FleetApi fleet, String fix) {
        DryRun preview = new DryRun(this, fleet, PreviewRequest.expediteFix(fix, urgency()));
        if (dryRun) {
            if (cancel) {
                throw Failure.badInput("--cancel with --dry-run needs a single rollout");
            }
            return preview.print();
        }
        if (!cancel && !yes) {
            if (!json) {
                preview.printFirst();
            }
            Terminal.confirm(false, "This expedites %s in fleet %s. %s".formatted(fix, fleet.name(), restarting()));
        }
        JsonNode response = send(fleet, "/fixes/" + fix);
        FixDecision decision = Responses.read(response, FixDecision.class);
        fleet.warnIfPaused();
        print(response, () -> {
            DryRun.lines(decision.notes());
            decision.rollouts()
                    .forEach(id ->
                            Terminal.line("Rollout %s is %sexpedited for %s".formatted(id, cancel ? "not " : "", fix)));
            if (!cancel && !decision.rollouts().isEmpty()) {
                Terminal.line(restarting());
                warnOfShortSoak();
            }
            Terminal.line(
                    decision.machines() == 0
                            ? "No machine lacks %s.".formatted(fix)
                            : "Machines without %s: %,d. 'hotfleet plan --fleet %s' shows their times."
                                    .formatted(fix, decision.machines(), fleet.name()));
        });
        if (cancel && decision.rollouts().isEmpty() && !decision.notes().isEmpty()) {
            throw Failure.of("nothing was expedited for %s, and the expedites above stay in force".formatted(fix));
        }
        return 0;
    }

    private void warnOfShortSoak() {
        urgency().unjudged().ifPresent(risk -> Terminal.line(risk + "."));
    }

    private Urgency urgency() {
        return new Urgency(soakMinutes(), restartMinutes(), passFreeze);
    }

    private String restarting() {
        return restarts
                ? "For the next %s, machines also RESTART outside their maintenance windows%s."
                        .formatted(Durations.spelled(restartMinutes() * 60), passFreeze ? ", and during a freeze" : "")
                : "Restarts stay in the maintenance windows." + (passFreeze ? " Only hotpatches pass a freeze." : "");
    }

    @Override
    void confirm(RolloutView rollout, String subject) {
        if (!cancel) {
            Terminal.confirm(
                    yes,
                    "This limits the soaks of rollout %s (%s) to %s%s. %s"
                            .formatted(
                                    subject,
                                    RolloutText.progress(rollout),
                                    Durations.spelled(soakMinutes() * 60),
                                    rollout.hotpatch()
                                            .map(kb -> ", and installs " + kb + " at any time")
                                            .orElse(""),
                                    restarting()));
        }
    }

    @Override
    void report(RolloutView changed, String subject) {
        FreezeText.print(changed);
        Terminal.line(
                "Rollout %s is %s".formatted(subject, cancel ? "not expedited" : "expedited: " + describe(changed)));
        if (!cancel) {
            warnOfShortSoak();
        }
        if (changed.in(RolloutState.Name.PAUSED, RolloutState.Name.STOPPED, RolloutState.Name.HELD)) {
            Terminal.line(RolloutText.line(changed));
        }
        Terminal.line("'hotfleet plan --fleet %s' shows the new times.".formatted(changed.fleet()));
    }

    /// Empty unless it is expedited.
    static String describe(RolloutView rollout) {
        RolloutView.Expedited expedited = rollout.expedited();
        return expedited == null
                ? ""
                : "soaks of at most %s; restarts %s%s%s"
                        .formatted(
                                Durations.spelled((int) expedited.soakMinutes() * 60),
                                expedited.restartsUntil() == null
                                        ? "only in maintenance windows"
                                        : "at any time until " + Terminal.time(expedited.restartsUntil()),
                                FreezeText.passed(rollout),
                                expedited.onlyFor() == null
                                        ? ""
                                        : "; for the machines that need " + String.join(" or ", expedited.onlyFor()));
    }

    private int soakMinutes() {
        return soak == null ? Expedite.SOAK_MINUTES : minutes("--soak", soak, 0, Policy.MINUTES_MAX);
    }

    private int restartMinutes() {
        if (!restarts) {
            return 0;
        }
        return expires == null
                ? Expedite.RESTART_MINUTES
                : minutes("--expires", expires, 1, Expedite.RESTART_MINUTES_MAX);
    }

    private static int minutes(String option, String text, int min, int max) {
        return TimeArgument.span(text)
                .map(Duration::toMinutes)
                .filter(minutes -> minutes >= min && minutes <= max)
                .map(Long::intValue)
                .orElseThrow(() -> Failure.badInput("%s '%s' is not a duration from %dm to %s, such as 30m or 2h"
                        .formatted(option, text, min, Durations.spelled(max * 60))));
    }
}
