package io.hotfleet.planner.registry;

import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.planner.registry.ComparedValue.Role;
import io.hotfleet.planner.topology.Roster;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Decides for each value whether the files or the live fleet win, by what the files stated when they were last
/// applied.
///
/// | The files now     | Their last apply      | Result                                           |
/// |-------------------|-----------------------|--------------------------------------------------|
/// | state a value     | the same value        | the live value stays; if it differs, that is listed |
/// | state a value     | another value, or none | the files win; overwriting an edit is a risk     |
/// | omit it           | a line of a fleet file | the default returns; overwriting an edit is a risk |
/// | omit it           | anything else         | the live value stays                             |
///
/// A declaration of tables alone never resets a value. [EditChoices] reverse the result of a listed conflict.
final class ThreeWayMerge {

    /// @param stays whether the live value wins
    /// @param isEdit whether the live value was set elsewhere, and not by earlier files
    record Conflict(ComparedValue value, boolean stays, boolean isEdit) {}

    private final FleetDeclaration declared;
    private final boolean knowsEarlierFiles;
    private final Map<String, Integer> earlier;
    private final Set<String> earlierLines;

    private final Set<ValueKey> kept = new HashSet<>();
    private final Set<ValueKey> reset = new HashSet<>();
    private final List<Conflict> conflicts = new ArrayList<>();
    private final Map<String, Integer> stated = new HashMap<>();
    private final Set<String> statedLines = new HashSet<>();
    /// Thousands of machines share a few windows.
    private final Map<Object, Integer> checksums = new HashMap<>();

    /// @param policyLines see [ComparedPolicy#previousLines]
    ThreeWayMerge(FleetDeclaration declared, AppliedValues applied, Map<ValueKey, Object> policyLines) {
        this.declared = declared;
        this.knowsEarlierFiles = !applied.checksums().isEmpty();
        this.earlier = new HashMap<>(applied.checksums());
        this.earlierLines = new HashSet<>(applied.lines());
        policyLines.forEach((key, value) -> {
            earlier.putIfAbsent(key.stored(), checksum(value));
            earlierLines.add(key.stored());
        });
    }

    void decide(ComparedValue value) {
        if (value.stated() == null) {
            decideOmitted(value);
            return;
        }
        String key = value.key().stored();
        Integer checksum = checksum(value.stated());
        boolean isUnchanged = checksum.equals(earlier.get(key));
        stated.put(key, checksum);
        if (declared.isPartial() ? isUnchanged && earlierLines.contains(key) : isLine(value.key())) {
            statedLines.add(key);
        }
        if (!value.agrees()) {
            decideStated(value, isUnchanged);
        }
    }

    private void decideStated(ComparedValue value, boolean isUnchanged) {
        ValueKey key = value.key();
        if (value.role() == Role.DERIVED && isUnchanged) {
            kept.add(key);
        } else if (key.field().equals(ValueKey.PRESENCE)) {
            // The caller has taken the machines that stay retired out of the declaration.
            boolean staysRetired = declared.retired().contains(key.owner());
            if (staysRetired || isUnchanged) {
                note(value, staysRetired, true);
            }
        } else if (value.role() == Role.EDITABLE && isUnchanged) {
            note(value, !declared.choices().overwrites(key), true);
        } else if (value.role() == Role.EDITABLE && wasEdited(value)) {
            note(value, declared.choices().keeps(key), true);
        }
    }

    private void decideOmitted(ComparedValue value) {
        ValueKey key = value.key();
        if (declared.isPartial()) {
            return;
        }
        boolean isPolicy = key.field().equals(ValueKey.POLICY) && !key.equals(ValueKey.ASSUMPTIONS);
        if (earlierLines.contains(key.stored())) {
            boolean isEdit = value.isSet() && value.role() == Role.EDITABLE && wasEdited(value);
            if (isEdit) {
                note(value, declared.choices().keeps(key), true);
            }
            if (!kept.contains(key)) {
                reset.add(key);
            }
            earlier.remove(key.stored());
            earlierLines.remove(key.stored());
        } else if (value.isSet() && value.role() != Role.UNLISTED && !isPolicy) {
            boolean isOverwritten = declared.choices().overwrites(key);
            note(value, !isOverwritten, value.role() == Role.EDITABLE && wasEdited(value));
            if (isOverwritten) {
                reset.add(key);
                earlier.remove(key.stored());
            }
        }
    }

    private boolean wasEdited(ComparedValue value) {
        // A table only ever adds members to a group.
        if (declared.isPartial() && value.key().field().equals(ValueKey.MEMBERS) && value.live() != null) {
            return false;
        }
        Integer applied = earlier.get(value.key().stored());
        if (applied == null) {
            return value.isSet() && (knowsEarlierFiles || value.key().field().equals(ValueKey.POLICY));
        }
        return value.live() == null || !applied.equals(checksum(value.live()));
    }

    private void note(ComparedValue value, boolean stays, boolean isEdit) {
        conflicts.add(new Conflict(value, stays, isEdit));
        if (stays) {
            kept.add(value.key());
        }
    }

    private boolean isLine(ValueKey key) {
        // The previous declaration's policy is stored whole.
        return key.field().equals(ValueKey.POLICY) ? key.equals(ValueKey.ASSUMPTIONS) : declared.isLine(key);
    }

    private Integer checksum(Object value) {
        return value instanceof MaintenanceWindow
                ? checksums.computeIfAbsent(value, AppliedValues::checksum)
                : AppliedValues.checksum(value);
    }

    boolean keeps(ValueKey key) {
        return kept.contains(key);
    }

    boolean keeps(String field, String owner) {
        return !kept.isEmpty() && keeps(new ValueKey(field, owner));
    }

    boolean resets(String field, String owner) {
        return !reset.isEmpty() && reset.contains(new ValueKey(field, owner));
    }

    /// The value that wins; null for the default.
    <T> @Nullable T winner(String field, String owner, @Nullable T ofFiles, @Nullable T live) {
        if (resets(field, owner)) {
            return null;
        }
        return ofFiles == null || keeps(field, owner) ? live : ofFiles;
    }

    List<Conflict> conflicts() {
        return conflicts;
    }

    /// What to store once the declaration is applied. Files that describe the whole fleet end the record of the members
    /// that they no longer list and that have left it, so that a later file can add those again.
    AppliedValues applied(Roster afterwards) {
        Map<String, Integer> all = new HashMap<>(earlier);
        if (!declared.isPartial() || declared.machines().size() == afterwards.machines.size()) {
            all.keySet().removeIf(key -> !stated.containsKey(key) && !exists(ValueKey.parse(key), afterwards));
        }
        all.putAll(stated);
        Set<String> lines = new HashSet<>(earlierLines);
        lines.removeIf(key -> stated.containsKey(key) || !all.containsKey(key));
        lines.addAll(statedLines);
        lines.removeIf(key -> key.startsWith(ValueKey.POLICY + " ") && !key.equals(ValueKey.ASSUMPTIONS.stored()));
        return new AppliedValues(all, lines);
    }

    private boolean exists(ValueKey key, Roster roster) {
        String owner = key.owner();
        return key.field().equals(ValueKey.POLICY)
                || key.field().equals(Placement.Kind.FAILS_TOGETHER.field())
                || roster.machines.containsKey(owner)
                || roster.clusters.containsKey(owner)
                || roster.groups.containsKey(owner)
                || declared.retired().contains(owner);
    }
}
