package io.hotfleet.domain.apply;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.domain.fleet.FleetProblem.Text;
import io.hotfleet.domain.message.ChangeText;
import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.Message;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// One difference that a change makes to a live fleet, with the machines, clusters or groups that have it.
///
/// @param field absent if the subject is added or removed as a whole
/// @param from the old value, and `to` the new one; absent if there is none. Those of a whole group are its members
/// @param names the first [#NAMES_MAX] of `count` machines, clusters, groups, or named entries of a setting
/// @param fromWords the old value for a person, where `from` alone does not explain it; the same for `toWords`
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Change(
        Subject subject,
        Action action,
        @Nullable String field,
        @Nullable String from,
        @Nullable String to,
        int count,
        List<String> names,
        @Nullable Text fromWords,
        @Nullable Text toWords) {

    public static final int NAMES_MAX = 20;

    public Change(
            Subject subject,
            Action action,
            @Nullable String field,
            @Nullable String from,
            @Nullable String to,
            int count,
            List<String> names) {
        this(subject, action, field, from, to, count, names, null, null);
    }

    /// The same difference for other subjects.
    public Change of(int otherCount, List<String> otherNames) {
        return new Change(subject, action, field, from, to, otherCount, otherNames, fromWords, toWords);
    }

    /// The field in words, with the entries of a setting that it concerns. Only for the change of a field.
    public Message setting() {
        Message label = ChangeWords.label(Objects.requireNonNull(field));
        return subject == Subject.POLICY && !names.isEmpty()
                ? CommonText.BRACKETED.of(label, ChangeWords.names(names))
                : label;
    }

    /// Of a group that is added or removed; null for any other change, or if they are not listed.
    public @Nullable Message members() {
        String listed = to == null ? from : to;
        return subject == Subject.GROUP && field == null && listed != null
                ? ChangeWords.stored("machines", listed)
                : null;
    }

    /// False if a machine or cluster is added or removed, or if its subjects have too many different values.
    public boolean hasValues() {
        return from != null || to != null;
    }

    public Message oldValue() {
        return fromWords == null ? ChangeWords.stored(String.valueOf(field), from) : fromWords.words();
    }

    public Message newValue() {
        return toWords == null ? ChangeWords.stored(String.valueOf(field), to) : toWords.words();
    }

    /// Such as `Ring: prod instead of test`. Only for the change of a field.
    public Message sentence() {
        return hasValues() ? ChangeText.SETTING_BECOMES.of(setting(), oldValue(), newValue()) : setting();
    }

    /// Such as `MACHINE_ADD`.
    public String code() {
        return subject + "_" + action;
    }

    public boolean addsMachines() {
        return subject == Subject.MACHINE && action == Action.ADD && field == null;
    }

    public boolean upgradesMachines() {
        return subject == Subject.MACHINE && action == Action.CHANGE && "product".equals(field);
    }

    public enum Subject {
        FLEET,
        POLICY,
        CLUSTER,
        MACHINE,
        GROUP
    }

    public enum Action {
        ADD,
        CHANGE,
        REMOVE,
        /// The live value stays, because it was reported after the files were last applied, or because it is a
        /// live-only setting that they omit.
        KEEP,
        /// It is not in the files, and stays because pruning is off.
        EXTRA;

        public boolean writes() {
            return this != KEEP && this != EXTRA;
        }
    }
}
