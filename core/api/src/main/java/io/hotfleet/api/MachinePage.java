package io.hotfleet.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/// One page of the machine list.
///
/// @param at the fleet's time, as of which the machines are judged
/// @param total the machines that match the filters, on all pages
/// @param uncertain with the filter `lacks`, the machines of this page of which it is unknown whether they have the fix
public record MachinePage(
        Instant at,
        @Schema(implementation = FactsState.class) String factsState,
        long total,
        List<MachineRow> items,
        @Nullable String next,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> uncertain) {
    public MachinePage {
        uncertain = uncertain == null ? List.of() : uncertain;
    }
}
