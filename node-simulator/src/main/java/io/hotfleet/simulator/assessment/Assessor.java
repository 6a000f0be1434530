package io.hotfleet.simulator.assessment;

import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Machine;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.hotfleet.rest.client.CallRefused;
import io.hotfleet.simulator.client.Batches;
import io.hotfleet.simulator.client.Licensing;
import io.hotfleet.simulator.client.Licensing.EligibilityRequest;
import io.hotfleet.simulator.client.Licensing.MachineFacts;
import io.hotfleet.simulator.client.Licensing.Verdict;
import io.hotfleet.simulator.client.Patch;
import io.hotfleet.simulator.client.Patch.Track;
import io.hotfleet.simulator.client.Patch.TrackQuestion;
import io.hotfleet.simulator.client.Patch.TrackQuestions;
import io.hotfleet.simulator.client.Patch.Tracks;
import io.hotfleet.simulator.client.Release;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.eclipse.microprofile.rest.client.inject.RestClient;

/// Asks both services how a fleet stands. Equal facts are asked once, so a large fleet needs few calls.
@ApplicationScoped
public class Assessor {
    private final Licensing licensing;
    private final Patch patch;

    Assessor(@RestClient Licensing licensing, @RestClient Patch patch) {
        this.licensing = licensing;
        this.patch = patch;
    }

    /// @param overlay releases that count beside the catalogue
    /// @throws ProblemException where a service finds fault with what the caller handed in
    public Assessment assess(Fleet fleet, Instant at, List<Release> overlay) {
        List<MachineFacts> distinct = new ArrayList<>();
        int[] groups = group(fleet, distinct);
        try {
            List<EligibilityGroup> standings = new ArrayList<>(distinct.size());
            Map<String, YearMonth> ends = new TreeMap<>();
            for (List<MachineFacts> batch : Batches.of(distinct, Licensing.BATCH_MAX)) {
                Map<String, Verdict> verdicts = byName(
                        licensing.eligibility(new EligibilityRequest(at, batch)).items(), Verdict::machine);
                Tracks tracks = patch.track(questions(fleet, at, overlay, batch, verdicts));
                Map<String, Track> byName = byName(tracks.items(), Track::machine);
                batch.forEach(one ->
                        standings.add(EligibilityGroup.of(verdicts.get(one.machine()), byName.get(one.machine()))));
                ends.putAll(tracks.catalogueEnds());
            }
            return new Assessment(fleet, groups, standings, ends);
        } catch (CallRefused e) {
            throw new ProblemException(ProblemType.INVALID, e.detail());
        }
    }

    private static int[] group(Fleet fleet, List<MachineFacts> distinct) {
        Map<Facts, Integer> known = new HashMap<>();
        int[] groups = new int[fleet.machines().size()];
        for (int i = 0; i < groups.length; i++) {
            Machine machine = fleet.machines().get(i);
            groups[i] = known.computeIfAbsent(machine.facts(), facts -> {
                distinct.add(new MachineFacts(machine.name(), machine.cluster(), facts));
                return distinct.size() - 1;
            });
        }
        return groups;
    }

    private static TrackQuestions questions(
            Fleet fleet, Instant at, List<Release> overlay, List<MachineFacts> batch, Map<String, Verdict> verdicts) {
        return new TrackQuestions(
                at,
                overlay,
                fleet.policy().missedBaseline(),
                batch.stream()
                        .map(one -> new TrackQuestion(
                                one.machine(),
                                one.facts().product(),
                                one.facts().kb(),
                                EligibilityGroup.passes(
                                        verdicts.get(one.machine()).gates()),
                                one.facts().undecided()))
                        .toList());
    }

    private static <T> Map<String, T> byName(List<T> items, Function<T, String> name) {
        return items.stream().collect(Collectors.toMap(name, Function.identity()));
    }
}
