package io.hotfleet.console.rehearsal;

import io.hotfleet.api.MachineRow;
import io.hotfleet.console.fleet.Inventory;
import io.hotfleet.domain.Product;
import io.hotfleet.domain.eligibility.Answer;
import io.hotfleet.domain.eligibility.Gate;
import io.hotfleet.domain.eligibility.HotpatchAnswer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The answer about hotpatching that a fleet's servers have. It is stored with each of them, and not with the fleet.
@NullMarked
final class EarlierHotpatching {
    private static final String SERVERS_PER_PRODUCT_MAX = "1000";

    private EarlierHotpatching() {}

    static Optional<HotpatchAnswer> of(Inventory inventory, String fleet) {
        return of(Stream.of(Product.SERVER_2025, Product.SERVER_2022_AZURE_EDITION)
                .map(product -> Map.of("product", product.id(), "limit", SERVERS_PER_PRODUCT_MAX))
                .flatMap(filter -> inventory.machines(fleet, filter).items().stream())
                .map(MachineRow::gates)
                .toList());
    }

    /// That of most servers; empty if none has one, or if they are evenly divided.
    ///
    /// @param servers for each, the gates that it does not pass
    static Optional<HotpatchAnswer> of(List<List<MachineRow.ClosedGate>> servers) {
        int yes = 0;
        int no = 0;
        for (List<MachineRow.ClosedGate> closed : servers) {
            List<MachineRow.ClosedGate> inAzure = closed.stream()
                    .filter(one -> Gate.named(one.gate())
                            .filter(HotpatchAnswer.SET_IN_AZURE::contains)
                            .isPresent())
                    .toList();
            // An edition without hotpatches has no such gates to pass.
            boolean hasEdition =
                    closed.stream().noneMatch(one -> Gate.EDITION.name().equals(one.gate()));
            if (inAzure.isEmpty() && hasEdition) {
                yes++;
            } else if (inAzure.stream().anyMatch(one -> Answer.FAIL.name().equals(one.answer()))) {
                no++;
            }
        }
        if (yes == no) {
            return Optional.empty();
        }
        return Optional.of(yes > no ? HotpatchAnswer.YES : HotpatchAnswer.NO);
    }
}
