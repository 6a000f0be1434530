package io.hotfleet.patch.rollout;

import io.hotfleet.patch.planner.store.MessageColumn;
import io.hotfleet.planner.ring.Clearance;
import io.hotfleet.planner.ring.HarmedMachine;
import io.hotfleet.planner.ring.ShortSoak;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The column `rollout.clearance`: three texts for each entry, which are its kind, its subject and its value.
@NullMarked
final class ClearanceColumn {
    private static final int WIDTH = 3;

    private ClearanceColumn() {}

    static String[] write(Clearance clearance) {
        List<String> texts = new ArrayList<>(List.of("RING", "" + clearance.pilotRing(), "" + clearance.review()));
        clearance.soaked().forEach((trait, since) -> Collections.addAll(texts, "SOAKED", trait, since.toString()));
        clearance.awaited().forEach((trait, what) -> Collections.addAll(texts, "AWAITED", trait, what.name()));
        clearance.ahead().forEach(machine -> Collections.addAll(texts, "AHEAD", machine.toString(), ""));
        clearance.dismissed().forEach(machine -> Collections.addAll(texts, "DISMISSED", machine.toString(), ""));
        clearance
                .heldTrials()
                .forEach((role, trial) ->
                        Collections.addAll(texts, "HELD_TRIAL", role, trial.ring() + " " + trial.machine()));
        clearance.triedRoles().forEach((role, since) -> Collections.addAll(texts, "TRIED", role, since.toString()));
        ShortSoak shortSoak = clearance.shortSoak();
        if (shortSoak != null) {
            shortSoak.tried().forEach(trait -> Collections.addAll(texts, "BRIEFLY_TRIED", trait, ""));
            Collections.addAll(texts, "SHORT_SOAK", shortSoak.month().toString(), "" + shortSoak.digest());
        }
        if (clearance.keepsOneRing()) {
            Collections.addAll(texts, "ONE_RING", "", "");
        }
        clearance.harmed().forEach((machine, harmed) -> {
            harmed.partners()
                    .forEach(partner -> Collections.addAll(texts, "PARTNER", machine.toString(), partner.toString()));
            Collections.addAll(texts, "HARMED_NAME", machine.toString(), harmed.name());
            Collections.addAll(texts, "HARMED", machine.toString(), MessageColumn.write(harmed.what()));
        });
        if (clearance.unproven()) {
            Collections.addAll(texts, "UNPROVEN", "", "");
        }
        Clearance.Suspicion suspicion = clearance.suspicion();
        if (suspicion != null) {
            suspicion.ids().forEach(id -> Collections.addAll(texts, "CAUSE", id, ""));
            Collections.addAll(texts, "SUSPICION", "" + suspicion.affectedFrom(), MessageColumn.write(suspicion.why()));
        }
        return clearance.equals(Clearance.NONE) ? new String[0] : texts.toArray(String[]::new);
    }

    /// The column `rollout.ring_wait`.
    static String[] write(Clearance.@Nullable RingWait wait) {
        return wait == null
                ? new String[0]
                : new String[] {"" + wait.ring(), "" + wait.all(), MessageColumn.write(wait.why())};
    }

    private static Clearance.@Nullable RingWait readWait(String[] texts) {
        return texts.length == 0
                ? null
                : new Clearance.RingWait(
                        Integer.parseInt(texts[0]),
                        Boolean.parseBoolean(texts[1]),
                        Objects.requireNonNull(MessageColumn.read(texts[2])));
    }

    static Clearance read(String[] texts, String[] ringWait) {
        if (texts.length == 0) {
            return Clearance.NONE;
        }
        Map<String, Long> soaked = new HashMap<>();
        Map<String, Clearance.Awaited> awaited = new HashMap<>();
        Set<Integer> ahead = new HashSet<>();
        Set<Integer> dismissed = new HashSet<>();
        Set<String> causes = new HashSet<>();
        Clearance.Suspicion suspicion = null;
        boolean unproven = false;
        boolean keepsOneRing = false;
        Set<String> brieflyTried = new HashSet<>();
        ShortSoak shortSoak = null;
        Map<String, Clearance.HeldTrial> heldTrials = new HashMap<>();
        Map<String, Long> triedRoles = new HashMap<>();
        Map<String, Set<Integer>> partners = new HashMap<>();
        Map<String, String> names = new HashMap<>();
        Map<Integer, HarmedMachine> harmed = new HashMap<>();
        for (int i = WIDTH; i < texts.length; i += WIDTH) {
            String subject = texts[i + 1];
            String value = texts[i + 2];
            switch (texts[i]) {
                case "SOAKED" -> soaked.put(subject, Long.valueOf(value));
                case "AWAITED" -> awaited.put(subject, Clearance.Awaited.valueOf(value));
                case "AHEAD" -> ahead.add(Integer.valueOf(subject));
                case "DISMISSED" -> dismissed.add(Integer.valueOf(subject));
                case "UNPROVEN" -> unproven = true;
                case "ONE_RING" -> keepsOneRing = true;
                case "BRIEFLY_TRIED" -> brieflyTried.add(subject);
                case "SHORT_SOAK" ->
                    shortSoak = new ShortSoak(YearMonth.parse(subject), Integer.parseInt(value), brieflyTried);
                case "HELD_TRIAL" -> {
                    String[] parts = value.split(" ", 2);
                    heldTrials.put(subject, new Clearance.HeldTrial(Integer.parseInt(parts[0]), parts[1]));
                }
                case "TRIED" -> triedRoles.put(subject, Long.valueOf(value));
                case "PARTNER" ->
                    partners.computeIfAbsent(subject, _ -> new HashSet<>()).add(Integer.valueOf(value));
                case "HARMED_NAME" -> names.put(subject, value);
                case "HARMED" ->
                    harmed.put(
                            Integer.valueOf(subject),
                            new HarmedMachine(
                                    Objects.requireNonNull(names.get(subject)),
                                    Objects.requireNonNull(MessageColumn.read(value)),
                                    partners.getOrDefault(subject, Set.of())));
                case "CAUSE" -> causes.add(subject);
                case "SUSPICION" ->
                    suspicion = new Clearance.Suspicion(
                            Objects.requireNonNull(MessageColumn.read(value)), causes, Long.parseLong(subject));
                default -> throw new IllegalStateException("Unknown entry in rollout.clearance: " + texts[i]);
            }
        }
        return new Clearance(
                Integer.parseInt(texts[1]),
                soaked,
                awaited,
                ahead,
                dismissed,
                suspicion,
                Long.parseLong(texts[2]),
                readWait(ringWait),
                unproven,
                heldTrials,
                triedRoles,
                shortSoak,
                keepsOneRing,
                harmed);
    }
}
