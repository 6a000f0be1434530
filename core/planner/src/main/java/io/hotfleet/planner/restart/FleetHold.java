package io.hotfleet.planner.restart;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.domain.Names;
import io.hotfleet.domain.apply.FleetPause;
import io.hotfleet.domain.fleet.FreezeCalendar;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.HoldText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.windows.MachineRole;
import java.time.Instant;

/// While it stands, the units that it covers begin nothing. Ring, cluster and role narrow it; each may be null.
///
/// @param cluster or a stand-alone machine
/// @param role of any machine of the unit
/// @param since real time
/// @param until on the fleet's clock; null: until somebody lifts it
/// @param machine the only machine that it covers; its cluster peers go on. Null for all
/// @param message the reason as a code; null if a user has written it
/// @param letRingsContinue whether later rings may open without its machines, unless those are pilots
/// @param exceptMachine a machine that it leaves out; its cluster peers stay covered. Null for none
/// @param application it covers only the machines of this one; their cluster peers go on. Null for all
public record FleetHold(
        String hold,
        String ring,
        String cluster,
        String role,
        String reason,
        Instant since,
        Instant until,
        String machine,
        @JsonInclude(JsonInclude.Include.NON_NULL) Message message,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean letRingsContinue,
        @JsonInclude(JsonInclude.Include.NON_NULL) String exceptMachine,
        @JsonInclude(JsonInclude.Include.NON_NULL) String application) {
    public FleetHold(
            String hold,
            String ring,
            String cluster,
            String role,
            String reason,
            Instant since,
            Instant until,
            String machine) {
        this(hold, ring, cluster, role, reason, since, until, machine, null, false, null, null);
    }

    public FleetHold(
            String hold, String ring, String cluster, String role, String reason, Instant since, Instant until) {
        this(hold, ring, cluster, role, reason, since, until, null);
    }

    /// The name of the hold on a unit that has not reported its state since the database was restored.
    public static final String RESTORE = "the restore";

    /// @param member null for a neighbour of the cluster that is not registered
    boolean covers(Unit unit, Member member, Policy policy) {
        return (member == null ? coversWholeUnits() : includes(member)) && fits(unit, policy);
    }

    private boolean coversWholeUnits() {
        return machine == null && application == null;
    }

    /// Whether the machine passes the conditions that concern single machines, and not their units.
    public boolean includes(Member member) {
        return (machine == null || machine.equalsIgnoreCase(member.name()))
                && !member.name().equalsIgnoreCase(exceptMachine)
                && (application == null || Names.same(application, member.application()));
    }

    /// Whether it covers any machine of the unit.
    public boolean covers(Unit unit, Policy policy) {
        // A cluster may consist only of neighbours, which are not its members.
        boolean coversAll =
                coversWholeUnits() && (exceptMachine == null || unit.members().isEmpty());
        return (coversAll || unit.members().stream().anyMatch(this::includes)) && fits(unit, policy);
    }

    private boolean fits(Unit unit, Policy policy) {
        return (ring == null || Names.same(ring, policy.ringName(unit.ring())))
                && (cluster == null || cluster.equalsIgnoreCase(unit.name()))
                && (role == null
                        || unit.members().stream().anyMatch(member -> MachineRole.isAmong(role, member.roles())));
    }

    /// The pause of the whole fleet. It has no name, so that no hold can be mistaken for it.
    public static FleetHold of(FleetPause pause) {
        Message paused = HoldText.FLEET_PAUSED.of(pause.by());
        return automatic(
                "",
                null,
                pause.reason() == null ? paused : CommonText.EXPLAINED.of(paused, HoldText.remark(pause.reason())),
                pause.since());
    }

    /// How a freeze is shown among holds. Its times are on the fleet's clock.
    public static FleetHold of(FreezeCalendar.Period period) {
        return new FleetHold(
                        period.freeze().name(),
                        period.freeze().ring(),
                        null,
                        null,
                        "",
                        Minutes.instant(period.start()),
                        Minutes.instant(period.end()))
                .because(period.why());
    }

    /// A hold that Hotfleet places itself.
    ///
    /// @param cluster null for the whole fleet
    public static FleetHold automatic(String name, String cluster, Message why, Instant since) {
        return new FleetHold(name, null, cluster, null, why.toString(), since, null, null, why, false, null, null);
    }

    public FleetHold because(Message why) {
        return new FleetHold(
                hold,
                ring,
                cluster,
                role,
                why.toString(),
                since,
                until,
                machine,
                why,
                letRingsContinue,
                exceptMachine,
                application);
    }

    public Message why() {
        return message == null ? Message.verbatim(reason) : Message.beside(reason, message);
    }

    /// Why a unit that it covers has to wait.
    Message obstacle() {
        if (pausesFleet()) {
            return why();
        }
        if (hold.equals(RESTORE)) {
            return HoldText.HELD_BY_RESTORE.of(why());
        }
        // Without --reason, the command sends the name as it was typed.
        return (hold.equals(reason.replace(' ', '-')) ? HoldText.HELD_WITHOUT_REASON : HoldText.HELD_BY)
                .of(hold, why());
    }

    public FleetHold ending(Instant end) {
        return new FleetHold(
                hold,
                ring,
                cluster,
                role,
                reason,
                since,
                end,
                machine,
                message,
                letRingsContinue,
                exceptMachine,
                application);
    }

    public FleetHold lettingRingsContinue(boolean lets) {
        return new FleetHold(
                hold, ring, cluster, role, reason, since, until, machine, message, lets, exceptMachine, application);
    }

    /// The one machine or cluster that it names; null if there is none.
    public String subject() {
        return machine == null ? cluster : machine;
    }

    /// The same hold for another [#subject].
    public FleetHold about(String name) {
        return new FleetHold(
                hold,
                ring,
                machine == null ? name : cluster,
                role,
                reason,
                since,
                until,
                machine == null ? null : name,
                message,
                letRingsContinue,
                exceptMachine,
                application);
    }

    public FleetHold except(String name) {
        return new FleetHold(
                hold, ring, cluster, role, reason, since, until, machine, message, letRingsContinue, name, application);
    }

    public FleetHold ofApplication(String name) {
        return new FleetHold(
                hold,
                ring,
                cluster,
                role,
                reason,
                since,
                until,
                machine,
                message,
                letRingsContinue,
                exceptMachine,
                name);
    }

    /// Whether it is a pause that Hotfleet itself has placed for this reason.
    public boolean pausesFleet(HoldText why) {
        return pausesFleet() && message != null && message.arguments().contains(why.of());
    }

    public boolean pausesFleet() {
        return hold.isEmpty();
    }
}
