package io.hotfleet.patch.offered;

import io.hotfleet.domain.fleet.SourceUpdate;
import io.hotfleet.patch.catalog.UnknownOfferTables;
import io.hotfleet.patch.fleet.KnownFleet;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.patch.planner.store.BlockTables;
import io.hotfleet.patch.rollout.PostgresLiveState;
import io.hotfleet.planner.action.OtherOffers;
import io.hotfleet.planner.action.WindowsOffers;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.OtherOffer;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// Stores a machine's offered updates, in one transaction with what the engine learns of them.
@Singleton
record OfferIntake(LiveFleets fleets) {
    OffersReceipt take(FleetId fleet, String machine, OfferedUpdatesBody body) {
        Optional<List<SourceUpdate>> found = body.found();
        return fleets.change(fleet, in -> {
            KnownFleet known = in.known();
            Member member = known.topology()
                    .find(machine)
                    .orElseThrow(() -> new ProblemException(
                            ProblemType.MACHINE_NOT_FOUND,
                            "Fleet '%s' has no machine '%s'.".formatted(fleet, machine)));
            OfferTables tables = new OfferTables(in.sql(), in.fleet());
            tables.restartPending(member.number(), body.restartPending());
            LiveContext context = PostgresLiveState.context(in, known);
            if (found.isEmpty()) {
                return new OffersReceipt(false, withheld(in, context));
            }
            tables.replace(member.number(), found.get(), in.minute());
            String installed = Objects.requireNonNull(
                            in.members().nodes(List.of(member.number())).get(member.number()))
                    .kb();
            new UnknownOfferTables(in.sql())
                    .note(
                            in.fleet(),
                            in.minute(),
                            in.real(),
                            member.product(),
                            found.get().stream()
                                    .filter(update -> update.isUnknownRelease(
                                            context.plan().catalogue(), member.product(), installed))
                                    .toList());
            new WindowsOffers(context)
                    .record(member, found.get().stream().map(SourceUpdate::name).toList());
            boolean outdated = new OtherOffers(context)
                    .record(
                            member.number(),
                            found.get().stream()
                                    .filter(update ->
                                            update.isInstallable(context.plan().catalogue(), member.product()))
                                    .map(update -> new OtherOffer(update.name(), update.mayRestart()))
                                    .toList());
            return new OffersReceipt(outdated, withheld(in, context));
        });
    }

    private static List<String> withheld(LiveTransaction in, LiveContext context) {
        List<String> excluded =
                Objects.requireNonNullElse(context.plan().definition().policy().excludeOtherUpdates(), List.of());
        return Stream.concat(
                        excluded.stream(),
                        new BlockTables(in.sql()).inEffect(in.fleet()).get().byKb().keySet().stream())
                .distinct()
                .sorted()
                .toList();
    }
}
