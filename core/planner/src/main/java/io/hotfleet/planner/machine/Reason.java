package io.hotfleet.planner.machine;

import com.fasterxml.jackson.annotation.JsonValue;
import io.hotfleet.planner.entitlement.Gate;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/// Why a machine is told to install just this.
@Schema(type = SchemaType.STRING)
public sealed interface Reason {
    /// What is due for it anyway; `CATCH_UP` is a baseline that it missed; `STRATEGY` and `NO_HOTPATCH` tell why it is
    /// a cumulative update.
    enum Due implements Reason {
        BASELINE,
        CATCH_UP,
        HOTPATCH,
        OUT_OF_BAND,
        FIX,
        STRATEGY,
        NO_HOTPATCH,
        /// The reason of every UNINSTALL command, and of no other.
        UNDO,
        /// Of a FIX command: an operator has requested the restart.
        REQUESTED,
        /// Of an INSTALL command whose `kb` is an other update, and no release of Windows.
        OTHER_UPDATES,
        /// An operator has chosen the cumulative update.
        INSTEAD_OF_HOTPATCH,
        /// The reason of every RECONNECT command, and of no other.
        RECONNECT;

        /// Looked up for every command that is read.
        private static final Map<String, Reason> BY_CODE =
                Arrays.stream(values()).collect(Collectors.toUnmodifiableMap(Due::name, due -> due));
    }

    /// The first gate that keeps it from hotpatching.
    record Barred(Gate gate) implements Reason {}

    /// As it is stored and told.
    @JsonValue
    default String code() {
        return switch (this) {
            case Due due -> due.name();
            case Barred(Gate gate) -> gate.name();
        };
    }

    static Reason of(String code) {
        Reason due = Due.BY_CODE.get(code);
        return due == null ? new Barred(new Gate(code)) : due;
    }
}
