package io.hotfleet.planner.ahead;

import io.hotfleet.domain.calendar.ExpectedReleases;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.fleet.UpdatePlan.Entry;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.MonthText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.decision.WindowCache;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.progress.Shortfall;
import io.hotfleet.planner.restart.Restraints;
import io.hotfleet.planner.ring.RolloutGates;
import io.hotfleet.planner.selection.OtherRules;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.unit.Unit;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Turns the commands of a run, and what is left after it, into the entries of a plan.
final class PlanEntries {

    /// Work that begins this soon after its window has opened belongs to the night on which it opened.
    private static final long NIGHT_MINUTES = Duration.ofHours(12).toMinutes();

    private final LiveContext in;
    private final Restraints restraints;
    private final RolloutGates gates;
    private final WindowCache windows = new WindowCache();

    /// Entries share their values, because a plan may be large.
    private final Map<Long, Instant> instants = new HashMap<>();

    private final Map<Message, String> english = new HashMap<>();
    private final IdentityHashMap<Offer, String> rolloutIds = new IdentityHashMap<>();

    private record Step(
            UpdatePlan.Action action,
            @Nullable String kb,
            boolean restart,
            @Nullable Offer offer) {}

    /// @param restraints as they were before the plan assumed any approval
    PlanEntries(LiveContext in, Restraints restraints) {
        this.in = in;
        this.gates = in.gates(in.state().rollouts().all().get());
        this.restraints = restraints;
    }

    /// @param notImported the products that lack the release of `month`, even as a forecast
    List<Entry> of(List<PlannedWork.Done> done, Leftovers leftovers, List<String> notImported, YearMonth month) {
        List<Entry> entries = new ArrayList<>();
        BitSet listed = new BitSet();
        BitSet working = new BitSet();
        BitSet held = new BitSet();
        BitSet removing = new BitSet();
        for (PlannedWork.Done work : done) {
            Command command = work.command();
            entries.add(entry(
                    command.machine(),
                    new Step(action(command.action()), command.kb(), command.restart(), offer(command, work.before())),
                    work,
                    null));
            listed.set(command.machine());
            working.set(command.machine(), work.end() > in.minute());
            removing.set(command.machine(), command.action() == Command.Action.UNINSTALL);
        }
        leftovers
                .all()
                .filter(left -> !working.get(left.machine()))
                .map(left -> removing.get(left.machine()) ? left.afterRemoval() : left)
                .forEach(left -> {
                    entries.add(entry(
                            left.machine(),
                            new Step(action(left.action()), left.kb(), left.restart(), left.offer()),
                            null,
                            left.why()));
                    held.set(left.machine());
                });
        for (String product : notImported) {
            Shortfall why = new Shortfall("NOT_IMPORTED", MonthText.PRODUCT_NOT_IMPORTED.of(month, product), false);
            in.topology()
                    .machinesLike(member -> member.product().equals(product))
                    .filter(member -> !held.get(member.number()))
                    .forEach(member -> {
                        entries.add(entry(
                                member.number(), new Step(UpdatePlan.Action.INSTALL, null, false, null), null, why));
                        listed.set(member.number());
                    });
        }
        listed.or(held);
        in.topology()
                .machines()
                .filter(member -> !listed.get(member.number()))
                .forEach(member -> entries.add(
                        entry(member.number(), new Step(UpdatePlan.Action.NONE, null, false, null), null, null)));
        entries.sort(Comparator.comparing((Entry entry) -> Objects.requireNonNullElse(entry.start(), Instant.MAX))
                .thenComparing(entry -> entry.held() == null)
                .thenComparing(Entry::name));
        return entries;
    }

    private Entry entry(int machine, Step step, PlannedWork.@Nullable Done work, @Nullable Shortfall why) {
        Unit unit = in.topology().unitOf(machine);
        Member member = unit.member(machine);
        Offer.Dated row = in.plan().row(member.product(), step.kb());
        Offer offer = step.offer();
        return new Entry(
                member.name(),
                unit.cluster() ? unit.name() : null,
                in.policy().ringName(unit.ring()),
                member.product(),
                step.action(),
                step.kb(),
                row == null ? null : row.release().kind(),
                offer == null ? null : offer.month(),
                row != null && ExpectedReleases.isPlaceholder(row.release()),
                step.restart(),
                work == null ? null : instants.computeIfAbsent(work.start(), Minutes::instant),
                work == null ? null : instants.computeIfAbsent(work.end(), Minutes::instant),
                unit.window() == null
                        ? in.policy().zoneId().getId()
                        : unit.window().zone().getId(),
                work == null ? null : night(unit.window(), work.start()),
                offer == null ? null : rolloutIds.computeIfAbsent(offer, Offer::rollout),
                offer != null
                        && !in.plan().removes(member.product(), step.kb())
                        && (why == null || !why.settled())
                        && restraints.missingApproval(offer, in.policy()).isPresent(),
                why == null ? null : why.code(),
                why == null ? null : english.computeIfAbsent(why.reason(), Message::toString),
                why == null ? null : why.reason(),
                work != null
                        ? work.command().otherKbs()
                        : row == null && step.kb() != null ? List.of(step.kb()) : List.of());
    }

    private LocalDate night(@Nullable MaintenanceWindow window, long start) {
        if (window == null) {
            return LocalDate.ofInstant(Minutes.instant(start), in.policy().zoneId());
        }
        long opened = windows.at(window, start).start();
        return LocalDate.ofInstant(
                Minutes.instant(opened <= start && start - opened < NIGHT_MINUTES ? opened : start), window.zone());
    }

    private @Nullable Offer offer(Command command, Node before) {
        return command.action() == Command.Action.INSTALL
                ? new OtherRules(in.plan(), gates)
                        .offerOf(command, before, in.topology().machine(command.machine()))
                        .orElse(null)
                : null;
    }

    private static UpdatePlan.Action action(Command.Action action) {
        return switch (action) {
            case INSTALL -> UpdatePlan.Action.INSTALL;
            case UNINSTALL -> UpdatePlan.Action.UNINSTALL;
            case FIX -> UpdatePlan.Action.RESTART;
            case RECONNECT -> throw new IllegalArgumentException("A reconnection is no entry of a plan");
        };
    }
}
