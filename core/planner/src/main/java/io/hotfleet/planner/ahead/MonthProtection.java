package io.hotfleet.planner.ahead;

import io.hotfleet.domain.apply.ProtectionOutcome;
import io.hotfleet.domain.apply.ProtectionOutcome.UnprotectedMachines;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.Exposure;
import io.hotfleet.domain.fleet.FleetProblem.Text;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.fleet.UpdatePlan.Entry;
import io.hotfleet.domain.message.ExposureText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.memory.InMemoryLiveFleet;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.progress.Exposures;
import io.hotfleet.planner.topology.Topology;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Sums a plan up as a [ProtectionOutcome].
///
/// @param fleet the copy on which the plan is then computed
/// @param installed by name, the update that protects each machine when the plan begins
record MonthProtection(InMemoryLiveFleet fleet, Map<String, String> installed) {

    /// Call it before the plan, which changes the copy.
    static MonthProtection atStart(InMemoryLiveFleet fleet) {
        FleetPlan releases = fleet.model().plan();
        Map<String, String> installed = new HashMap<>();
        fleet.model().topology().machines().forEach(member -> {
            String kb = fleet.node(member.number()).certainUpdate(releases, member.product());
            if (kb != null && !releases.removes(member.product(), kb)) {
                installed.put(member.name(), kb);
            }
        });
        return new MonthProtection(fleet, installed);
    }

    /// A product without a release of the month counts as unprotected, so that it does not hide the others' date.
    ProtectionOutcome in(UpdatePlan plan, YearMonth month) {
        Set<String> released = fleet.model().topology().products().stream()
                .filter(product -> hasRelease(product, month))
                .collect(Collectors.toSet());
        Map<String, Member> lacking = new TreeMap<>();
        fleet.model()
                .topology()
                .machines()
                .filter(member -> !hasFixes(member.product(), installed.get(member.name()), month))
                .forEach(member -> lacking.put(member.name(), member));

        Instant openWindowEnds = plan.timed().stream()
                .filter(entry -> lacking.containsKey(entry.name()))
                .flatMap(entry -> endOfOpenWindow(entry, plan.from()).stream())
                .min(Comparator.naturalOrder())
                .orElse(null);

        List<Entry> protecting = new ArrayList<>();
        int restarts = 0;
        int laterRestarts = 0;
        for (Entry entry : plan.timed()) {
            boolean isNeeded = lacking.containsKey(entry.name()) && released.contains(entry.product());
            boolean isLater = entry.month() != null && entry.month().isAfter(month);
            if (entry.restart() && isLater && !isNeeded) {
                laterRestarts++;
            } else if (entry.restart()) {
                restarts++;
            }
            if (isNeeded
                    && entry.action() == UpdatePlan.Action.INSTALL
                    && hasFixes(entry.product(), entry.kb(), month)) {
                lacking.remove(entry.name());
                protecting.add(entry);
            }
        }
        List<LocalDate> byLaterUpdate = protecting.stream()
                .filter(entry -> entry.kind() == Release.Kind.OUT_OF_BAND || !month.equals(entry.month()))
                .map(entry -> entry.localEnd().toLocalDate())
                .toList();
        return new ProtectionOutcome(
                month,
                plan.month(),
                restarts,
                laterRestarts,
                protecting.size(),
                protecting.stream()
                        .map(entry -> entry.localEnd().toLocalDate())
                        .max(Comparator.naturalOrder())
                        .orElse(null),
                byLaterUpdate.size(),
                byLaterUpdate.stream().min(Comparator.naturalOrder()).orElse(null),
                openWindowEnds,
                protecting.stream().anyMatch(Entry::awaitsApproval),
                byCause(List.copyOf(lacking.values()), released));
    }

    /// Empty unless the work begins in a window that is already open.
    private Optional<Instant> endOfOpenWindow(Entry work, Instant now) {
        Topology topology = fleet.model().topology();
        Member machine = topology.find(work.name()).orElseThrow();
        long minute = Minutes.of(now);
        long start = Minutes.of(Objects.requireNonNull(work.start()));
        return Optional.ofNullable(topology.window(topology.unitNumberOf(machine.number())))
                .map(window -> window.at(start))
                .filter(span -> span.start() <= minute)
                .map(span -> Minutes.instant(span.end()));
    }

    private boolean hasRelease(String product, YearMonth month) {
        return fleet.model().plan().offers(product).stream()
                .anyMatch(
                        offer -> offer instanceof Offer.Regular && offer.month().equals(month));
    }

    /// An out-of-band release can precede its month's Patch Tuesday.
    private boolean hasFixes(String product, @Nullable String kb, YearMonth month) {
        Offer.Dated row = fleet.model().plan().row(product, kb);
        if (row == null) {
            return false;
        }
        return row.release().kind() == Release.Kind.OUT_OF_BAND
                ? row.appears() >= RunAhead.patchTuesday(month)
                : !row.release().month().isBefore(month);
    }

    /// The most frequent cause comes first.
    private List<UnprotectedMachines> byCause(List<Member> machines, Set<String> released) {
        Map<Integer, Exposure> exposures = Exposures.of(fleet.context())
                .byMachine(machines.stream().map(Member::number).toList());
        Map<Text, List<String>> names = new LinkedHashMap<>();
        for (Member member : machines) {
            Exposure exposure = exposures.get(member.number());
            Text cause = exposure == null ? Text.of(ExposureText.EXPOSURE_UNKNOWN.of()) : exposure.label();
            names.computeIfAbsent(
                            released.contains(member.product())
                                    ? cause
                                    : Text.of(ExposureText.EXPOSURE_NOT_IMPORTED.of()),
                            absent -> new ArrayList<>())
                    .add(member.name());
        }
        return names.entrySet().stream()
                .map(group -> new UnprotectedMachines(
                        group.getKey(),
                        group.getValue().size(),
                        group.getValue().stream()
                                .limit(UnprotectedMachines.NAMES_MAX)
                                .toList()))
                .sorted(Comparator.comparingInt(UnprotectedMachines::machines).reversed())
                .toList();
    }
}
