package io.hotfleet.cli.live;

import io.hotfleet.api.RolloutView;
import io.hotfleet.cli.connection.JsonApi;
import io.hotfleet.cli.connection.Responses;
import io.hotfleet.planner.action.CumulativeSteering;
import io.hotfleet.planner.action.RolloutAction;
import io.hotfleet.stack.terminal.Messages;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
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

    /// Any rollout of a month stands for all of its product, so the newest one of each product is enough.
    @Override
    List<RolloutView> candidates(List<RolloutView> all) {
        Set<String> products = new HashSet<>();
        return all.stream()
                .filter(rollout -> rollout.id().matches("[0-9]{4}-[0-9]{2}-" + rollout.product()))
                .sorted(Comparator.comparing(RolloutView::id).reversed())
                .filter(rollout -> products.add(rollout.product()))
                .toList();
    }

    @Override
    int steer(FleetApi fleet, RolloutView rollout) {
        if (dryRun) {
            return preview(fleet, rollout);
        }
        String path = fleet.path("/rollouts/" + rollout.id() + "/cumulative");
        for (String machine : machines) {
            path = JsonApi.with(path, "machine", machine);
        }
        CumulativeSteering.CumulativePreview preview =
                Responses.read(fleet.patch().get(path), CumulativeSteering.CumulativePreview.class);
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
}
