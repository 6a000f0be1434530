package io.hotfleet.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.message.Message;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// An update that machines are offered and the catalogue lacks, with the entries that an administrator can confirm.
///
/// @param title as the first machine reported it
/// @param article the address of Microsoft's article, which says what kind of update it is
/// @param choices one for each kind. An offer does not show which is right
@NullMarked
public record UnknownRelease(
        String kb, String title, String article, List<OfferedFleet> fleets, List<PrefilledEntry> choices) {

    /// What an administrator says that an update is.
    public enum OfferedKind {
        OUT_OF_BAND_HOTPATCH,
        OUT_OF_BAND,
        HOTPATCH,
        CUMULATIVE,
        BASELINE
    }

    /// A live fleet that has the update's product.
    ///
    /// @param offered how many of its machines report the offer
    /// @param machines how many have the product, and may restart for an update that is no hotpatch
    public record OfferedFleet(String fleet, int offered, int machines) {}

    /// @param releases one for each product; empty if this kind is refused
    /// @param refusal why the update cannot be of this kind
    public record PrefilledEntry(
            OfferedKind kind,
            List<Release> releases,
            @Nullable String refusal,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Message message) {
        public @Nullable Message why() {
            return Message.besideOptional(refusal, message);
        }
    }
}
