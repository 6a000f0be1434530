package io.hotfleet.domain.apply;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.hotfleet.domain.fleet.FleetProblem.Text;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/// What a person should read before a declaration is applied.
///
/// @param risks whatever removes a machine or a protection, releases held machines, or overwrites a change that was
///     made elsewhere. Each needs a confirmation
/// @param machines how many the fleet has afterwards, as is `clusters`
/// @param effect absent if the fleet is new, or its policy and members stay as they are
/// @param conflicts the values that were set elsewhere and differ from the files
/// @param leavingMembers the machines that leave the fleet, and with it a group or a hold, without a successor
/// @param fingerprint confirms exactly these changes and risks
@Schema(name = "ApplyReview")
public record Review(
        List<Text> risks,
        int machines,
        int clusters,

        @JsonInclude(JsonInclude.Include.NON_NULL) @JsonSetter(nulls = Nulls.SET) @Nullable
        ChangePreview effect,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        List<Conflict> conflicts,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        List<String> leavingMembers,

        String fingerprint) {

    /// @param id such as `ring:APP01`, for the request's `keepEdits` or `overwriteEdits`
    /// @param subject with the live value, and that of the files
    /// @param kept whether the live value stays
    @Schema(name = "EditConflict")
    public record Conflict(String id, Text subject, boolean kept) {}

    /// For a result that has not been reviewed.
    public static final Review NONE = new Review(List.of(), 0, 0, null, List.of(), List.of(), "");

    public Review with(@Nullable ChangePreview previewed) {
        return new Review(risks, machines, clusters, previewed, conflicts, leavingMembers, fingerprint);
    }
}
