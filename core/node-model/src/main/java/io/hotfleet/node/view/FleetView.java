package io.hotfleet.node.view;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonValue;
import io.hotfleet.domain.Product;
import io.hotfleet.domain.fleet.HotpatchModel;
import io.hotfleet.domain.fleet.UpdateFault;
import io.hotfleet.hotpatch.manifest.Manifest;
import io.hotfleet.node.memory.Setup;
import io.hotfleet.node.memory.Setup.Retention;
import io.hotfleet.node.memory.Setup.Shape;
import io.hotfleet.node.workflow.NodeSettings.Withdrawal;
import io.hotfleet.node.workflow.Vbs;
import java.time.Instant;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/// A simulated fleet as it is shown, its defaults filled in.
///
/// @param now where its clock stands
/// @param size number of nodes
/// @param releases how many it knows
@JsonInclude(JsonInclude.Include.NON_NULL)
public record FleetView(
        @Schema(ref = "FleetId") String fleet,
        long seed,
        Instant from,
        Instant now,
        ClockForm clock,
        PolicyForm policies,
        AssumptionsForm assumptions,
        @Schema(ref = "FleetId") String patchFleet,
        int size,
        List<GroupForm> nodes,
        List<EventForm> events,
        int releases) {
    public static final int FACTOR_MAX = 100_000;
    public static final int CORES_MAX = 2_048;

    public boolean manual() {
        return clock.mode().equals("manual");
    }

    /// One line of the list of its nodes.
    public record Line(String node, String product, String shape, String state, String kb, Instant since) {}

    /// @param mode `manual` or `live`
    /// @param factor of a live clock: fleet seconds that pass in one second
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record ClockForm(
            @Schema(enumeration = {"manual", "live"}) String mode,

            @Schema(minimum = "1", maximum = "" + FACTOR_MAX)
            Integer factor) {}

    /// @param retention `referenced`, `timed` or `until-restart`
    /// @param withdrawal `uninstall` or `restart-alone`
    /// @param folding whether a restart writes a hotpatch into the files
    /// @param liveKernel whether boot-critical images are patched at once, and not at the next boot; absent means
    ///     false
    public record PolicyForm(
            String retention,
            String withdrawal,
            Boolean folding,

            @JsonInclude(JsonInclude.Include.NON_NULL) Boolean liveKernel) {
        public static final PolicyForm DEFAULT = new PolicyForm(null, null, null, null);

        public PolicyForm {
            retention = requireNonNullElse(retention, NodeView.word(Retention.REFERENCED));
            withdrawal = requireNonNullElse(withdrawal, NodeView.word(Withdrawal.UNINSTALL));
            folding = requireNonNullElse(folding, false);
            // False has one spelling, so that a request still matches a fleet that was stored without this field.
            liveKernel = Boolean.TRUE.equals(liveKernel) ? true : null;
        }

        public static PolicyForm of(HotpatchModel model) {
            return switch (model) {
                case FOLD_IN -> new PolicyForm(NodeView.word(Retention.TIMED), null, true, true);
                case REAPPLY -> new PolicyForm(null, null, null, true);
            };
        }

        /// A package's contents as a node with these policies treats them. The package itself stays unchanged.
        public Manifest applyTo(Manifest packaged) {
            Manifest manifest = packaged.withFolding(folding);
            if (liveKernel == null) {
                return manifest;
            }
            return manifest.withImages(manifest.images().stream()
                    .map(image -> image.with(false, image.payloadDigest(), image.functions()))
                    .toList());
        }
    }

    /// How long things take, each a [SpanForm]; absent for what a rehearsal assumes, too.
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record AssumptionsForm(
            SpanForm hotpatchInstall, SpanForm cumulativeInstall, SpanForm restart, SpanForm drainPerRole) {}

    /// `8m`, a median that is drawn around, or `{"fixed": "8m"}`.
    public record SpanForm(@JsonValue Object told) {

        @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
        public SpanForm {}
    }

    /// @param names one name, or a range such as `web-[001-120]`
    /// @param kb what is installed; the newest baseline at the beginning where it is not told
    /// @param shape `core`, `desktop`, `domain-controller` or `wsus`
    /// @param tableBytes the registry's HotPatchTableSize
    /// @param cores processors, 8 where it is not told
    public record GroupForm(
            @Schema(required = true, examples = "web-[001-120]")
            String names,

            String product,
            String kb,
            String shape,
            VbsForm vbs,
            @Schema(minimum = "0", maximum = "262144") Integer tableBytes,
            Boolean entitled,

            @Schema(minimum = "1", maximum = "" + CORES_MAX) Integer cores,

            @JsonInclude(JsonInclude.Include.NON_NULL) List<String> roles) {
        private static final String PRODUCT = Product.SERVER_2025.id();
        private static final int CORES = 8;

        public GroupForm {
            product = requireNonNullElse(product, PRODUCT);
            shape = requireNonNullElse(shape, NodeView.word(Shape.CORE));
            vbs = requireNonNullElse(vbs, VbsForm.DEFAULT);
            tableBytes = requireNonNullElse(tableBytes, Setup.TABLE_BYTES);
            entitled = requireNonNullElse(entitled, true);
            cores = requireNonNullElse(cores, CORES);
        }

        public GroupForm named(String nodes) {
            return new GroupForm(nodes, product, kb, shape, vbs, tableBytes, entitled, cores, roles);
        }

        /// Roles that no fault names would only multiply the groups.
        public GroupForm withRolesOf(List<UpdateFault> faults) {
            List<String> named = faults.stream()
                    .filter(fault -> fault.role() != null && roles != null && fault.affects(roles))
                    .map(UpdateFault::role)
                    .toList();
            return new GroupForm(
                    names, product, kb, shape, vbs, tableBytes, entitled, cores, named.isEmpty() ? null : named);
        }

        public GroupForm withTable(int bytes) {
            return new GroupForm(names, product, kb, shape, vbs, bytes, entitled, cores, roles);
        }

        public GroupForm with(String release) {
            return new GroupForm(names, product, release, shape, vbs, tableBytes, entitled, cores, roles);
        }
    }

    /// @param enablers what asks for it: `registry`, `credential-guard`, `hvci`, `system-guard`, `secured-core`
    public record VbsForm(List<String> enablers, Boolean running) {
        static final VbsForm DEFAULT = new VbsForm(null, null);

        public VbsForm {
            enablers = requireNonNullElse(enablers, List.of(NodeView.word(Vbs.Enabler.HVCI)));
            running = requireNonNullElse(running, true);
        }
    }

    /// One of `fault` (laid, or healed with `heal`), `offer` (a release) and `restart`.
    ///
    /// @param nodes one name or a range; all where it is not told
    /// @param sharePercent 100 where it is not told
    /// @param step in which power is lost
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record EventForm(
            @Schema(required = true) Instant at,
            String nodes,
            @Schema(minimum = "1", maximum = "100") Integer sharePercent,
            String fault,
            Integer value,
            String step,
            Boolean heal,
            String offer,
            Boolean restart) {}
}
