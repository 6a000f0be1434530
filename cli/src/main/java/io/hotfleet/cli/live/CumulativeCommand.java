package io.hotfleet.cli.live;

import io.hotfleet.api.RolloutView;
import io.hotfleet.cli.connection.JsonApi;
import io.hotfleet.cli.connection.Responses;
import io.hotfleet.planner.action.CumulativeSteering;
import io.hotfleet.planner.action.RolloutAction;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.terminal.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "cumulative",
        description = {
            "Install the month's cumulative update instead of its hotpatch.",
            "For machines whose hotpatch is undone, missing from the catalogue, or installed while VBS does not run. They restart in their windows, and get no hotpatch until the next baseline."
        })
final class CumulativeCommand extends RolloutCommand.Steer {
    private static final int CONFLICT = 409;

    @Option(names = "--machine", paramLabel = "MACHINE", split = ",", description = "only these machines")
    private List<String> machines = new ArrayList<>();

    @Option(names = "--dry-run", description = DryRun.DESCRIPTION)
    private boolean dryRun;

    @Option(
            names = {"-y", "--yes"},
            description = "do not ask for confirmation")
    private boolean yes;

    private @Nullable String confirmed;

    @Override
    RolloutAction action() {
        return new RolloutAction.Cumulative(machines, confirmed);
    }

    @Override
    List<RolloutView> candidates(List<RolloutView> all) {
        return all;
    }

    /// Either KB of a month names it. Of several products, it takes the only one that has such machines.
    @Override
    int decide(RolloutChoice.Chosen chosen) {
        List<RolloutView> all = chosen.fleet().rollouts().items();
        Map<String, RolloutView> newest = new TreeMap<>();
        chosen.among(all, this::candidates)
                .forEach(one -> newest.merge(
                        one.product(), one, (first, other) -> other.month().isAfter(first.month()) ? other : first));
        if (newest.isEmpty() && chosen.name() != null) {
            throw Deployment.unknown("rollout", chosen.name(), RolloutChoice.ids(all));
        }
        List<RolloutView> found = newest.values().stream()
                .filter(one -> newest.size() == 1 || isOffered(chosen.fleet(), one))
                .toList();
        if (found.size() != 1) {
            throw Failure.badInput(
                    found.isEmpty()
                            ? "no such machine has a hotpatch that the cumulative update can replace"
                            : "name one of these rollouts: " + Deployment.some(RolloutChoice.ids(found)));
        }
        return steer(chosen.fleet(), found.getFirst());
    }

    @Override
    int steer(FleetApi fleet, RolloutView rollout) {
        if (dryRun) {
            return preview(fleet, rollout);
        }
        CumulativeSteering.CumulativePreview preview = offer(fleet, rollout, machines);
        String consequences = preview.consequences().stream()
                .map(one -> Terminal.message(one.words()) + ".")
                .collect(Collectors.joining(" "));
        if (yes) {
            Messages.print(consequences);
        }
        Terminal.confirm(yes, consequences);
        confirmed = preview.fingerprint();
        return super.steer(fleet, rollout);
    }

    @Override
    void report(RolloutView installing, String subject) {
        Terminal.line(
                "Rollout %s installs it, and is %s".formatted(installing.id(), RolloutText.stateAndAuthor(installing)));
    }

    private boolean isOffered(FleetApi fleet, RolloutView rollout) {
        try {
            return offer(fleet, rollout, List.of()).machines().stream()
                    .anyMatch(name -> machines.isEmpty() || machines.contains(name));
        } catch (Failure failure) {
            if (failure.status() != CONFLICT) {
                throw failure;
            }
            return false;
        }
    }

    private static CumulativeSteering.CumulativePreview offer(FleetApi fleet, RolloutView rollout, List<String> names) {
        String path = fleet.path("/rollouts/" + rollout.id() + "/cumulative");
        for (String machine : names) {
            path = JsonApi.with(path, "machine", machine);
        }
        return Responses.read(fleet.patch().get(path), CumulativeSteering.CumulativePreview.class);
    }
}
