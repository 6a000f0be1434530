package io.hotfleet.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/// How many rows an import of releases had, and what became of them.
///
/// @param warnings releases whose baseline is unknown, which a later request can still import
public record Counts(
        int received,
        int created,
        int unchanged,
        int replaced,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> warnings) {
    public Counts {
        warnings = warnings == null ? List.of() : warnings;
    }
}
