package io.hotfleet.planner.action;

import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.MonthText;
import io.hotfleet.domain.message.RolloutReason;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.progress.RolloutCounts;
import io.hotfleet.planner.progress.Suspicions;
import io.hotfleet.planner.progress.UnitProgress;
import io.hotfleet.planner.progress.UnitReader;
import io.hotfleet.planner.ring.Clearance;
import io.hotfleet.planner.rollout.ActionRefused;
import io.hotfleet.planner.rollout.MonthDecision;
import io.hotfleet.planner.rollout.MonthDecision.MonthAction;
import io.hotfleet.planner.rollout.MonthDecision.MonthNote;
import io.hotfleet.planner.rollout.MonthDecision.MonthPart;
import io.hotfleet.planner.rollout.Remark;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutState;
import io.hotfleet.planner.state.LiveContext;
import java.nio.charset.StandardCharsets;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Approves, pauses or resumes the regular release of a month for all products. It is a list of the single actions, so
/// it covers nothing that is imported later. Out-of-band releases and undone rollouts always need their own decision.
///
/// What a resume accepts is the difference that [Steering] has made, so that the list cannot disagree with the rules.
@NullMarked
public record MonthSteering(LiveContext in, Approvals approvals, YearMonth month, Remark remark) {

    private static final int NOTES_MAX = 100;

    private record Effect(
            String product, @Nullable Offer offer, @Nullable MonthText unchanged, List<Message> accepts) {

        static Effect none(Offer offer, MonthText why) {
            return new Effect(offer.product(), offer, why, List.of());
        }

        static Effect of(Offer offer, List<Message> accepts) {
            return new Effect(offer.product(), offer, null, accepts);
        }

        MonthPart part() {
            Stream<Message> more = accepts.size() > NOTES_MAX
                    ? Stream.of(CommonText.AND_MORE.of(accepts.size() - NOTES_MAX))
                    : Stream.empty();
            return new MonthPart(
                    product,
                    offer == null ? null : offer.rollout(),
                    offer == null
                            ? List.of()
                            : offer.rows().stream()
                                    .map(row -> row.release().kb())
                                    .toList(),
                    unchanged == null ? null : MonthNote.of(unchanged.of()),
                    Stream.concat(accepts.stream().limit(NOTES_MAX), more)
                            .map(MonthNote::of)
                            .toList());
        }
    }

    /// @throws ActionRefused if no product has a rollout to which the action could apply
    public MonthDecision decide(MonthAction action) {
        List<Effect> effects = new ArrayList<>();
        for (String product : in.topology().products()) {
            List<Offer> offers = in.plan()
                    .rolloutOffers(product)
                    .filter(offer -> offer.month().equals(month)
                            && (!offer.isApart() || rollout(offer).isPresent()))
                    .toList();
            if (offers.stream().noneMatch(Offer.Regular.class::isInstance)) {
                effects.add(new Effect(product, null, MonthText.MONTH_LACKS_RELEASE, List.of()));
            }
            offers.forEach(offer -> effects.add(decide(action, offer)));
        }
        requireAny(effects);
        String covered = effects.stream()
                .filter(effect -> effect.unchanged() == null)
                .map(effect -> effect.part().rollout() + effect.part().kbs() + effect.accepts())
                .collect(Collectors.joining("\n", action.name(), ""));
        return new MonthDecision(
                month,
                action,
                effects.stream().map(Effect::part).toList(),
                UUID.nameUUIDFromBytes(covered.getBytes(StandardCharsets.UTF_8)).toString());
    }

    private void requireAny(List<Effect> effects) {
        Set<MonthText> absent =
                EnumSet.of(MonthText.MONTH_LACKS_RELEASE, MonthText.MONTH_OMITS_OUT_OF_BAND, MonthText.MONTH_NOT_BEGUN);
        List<Effect> present = effects.stream()
                .filter(effect -> !absent.contains(effect.unchanged()))
                .toList();
        if (present.isEmpty()) {
            throw new ActionRefused(
                    ActionRefused.Why.ROLLOUT_NOT_FOUND,
                    "Fleet '%s' has no rollout of a regular release of %s.".formatted(in.name(), month));
        }
        if (present.stream().allMatch(effect -> effect.unchanged() == MonthText.MONTH_ENDED)) {
            throw new ActionRefused(
                    ActionRefused.Why.ROLLOUT_ENDED,
                    "The rollouts of %s have ended, or are being undone.".formatted(month));
        }
    }

