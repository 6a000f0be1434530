package io.hotfleet.domain.apply;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One difference between the files and the live fleet, with the machines or clusters that have it.
///
/// @param field absent if the subject is added or removed as a whole
/// @param from the live value, and `to` that of the files; absent if there is none
/// @param names the first [#NAMES_MAX] of `count` machines or clusters; empty for the fleet and its policy
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Change(
        Subject subject,
        Action action,
        @Nullable String field,
        @Nullable String from,
        @Nullable String to,
        int count,
        List<String> names) {

    public static final int NAMES_MAX = 20;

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
