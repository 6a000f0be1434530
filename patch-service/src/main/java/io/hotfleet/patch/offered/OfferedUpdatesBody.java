package io.hotfleet.patch.offered;

import io.hotfleet.domain.Kb;
import io.hotfleet.domain.fleet.SourceUpdate;
import io.hotfleet.rest.JsonBody;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/// The result of an agent's search for updates.
@JsonBody
record OfferedUpdatesBody(
        @NotNull Boolean restartPending,

        @Schema(description = "Everything that a complete search found. Omit it if the search failed.")
        @Size(max = OfferedUpdatesBody.UPDATES_MAX)
        @Nullable
        List<@NotNull @Valid OfferedUpdateBody> updates) {
    static final int UPDATES_MAX = 200;
    private static final int TITLE_CHARACTERS_MAX = 200;

    record OfferedUpdateBody(
            @Pattern(regexp = Kb.SYNTAX) @Nullable String kb,

            @NotNull @Size(min = 1, max = TITLE_CHARACTERS_MAX)
            String title,

            @NotNull SourceUpdate.UpdateClassification classification,
            @NotNull SourceUpdate.UpdatedProduct product,
            @NotNull Boolean mayRestart,

            @Schema(description = "Whether it may be a cumulative update or hotpatch. The default is true for WINDOWS.")
            @Nullable
            Boolean cumulative,

            @Nullable Boolean hidden) {
        SourceUpdate update() {
            return new SourceUpdate(
                    kb,
                    title.replaceAll("[\\p{Cc}\\p{Cs}]", " "),
                    classification,
                    product,
                    Objects.requireNonNullElse(cumulative, product == SourceUpdate.UpdatedProduct.WINDOWS),
                    Boolean.TRUE.equals(hidden),
                    mayRestart);
        }
    }

    /// One for each name; empty if the search failed.
    Optional<List<SourceUpdate>> found() {
        return Optional.ofNullable(updates)
                .map(sent -> List.copyOf(sent.stream()
                        .map(OfferedUpdateBody::update)
                        .collect(
                                Collectors.toMap(SourceUpdate::name, update -> update, SourceUpdate::and, TreeMap::new))
                        .values()));
    }
}
