package io.hotfleet.domain.apply;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.hotfleet.domain.fleet.FleetProblem.Text;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/// What a person should read before a declaration is applied.
///
/// @param risks whatever removes a protection, releases held machines, or reverts a change that was made elsewhere
/// @param settings the changes of the policy in words, by the field of their [Change]
/// @param machines how many the fleet has afterwards, as is `clusters`
/// @param effect absent if the fleet is new, or its policy and members stay as they are
/// @param conflicts the changes made elsewhere that the declaration reverts, or was asked to keep
@Schema(name = "ApplyReview")
public record Review(
        List<Text> risks,
        Map<String, Text> settings,
        int machines,
        int clusters,

        @JsonInclude(JsonInclude.Include.NON_NULL) @JsonSetter(nulls = Nulls.SET) @Nullable
        ChangePreview effect,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        List<Conflict> conflicts) {

    /// @param id such as `ring:APP01`, for the request's `keepEdits`
    @Schema(name = "EditConflict")
    public record Conflict(String id, Text subject, boolean kept) {}
    /// For a result that has not been reviewed.
    public static final Review NONE = new Review(List.of(), Map.of(), 0, 0, null, List.of());

    public Review with(@Nullable ChangePreview previewed) {
        return new Review(risks, settings, machines, clusters, previewed, conflicts);
    }
}
