package io.hotfleet.patch.inventory;

import io.hotfleet.patch.fleet.body.NameRules;
import io.hotfleet.planner.registry.ReportedQuorum;
import io.hotfleet.rest.BodyRules;
import io.hotfleet.rest.Faults;
import io.hotfleet.rest.JsonBody;
import java.util.List;
import java.util.Objects;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The quorum settings that a node has read from its cluster.
@NullMarked
@JsonBody
record QuorumBody(
        @Schema(
                required = true,
                enumeration = {"none", "disk", "file-share", "cloud"})
        @Nullable
        String witness,

        @Schema(description = "The server in the path of a file-share witness. Omit it if the path cannot be read.")
        @Nullable
        String witnessHost,

        @Schema(required = true) @Nullable Boolean storageSpacesDirect,
        @Schema(required = true) @Nullable Boolean dynamicQuorum)
        implements BodyRules {
    private static final List<String> WITNESSES = List.of("none", "disk", "file-share", "cloud");

    @Override
    public void check(Faults faults) {
        if (witness == null || !WITNESSES.contains(witness)) {
            faults.add("/witness", "must be one of " + String.join(", ", WITNESSES));
        }
        if (witnessHost != null) {
            NameRules.check(faults, "/witnessHost", witnessHost);
        }
        if (storageSpacesDirect == null) {
            faults.add("/storageSpacesDirect", "is missing");
        }
        if (dynamicQuorum == null) {
            faults.add("/dynamicQuorum", "is missing");
        }
    }

    ReportedQuorum reported() {
        return new ReportedQuorum(
                Objects.requireNonNull(witness),
                witnessHost,
                Objects.requireNonNull(storageSpacesDirect),
                Objects.requireNonNull(dynamicQuorum));
    }
}
