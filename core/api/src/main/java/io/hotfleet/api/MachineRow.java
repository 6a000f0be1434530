package io.hotfleet.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.eligibility.Answer;
import io.hotfleet.domain.eligibility.Gate;
import io.hotfleet.domain.eligibility.Remedy;
import io.hotfleet.domain.eligibility.Status;
import io.hotfleet.domain.fleet.Exposure;
import io.hotfleet.domain.fleet.Protection;
import io.hotfleet.domain.fleet.ServerStatus;
import io.hotfleet.domain.fleet.TableFindings;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.report.check.ComplianceReport;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/// One line of the machine list.
///
/// @param gates those that do not pass, the deciding one first
/// @param track `none` if the machine cannot be hotpatched whatever it installs
/// @param lastSeen real time of its latest report or heartbeat
/// @param failedKb the update of its latest installation, if that failed
/// @param ring null if the fleet has only one
/// @param patchGroup absent unless a table has given it one, and its ring has another name
/// @param concerns in the rollouts that are active or have changed in the last five weeks
/// @param baselineDue whether it is `BLOCKED` only by a baseline that it is going to get
/// @param agent null until its agent has reported on itself
/// @param security unlike `compliance`, it includes .NET and every other product
/// @param overdue whether it lacks a Windows update after its deadline
/// @param exposure why it lacks a Windows update, or may lack one; absent if it has all that are for it
/// @param standing null until [#with] has added it
/// @param needs the machines, clusters and groups that it needs
public record MachineRow(
        String machine,
        @Nullable String cluster,
        String product,
        @Schema(implementation = Status.class) String status,
        List<ClosedGate> gates,

        @Schema(enumeration = {"on", "off", "unknown", "none"})
        String track,

        @Nullable String kb,

        @Schema(implementation = ComplianceReport.State.class)
        String compliance,

        @Schema(implementation = Contact.class) String contact,
        @Nullable Instant lastSeen,
        @Nullable String failedKb,
        int restarts,
        int hotpatches,
        @Nullable String edition,
        @Nullable String build,
        @Nullable String vbs,
        @Nullable Integer cores,
        List<String> roles,
        @Nullable String ring,

        List<Concern> concerns,
        boolean baselineDue,
        @Nullable AgentStatus agent,
        @Nullable AgentCondition condition,
        MachineSecurity security,
        MachineWindow window,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String patchGroup,
        @Schema(implementation = Protection.class) String protection,
        boolean overdue,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Exposure exposure,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean productGuessed,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable ServerStatus standing,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String application,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> needs) {
    public static final String BASELINE_DUE = "BASELINE_DUE";
    public static final String CUMULATIVE_ONLY = "CUMULATIVE_ONLY";

    public MachineRow {
        needs = Objects.requireNonNullElse(needs, List.of());
    }

    public enum Contact {
        /// It has sent a report or a heartbeat, and is not known to be down.
        ONLINE,
        OFFLINE,
        /// It is registered, and has sent nothing.
        NEVER
    }

    public record ClosedGate(
            @Schema(implementation = Gate.class) String gate,
            @Schema(implementation = Answer.class) String answer,
            @Schema(implementation = Remedy.class) String remedy) {}

    public @Nullable String ringLabel() {
        return TableFindings.label(patchGroup, ring);
    }

    public boolean has(Contact state) {
        return state.name().equals(contact);
    }

    /// The status for people, to whom a new baseline is routine and an older version of Windows is no fault.
    public String label() {
        return cumulativeOnly() ? CUMULATIVE_ONLY : baselineDue ? BASELINE_DUE : status;
    }

    /// Whether its version of Windows cannot be hotpatched, so that its other gates do not matter.
    public boolean cumulativeOnly() {
        return gates.stream()
                .anyMatch(gate -> Remedy.UPGRADE_TO_SERVER_2025.name().equals(gate.remedy()));
    }

    /// Whether the work list has this remedy for it.
    public boolean needs(Remedy remedy) {
        return cumulativeOnly()
                ? remedy == Remedy.UPGRADE_TO_SERVER_2025
                : gates.stream().anyMatch(gate -> remedy.name().equals(gate.remedy()));
    }

    public boolean unhealthy() {
        return concerns.stream().anyMatch(Concern::unhealthy);
    }

    /// Null if unknown. `vbs` may also be an older fact, which casts no doubt, so the verdict has to agree.
    public @Nullable String updateInEffect(Catalogue catalogue) {
        return compliance.equals(ComplianceReport.State.UNKNOWN.name())
                ? Node.Memory.ofVbs(vbs).inEffect(catalogue, product, kb)
                : kb;
    }

    public ServerStatus shownStatus() {
        return standing == null ? ServerStatus.ofProtection(protection, exposure) : standing;
    }

    public MachineRow with(@Nullable Exposure why, @Nullable ServerStatus now) {
        return new MachineRow(
                machine,
                cluster,
                product,
                status,
                gates,
                track,
                kb,
                compliance,
                contact,
                lastSeen,
                failedKb,
                restarts,
                hotpatches,
                edition,
                build,
                vbs,
                cores,
                roles,
                ring,
                concerns,
                baselineDue,
                agent,
                condition,
                security,
                window,
                patchGroup,
                protection,
                overdue,
                why,
                productGuessed,
                now,
                application,
                needs);
    }
}
