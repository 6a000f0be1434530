package io.hotfleet.planner.action;

import io.hotfleet.domain.fleet.FleetProblem.Text;
import io.hotfleet.domain.message.EmergencyText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.MonthText;
import io.hotfleet.planner.ring.Expedite;
import io.hotfleet.planner.ring.ExpediteGrant;
import io.hotfleet.planner.rollout.ActionRefused;
import io.hotfleet.planner.rollout.Remark;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.state.LiveContext;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// Expedites all rollouts of a [MissingFix]. Each stores the CVE or month, by which the expedite is replaced or
/// cancelled. It covers nothing that is imported later, and it neither approves nor resumes.
@NullMarked
public record FixSteering(LiveContext in, String fix, Remark remark) {

    /// @param machines how many lack the fix
    /// @param notes what still keeps the fix from machines; gaps in the catalogue come first, and then a freeze.
    ///     After a cancellation, what stays expedited
    public record FixDecision(String fix, int machines, List<String> rollouts, List<Text> notes) {}

    /// @throws ActionRefused if machines lack the fix, but no rollout can bring it
    public FixDecision expedite(Urgency urgency) {
        MissingFix missing = MissingFix.of(in, fix);
        Map<String, Rollout> all = rollouts();
        // No unit has the number 0, so this reads only what applies to the whole fleet.
        Set<String> approved =
                in.state().restraints().restraints(List.of(0)).get().approved();
        List<Message> notes = new ArrayList<>(missing.notes());
        List<String> expedited = new ArrayList<>();
        for (String id : missing.rollouts()) {
            Rollout rollout = all.containsKey(id)
                    ? new Steering(in, all.get(id), remark)
                            .withDoubtful(urgency, member -> missing.machines().containsKey(member.name()))
                    : null;
            if (rollout == null || rollout.state().ended() || rollout.state().undoes()) {
                notes.add(EmergencyText.FIX_NOT_EXPEDITED.of(
                        id, (rollout == null ? MonthText.MONTH_NOT_BEGUN : MonthText.MONTH_ENDED).of()));
                continue;
            }
            ExpediteGrant grant = urgency.grant(in, fix);
            if (missing.isReplacedBy(rollout)) {
                FixPilots pilots = FixPilots.of(in, rollout, missing.machines());
                pilots.note().ifPresent(notes::add);
                grant = grant.with(pilots.scope());
            }
            new Steering(in, rollout, remark).expedite(grant);
            expedited.add(id);
            if (rollout.state().halted()) {
                notes.add(EmergencyText.FIX_HALTED.of(id));
            } else if (in.policy().needsApproval() && !approved.contains(id)) {
                notes.add(EmergencyText.FIX_UNAPPROVED.of(id));
            }
        }
        missing.orderWaits().ifPresent(notes::add);
        if (urgency.restartMinutes() == 0 || expedited.isEmpty()) {
            missing.doubts().ifPresent(notes::add);
        }
        if (!expedited.isEmpty()) {
            urgency.freeze(in).ifPresent(notes::addFirst);
        }
        notes.addAll(0, missing.gaps());
        all.keySet().removeAll(expedited);
        boolean hasEndedAny = !end(all.values()).isEmpty();
        if (!missing.machines().isEmpty() && expedited.isEmpty() && !hasEndedAny) {
            throw new ActionRefused(
                    ActionRefused.Why.ROLLOUT_NOT_FOUND,
                    "No rollout can bring %s to the %,d machines that lack it.%s"
                            .formatted(
                                    fix,
                                    missing.machines().size(),
                                    notes.stream().map(note -> " " + note + ".").collect(Collectors.joining())));
        }
        notes.addAll(remaining(rollouts().values().stream()
                .filter(one -> expedited.contains(one.key().id().value()))
                .toList()));
        return new FixDecision(
                fix,
                missing.machines().size(),
                expedited,
                notes.stream().map(Text::of).toList());
    }

    /// Ends the expedites that were ordered for the fix, and no others.
    public FixDecision cancel() {
        List<String> cancelled = end(rollouts().values());
        int lacking = 0;
        try {
            lacking = MissingFix.of(in, fix).machines().size();
        } catch (ActionRefused unknownFix) {
            // An import may have withdrawn the CVE since it was expedited.
            if (cancelled.isEmpty()) {
                throw unknownFix;
            }
        }
        return new FixDecision(
                fix,
                lacking,
                cancelled,
                remaining(rollouts().values()).stream().map(Text::of).toList());
    }

    /// Returns the ids of those that were expedited for the fix.
    private List<String> end(Collection<Rollout> rollouts) {
        List<String> ended = new ArrayList<>();
        for (Rollout rollout : rollouts) {
            Expedite expedite = rollout.rings().expedites();
            if (expedite != null && expedite.fixes().contains(fix)) {
                new Steering(in, rollout, remark).saveExpedite(expedite.without(fix, in.minute()));
                ended.add(rollout.key().id().value());
            }
        }
        return ended;
    }

    /// Names the expedites that have another subject.
    private List<Message> remaining(Collection<Rollout> rollouts) {
        List<Message> notes = new ArrayList<>();
        for (Rollout rollout : rollouts) {
            Expedite expedite = rollout.rings().expedites();
            String id = rollout.key().id().value();
            if (expedite != null && !rollout.state().ended() && !rollout.state().undoes()) {
                expedite.grants().stream()
                        .filter(grant -> !fix.equals(grant.fix()))
                        .forEach(grant -> notes.add(
                                grant.fix() == null
                                        ? EmergencyText.FIX_ROLLOUT_STAYS.of(id)
                                        : EmergencyText.FIX_OTHER_STAYS.of(id, grant.fix())));
            }
        }
        return notes;
    }

    private Map<String, Rollout> rollouts() {
        Map<String, Rollout> byId = new TreeMap<>();
        in.state().rollouts().all().get().forEach(one -> byId.put(one.key().id().value(), one));
        return byId;
    }
}
