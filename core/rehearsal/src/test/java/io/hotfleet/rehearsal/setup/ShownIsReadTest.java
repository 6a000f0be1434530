package io.hotfleet.rehearsal.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.apply.GroupProposal;
import io.hotfleet.domain.apply.SetupProposal;
import io.hotfleet.domain.apply.TableMapping;
import io.hotfleet.domain.cluster.GroupNames;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.TableAnswers;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Machine;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.reader.FleetReader;
import io.hotfleet.inventory.vendor.VendorFiles;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;

/// Gives each column of a random table each meaning, under a heading that may say something else. The fleet must have
/// the cells of exactly those columns that the mapping shows with that meaning. Repeat a run with `-Dseed`.
class ShownIsReadTest {
    private static final long SEED = Long.getLong("seed", new Random().nextLong());
    private static final int ROWS = 6;
    private static final List<String> HEADINGS = List.of(
            "Cluster",
            "Role",
            "Host",
            "Site",
            "Rack",
            "Domain",
            "Patch group",
            "Status",
            "Notes",
            "HA pair",
            "Application",
            "Environment",
            "Pool",
            "Witness",
            "Zqax",
            "Zqbx");

    /// A meaning, and the text of the fleet in which its cells would appear.
    private record Probe(String meaning, Function<Fleet, Object> place) {}

    private static final List<Probe> PROBES = List.of(
            new Probe(
                    "name",
                    fleet -> fleet.machines().stream().map(Machine::name).toList()),
            new Probe(
                    "cluster",
                    fleet -> fleet.machines().stream().map(Machine::cluster).toList()),
            new Probe("roles", fleet -> fleet.machines().stream()
                    .map(machine -> machine.facts().roles())
                    .toList()),
            new Probe("ring", fleet -> fleet.policy().rings().stream()
                    .map(Policy.Ring::name)
                    .toList()),
            new Probe("runsOn", fleet -> places(fleet, Placement.Kind.RUNS_ON)),
            new Probe("site", fleet -> places(fleet, Placement.Kind.SITE)),
            new Probe("rack", fleet -> places(fleet, Placement.Kind.RACK).stream()
                    .map(name -> name.replaceFirst(".* ", ""))
                    .toList()),
            new Probe(
                    "neverTogether",
                    fleet -> groups(
                            fleet,
                            name -> name.startsWith(GroupNames.PARTNERS)
                                    || name.startsWith(GroupNames.DOUBTFUL_CLUSTER))),
            new Probe("pool", fleet -> fleet.provenance().proposedGroups().stream()
                    .filter(group -> group.evidence() == GroupProposal.Evidence.POOL)
                    .map(GroupProposal::name)
                    .toList()));

    private static final List<String> MEANINGS = Stream.concat(
                    PROBES.stream().map(Probe::meaning),
                    Stream.of(
                            "ignore", "hypervisor", "witness", "application", "environment", "domain", "partnerNotes"))
            .toList();

    @Test
    void fleetHasExactlyWhatTheMappingShows() {
        Random random = new Random(SEED);
        List<String> headings = new ArrayList<>(HEADINGS);
        Collections.shuffle(headings, random);
        SoftAssertions softly = new SoftAssertions();
        int compared = 0;
        for (int first = 0; first < headings.size(); first += 2) {
            List<String> columns = headings.subList(first, first + 2);
            for (String heading : columns) {
                for (String meaning : MEANINGS) {
                    compared += compare(columns, heading, meaning, random, softly) ? 1 : 0;
                }
            }
        }
        softly.assertAll();
        assertThat(compared).as("seed %d", SEED).isGreaterThan(HEADINGS.size() * MEANINGS.size() * 3 / 4);
    }

    /// Returns false if the table is refused with this answer.
    private static boolean compare(
            List<String> headings, String answered, String meaning, Random random, SoftAssertions softly) {
        String table = table(headings, meaning.equals("name") ? answered : "", random);
        Source source = Setups.source("servers.csv", table, TableAnswers.column(answered, meaning));
        SetupProposal proposal = Setups.accepting(Setups.in(null), source);
        if (proposal.problem() != null) {
            return false;
        }
        String rings = IntStream.range(0, proposal.groups().size())
                .mapToObj(i -> "{name: \"%s\", share: %d%%}"
                        .formatted(
                                proposal.groups().get(i).name(),
                                101 + i - proposal.groups().size()))
                .collect(Collectors.joining(", ", "policy: {rings: [", "]}"));
        Fleet fleet = FleetReader.withAllQuestions(
                List.of(
                        Setups.source("fleet.yaml", proposal.groups().isEmpty() ? "fleet: f" : rings),
                        Setups.source("servers.csv", table).with(proposal.mappings())),
                VendorFiles.shipped(),
                name -> Policy.DEFAULT);
        // Pools are proposed only among the servers that nothing else groups, and a later pool replaces an earlier one.
        List<String> all = proposal.mapping().tables().getFirst().columns().stream()
                .flatMap(column -> Stream.concat(Stream.of(column.meaning()), column.furtherMeanings().stream()))
                .toList();
        boolean showsPools = Collections.disjoint(all, List.of("cluster", "neverTogether", "domain"))
                && Collections.frequency(all, "pool") < 2;
        List<Probe> probes = PROBES.stream()
                .filter(probe -> showsPools || !probe.meaning().equals("pool"))
                .toList();
        for (int index = 0; index < headings.size(); index++) {
            TableMapping.Column column =
                    proposal.mapping().tables().getFirst().columns().get(index + 2);
            String word = word(index);
            Set<String> shown = new HashSet<>(column.furtherMeanings());
            shown.add(column.meaning());
            String context =
                    "seed %d, %s=%s, column %s of %s".formatted(SEED, meaning, answered, column.heading(), headings);
            softly.assertThat(probes.stream()
                            .filter(probe ->
                                    probe.place().apply(fleet).toString().contains(word))
                            .map(Probe::meaning))
                    .as(context)
                    .containsExactlyElementsOf(probes.stream()
                            .map(Probe::meaning)
                            .filter(shown::contains)
                            .toList());
            if (column.heading().equals(answered) && !meaning.equals("ignore")) {
                softly.assertThat(shown).as(context).contains(meaning);
            }
        }
        return true;
    }

    /// Two rows share each cell, except in a column that is to have the names.
    private static String table(List<String> headings, String ofNames, Random random) {
        int offset = random.nextInt(90);
        StringBuilder table = new StringBuilder("Server,OS," + String.join(",", headings) + "\n");
        for (int row = 0; row < ROWS; row++) {
            table.append("srv%s%d,Windows Server 2019".formatted((char) ('a' + row / 2), row));
            for (int index = 0; index < headings.size(); index++) {
                int shared = index == 0 ? row / 2 : row % 3;
                table.append(",")
                        .append(word(index))
                        .append(offset + (headings.get(index).equals(ofNames) ? row : shared));
            }
            table.append("\n");
        }
        return table.toString();
    }

    private static String word(int column) {
        return List.of("alder", "birch").get(column);
    }

    private static List<String> places(Fleet fleet, Placement.Kind kind) {
        return fleet.policy().allPlacements().stream()
                .filter(place -> place.kind() == kind)
                .map(Placement::name)
                .toList();
    }

    private static List<String> groups(Fleet fleet, Predicate<String> named) {
        return fleet.groups().stream().map(MachineGroup::name).filter(named).toList();
    }
}