    private Effect decide(MonthAction action, Offer offer) {
        if (offer instanceof Offer.OutOfBand) {
            return Effect.none(offer, MonthText.MONTH_OMITS_OUT_OF_BAND);
        }
        Rollout rollout = rollout(offer).orElse(null);
        if (rollout == null) {
            return action == MonthAction.APPROVE ? approve(offer) : Effect.none(offer, MonthText.MONTH_NOT_BEGUN);
        }
        RolloutState state = rollout.state();
        // A finished rollout runs again when a machine joins, and then needs its approval.
        if (state instanceof RolloutState.Finished ? action != MonthAction.APPROVE : state.ended() || state.undoes()) {
            return Effect.none(offer, MonthText.MONTH_ENDED);
        }
        return switch (action) {
            case APPROVE -> approve(offer);
            case PAUSE -> pause(offer, rollout);
            case RESUME -> resume(offer, rollout);
        };
    }

    private Effect approve(Offer offer) {
        // No unit has the number 0, so this reads only what applies to the whole fleet.
        if (in.state().restraints().restraints(List.of(0)).get().approved().contains(offer.rollout())) {
            return Effect.none(offer, MonthText.MONTH_IS_APPROVED);
        }
        approvals.approve(offer.rollout(), remark);
        Catalogue catalogue = in.plan().catalogue();
        return Effect.of(
                offer,
                offer.rows().stream()
                        .flatMap(row -> catalogue.knownIssues(
                                offer.product(), row.release().kb()))
                        .map(issue -> issue.sentence(catalogue))
                        .toList());
    }

    /// A stopped rollout stays stopped, because a pause would hide its reason.
    private Effect pause(Offer offer, Rollout rollout) {
        if (rollout.state().halted()) {
            return Effect.none(offer, MonthText.MONTH_IS_HALTED);
        }
        Steering.of(in, rollout.key().id(), remark).pause();
        return Effect.of(offer, List.of());
    }

    private Effect resume(Offer offer, Rollout before) {
        return resume(Steering.of(in, before.key().id(), remark))
                .map(accepted -> Effect.of(offer, accepted))
                .orElseGet(() -> Effect.none(offer, MonthText.MONTH_NOTHING_TO_RESUME));
    }

    /// Resumes one rollout, and returns what that has accepted. Empty if there was nothing to resume.
    public static Optional<List<Message>> resume(Steering steering) {
        LiveContext in = steering.in();
        Rollout before = steering.before();
        RolloutCounts counts = new RolloutCounts();
        counts.count(reader(in), List.of(before));
        int[] units = counts.of(before)
                .units(tally -> tally.unhealthy() + tally.failed() + tally.heldUnits() > 0)
                .toArray();
        Set<Message> accepted = objections(in, before, units);
        List<String> released = new Suspicions(in, in.state().rollouts().all().get()).releasedByResuming(before);
        Rollout now = steering.resume();
        accepted.removeAll(objections(in, now, units));
        if (now.equals(before)) {
            return Optional.empty();
        }
        Clearance.Suspicion inherited = before.clearance().suspicion();
        if (inherited != null && now.findings().dismissed().containsAll(inherited.ids())) {
            accepted.add(inherited.why());
        }
        // The reason for a stop can lie outside the rollout's own machines.
        Stream<Message> own =
                accepted.isEmpty() ? Stream.ofNullable(before.state().message()) : accepted.stream();
        // This comes first, because long lists are cut off.
        Stream<Message> others = released.isEmpty()
                ? Stream.empty()
                : Stream.of(RolloutReason.ALSO_RELEASED.of(String.join(", ", released)));
        return Optional.of(Stream.concat(others, own).toList());
    }

    /// What an operator could still accept in these units, and the open findings.
    private static Set<Message> objections(LiveContext in, Rollout rollout, int[] units) {
        Set<Message> found = new LinkedHashSet<>();
        rollout.findings().open().forEach(finding -> found.add(finding.message()));
        for (UnitProgress unit : reader(in).progress(IntStream.of(units), rollout)) {
            for (Member member : unit.members()) {
                unit.evidence(member).stream()
                        .filter(evidence -> !evidence.accepted())
                        .forEach(evidence -> found.add(CommonText.SPACED.of(member.name(), evidence.what())));
                UnitProgress.Stage stage = unit.stage(member);
                if ((stage == UnitProgress.Stage.FAILED || stage == UnitProgress.Stage.GIVEN_UP)
                        && !unit.isMarked(member, Mark.Ruling.ACCEPTED)) {
                    found.add(MonthText.MONTH_ACCEPTS_FAILURE.of(member.name()));
                }
                if (!unit.isMarked(member, Mark.Ruling.EXCUSED)) {
                    found.add(MonthText.MONTH_EXCUSES.of(member.name()));
                }
            }
        }
        return found;
    }

    private static UnitReader reader(LiveContext in) {
        return new UnitReader(in, in.gates(in.state().rollouts().all().get()));
    }

    private Optional<Rollout> rollout(Offer offer) {
        return in.state().rollouts().all().get().stream()
                .filter(rollout -> rollout.key().id().value().equals(offer.rollout()))
                .findAny();
    }
}
