package io.hotfleet.planner.action;

import io.hotfleet.domain.NaturalOrder;
import io.hotfleet.domain.apply.ChangeWords;
import io.hotfleet.domain.calendar.Cadence;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.FleetProblem.Text;
import io.hotfleet.domain.message.ExposureText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.planner.machine.Mark.Kind;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.progress.CumulativeOffer;
import io.hotfleet.planner.progress.UnitReader;
import io.hotfleet.planner.ring.Expedite;
import io.hotfleet.planner.rollout.ActionRefused;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutId;
import io.hotfleet.planner.rollout.RolloutProgress;
import io.hotfleet.planner.rollout.RolloutState;
import io.hotfleet.planner.selection.CumulativeChoice;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.state.LiveState;
import io.hotfleet.planner.topology.Topology;
import java.nio.charset.StandardCharsets;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Records a [CumulativeChoice] for machines of a month's rollout. That only changes which update they lack: its
/// rollout then installs it under the usual rules.
@NullMarked
public final class CumulativeSteering {
    private static final int MONTHS_TO_BASELINE_MAX = 12;

    private final LiveContext in;
    private final Steering steering;
    private final UnitReader reader;

    /// @param machines in order of name, including those for which it has been chosen already
    /// @param fingerprint confirms exactly these machines and this update
    public record CumulativePreview(
            String rollout, String kb, List<String> machines, List<Text> consequences, String fingerprint) {}

    public CumulativeSteering(Steering steering) {
        this.in = steering.in();
        this.steering = steering;
        this.reader = new UnitReader(in, in.gates(in.state().rollouts().all().get()));
    }

    /// Stores nothing.
    ///
    /// @param names empty for all machines that it is offered to
    /// @throws ActionRefused if it is offered to none, or not to one of those
    public CumulativePreview preview(List<String> names) {
        Offer.Regular month = month().orElseThrow(() ->
                refused("Rollout '%s' is not that of the newest month, or that month has no cumulative update."
                        .formatted(steering.before().key().id())));
        List<Member> offered = find((node, member) -> CumulativeOffer.to(
                        reader, node.with(node.marks().without(Kind.CUMULATIVE_CHOSEN)), member)
                .isPresent());
        List<Member> wanted = names.isEmpty() ? offered : steering.members(names);
        String kb = CumulativeChoice.kb(month);
        Set<Member> possible = Set.copyOf(offered);
        Optional<String> other = wanted.stream()
                .filter(member -> !possible.contains(member))
                .map(Member::name)
                .findFirst();
        if (wanted.isEmpty() || other.isPresent()) {
            throw refused(
                    "%s cannot replace the hotpatch on %s. That needs a hotpatch that is undone, missing or without VBS, and a cumulative update that is not blocked, aborted or skipped."
                            .formatted(kb, other.orElse("any machine")));
        }
        List<String> machines =
                wanted.stream().map(Member::name).sorted(NaturalOrder::compare).toList();
        return new CumulativePreview(
                month.rollout(),
                kb,
                machines,
                consequences(month, machines).stream().map(Text::of).toList(),
                UUID.nameUUIDFromBytes((kb + " " + String.join(" ", machines)).getBytes(StandardCharsets.UTF_8))
                        .toString());
    }

    /// Returns the rollout that installs the update, which may be a new one.
    ///
    /// @param confirmed the fingerprint of a preview, which must still be right; null for no such condition
    public Rollout choose(List<String> names, @Nullable String confirmed) {
        CumulativePreview preview = preview(names);
        if (confirmed != null && !confirmed.equals(preview.fingerprint())) {
            throw new ActionRefused(
                    ActionRefused.Why.PREVIEW_OUTDATED,
                    "The machines or their update have changed since the preview. Nothing was changed; try again.");
        }
        Offer.Regular month = month().orElseThrow();
        List<Integer> added = mark(steering.members(preview.machines()), Kind.CUMULATIVE_CHOSEN, month);
        Steering installing = Steering.of(
                in, new RolloutId(reader.gates().part(month, preview.kb()).rollout()), steering.remark());
        if (installing.before().removes(in.plan())) {
            Rollout begun =
                    new CumulativeRollout(in).begin(installing.before(), true).orElseThrow();
            return new Steering(in, begun, steering.remark()).save(begun.touched());
        }
        return installing.save(including(installing.before(), added));
    }

