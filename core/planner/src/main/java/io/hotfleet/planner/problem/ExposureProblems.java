package io.hotfleet.planner.problem;

import io.hotfleet.domain.apply.ChangeWords;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.ActionKind;
import io.hotfleet.domain.fleet.Exposure;
import io.hotfleet.domain.fleet.Exposure.ExposureCause;
import io.hotfleet.domain.message.ClaimText;
import io.hotfleet.domain.message.EmergencyText;
import io.hotfleet.domain.message.ExposureText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.policy.SecurityFixes;
import io.hotfleet.planner.progress.CumulativeOffer;
import io.hotfleet.planner.progress.Exposures;
import io.hotfleet.planner.progress.UnitReader;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutId;
import io.hotfleet.planner.wait.WaitCode;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Finds the machines that lack the fix of an exploited CVE, and those that no hotpatch is going to protect. Each
/// offers only the actions that would help it.
@NullMarked
final class ExposureProblems {
    private final UnitReader reader;
    private final Exposures exposures;
    private final SecurityFixes fixes;
    private final Map<String, Collection<Release>> exploited = new HashMap<>();
    private final Map<YearMonth, Problem> byMonth = new HashMap<>();

    ExposureProblems(UnitReader reader, List<Rollout> rollouts) {
        this.reader = reader;
        this.exposures = new Exposures(reader, rollouts);
        this.fixes = new SecurityFixes(reader.plan(), reader.minute());
    }

    List<Problem> of(UnitReader.Facts unit, Member member) {
        Node node = unit.snapshot().node(member.number());
        List<Problem> found = new ArrayList<>();
        withoutHotpatch(node, member).ifPresent(problem -> found.add(problem.on(member.name(), 0)));
        String has = node.certainUpdate(reader.plan(), member.product());
        exploited
                .computeIfAbsent(
                        member.product(), product -> fixes.exploited(product).values())
                .stream()
                .filter(fix -> fixes.isMissing(fix, member.product(), has))
                .map(Release::month)
                .distinct()
                .forEach(
                        month -> found.add(explained(byMonth.computeIfAbsent(month, this::exploitedIn), unit, member)));
        return found;
    }

    private Optional<Problem> withoutHotpatch(Node node, Member member) {
        CumulativeOffer offer = CumulativeOffer.to(reader, node, member).orElse(null);
        if (node.doubtsHotpatch(reader.plan(), member.product())) {
            return Optional.of(Problem.of(
                            ProblemKind.HOTPATCH_UNCONFIRMED,
                            "",
                            ClaimText.CAUSE_HOTPATCH_UNCONFIRMED.of(),
                            ClaimText.DO_RESTORE_VBS.of())
                    .offering(offer == null ? List.of() : List.of(offer.action())));
        }
        if (offer == null) {
            return Optional.empty();
        }
        Problem problem = offer.cause() == ExposureCause.UNDONE
                ? Problem.of(
                        ProblemKind.HOTPATCH_UNDONE,
                        "",
                        ExposureText.CAUSE_HOTPATCH_UNDONE.of(
                                offer.month().hotpatch().release().kb()),
                        ExposureText.DO_WAIT_OR_CUMULATIVE.of())
                : Problem.of(
                                ProblemKind.BLOCKED,
                                WaitCode.HOTPATCH_MISSING.name(),
                                ExposureText.CAUSE_HOTPATCH_MISSING.of(offer.kb()),
                                ExposureText.DO_IMPORT_OR_CUMULATIVE.of())
                        .offering(ActionKind.IMPORT_RELEASES.action());
        return Optional.of(problem.in(new RolloutId(offer.month().rollout())).offering(offer.action()));
    }

    /// A machine has no exposure if the fix is an out-of-band release that it is not offered.
    private Problem explained(Problem problem, UnitReader.Facts unit, Member member) {
        Exposure exposure = exposures.find(unit, member).orElse(null);
        if (exposure != null && Exposures.canBeHurried(exposure)) {
            return problem.on(member.name(), 0);
        }
        Message why = exposure == null
                ? ExposureText.EXPOSURE_LEFT_OUT.of()
                : exposure.label().words();
        return problem.without(ActionKind.EXPEDITE_FIX)
                .offering(exposure == null ? List.of() : exposures.waysOn(unit, member, exposure))
                .on(1, List.of(new Problem.Affected(member.name(), why, 0)));
    }

    private Problem exploitedIn(YearMonth month) {
        List<String> products = reader.in().topology().products();
        return Problem.of(
                        ProblemKind.EXPLOITED,
                        month.toString(),
                        EmergencyText.CAUSE_EXPLOITED.of(month, ChangeWords.names(fixes.exploitedIn(month, products))),
                        EmergencyText.DO_EXPEDITE_FIX.of())
                .offering(
                        ActionKind.EXPEDITE_FIX
                                .with("fix", fixes.narrowestFor(month, products))
                                .with("month", month),
                        ActionKind.ACKNOWLEDGE.with("month", month));
    }
}