    /// For an expedite with restarts, which also replaces the doubtful hotpatches of these machines. Returns the
    /// rollout with them, for the caller to store.
    Rollout withDoubtful(Predicate<Member> covered) {
        Rollout before = steering.before();
        Offer.Regular month = month().filter(one -> reader.gates()
                        .part(one, CumulativeChoice.kb(one))
                        .rollout()
                        .equals(before.key().id().value()))
                .orElse(null);
        if (month == null || before.state().undoes()) {
            return before;
        }
        List<Member> doubtful = find((node, member) -> covered.test(member)
                && !CumulativeChoice.ifUrgent(in.plan(), node, member.product(), in.minute())
                        .equals(node)
                && CumulativeOffer.to(reader, node, member).isPresent());
        return including(before, mark(doubtful, Kind.CUMULATIVE_EXPEDITED, month));
    }

    /// Machines of several rings or batches go in their order, although the rollout may have passed them all.
    private Rollout including(Rollout rollout, List<Integer> machines) {
        if (machines.isEmpty()) {
            return rollout;
        }
        Topology topology = in.topology();
        Rollout now = rollout.state() instanceof RolloutState.Finished
                ? rollout.reopening(in.minute())
                        .accepting(in.state()
                                .rollouts()
                                .kept(rollout.key().id())
                                .orElse(RolloutProgress.NONE)
                                .failures())
                : rollout.touched();
        IntSummaryStatistics rings = machines.stream()
                .mapToInt(machine -> topology.ring(topology.unitNumberOf(machine)))
                .summaryStatistics();
        boolean areSpread = rings.getMin() < rings.getMax()
                || machines.stream().map(topology::batchOf).distinct().count() > 1;
        return areSpread ? now.with(now.rings().backTo(rings.getMin())) : now;
    }

    /// Returns the machines that did not have the mark yet.
    private List<Integer> mark(List<Member> members, Kind kind, Offer.Regular month) {
        List<LiveState.NodeChange> changes =
                in.state().lockNodes(members.stream().map(Member::number).toList()).values().stream()
                        .filter(node -> !node.marks().has(kind, CumulativeChoice.kb(month)))
                        .map(node ->
                                new LiveState.NodeChange(node, CumulativeChoice.made(node, kind, month, in.minute())))
                        .toList();
        in.state().saveNodes(changes);
        return changes.stream().map(change -> change.after().machine()).toList();
    }

    private List<Message> consequences(Offer.Regular month, List<String> machines) {
        String kb = CumulativeChoice.kb(month);
        List<Message> all = new ArrayList<>();
        all.add(ExposureText.CUMULATIVE_RESTARTS.of(machines.size(), ChangeWords.names(machines), kb));
        int lost = 0;
        while (lost < MONTHS_TO_BASELINE_MAX
                && Cadence.planned(month.product(), month.month().plusMonths(lost + 1L)) == Release.Kind.HOTPATCH) {
            lost++;
        }
        YearMonth baseline = month.month().plusMonths(lost + 1L);
        all.add(
                lost == 0
                        ? ExposureText.CUMULATIVE_LOSES_NO_MONTH.of(baseline)
                        : ExposureText.CUMULATIVE_LOSES_HOTPATCHES.of(lost, baseline));
        Optional.ofNullable(month.hotpatch())
                .map(row -> row.release().kb())
                .filter(hotpatch -> in.plan().removes(month.product(), hotpatch))
                .ifPresent(hotpatch -> all.add(ExposureText.CUMULATIVE_SAME_FAULT.of(kb, hotpatch)));
        Expedite expedite =
                reader.gates().expedited().get(reader.gates().part(month, kb).rollout());
        if (expedite != null && expedite.restartsUntil() > in.minute()) {
            all.add(ExposureText.CUMULATIVE_EXPEDITED.of(kb));
        }
        return all;
    }

    private Optional<Offer.Regular> month() {
        Rollout rollout = steering.before();
        return in.plan().monthAt(rollout.key().product(), in.minute()) instanceof Offer.Regular month
                        && month.cumulative() != null
                        && rollout.offer(in.plan())
                                .filter(own -> own.index() == month.index())
                                .isPresent()
                ? Optional.of(month)
                : Optional.empty();
    }

    private List<Member> find(BiPredicate<Node, Member> test) {
        List<Member> found = new ArrayList<>();
        reader.forEach(unit -> {
            for (Member member : unit.snapshot().unit().members()) {
                if (member.product().equals(steering.before().key().product())
                        && test.test(unit.snapshot().node(member.number()), member)) {
                    found.add(member);
                }
            }
        });
        return found;
    }

    private static ActionRefused refused(String why) {
        return new ActionRefused(ActionRefused.Why.REQUEST_REFUSED, why);
    }
}
