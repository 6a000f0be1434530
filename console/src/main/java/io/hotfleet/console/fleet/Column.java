package io.hotfleet.console.fleet;

import io.hotfleet.api.MachineRow;
import io.hotfleet.api.MachineWindow;
import io.hotfleet.domain.fleet.Window;
import java.util.Objects;
import java.util.Optional;

/// The optional columns of the machine list.
enum Column {
    STATUS,
    TRACK,
    KB,
    SECURITY,
    LAST_SEEN,
    CLUSTER,
    PRODUCT,
    EDITION,
    BUILD,
    VBS,
    CORES,
    ROLES,
    WINDOW;

    /// For templates, which cannot call `name()` in a native executable.
    public String key() {
        return name();
    }

    /// The download has these in any case.
    boolean isAlwaysExported() {
        return compareTo(CLUSTER) < 0;
    }

    /// Empty if the value is unknown.
    public String of(MachineRow machine) {
        Object value =
                switch (this) {
                    case STATUS -> machine.label();
                    case TRACK -> machine.track();
                    case KB -> machine.kb();
                    case SECURITY -> machine.security().state();
                    case LAST_SEEN -> machine.lastSeen();
                    case WINDOW ->
                        Optional.ofNullable(machine.window())
                                .map(MachineWindow::schedule)
                                .map(Window::words)
                                .orElse(null);
                    case CLUSTER -> machine.cluster();
                    case PRODUCT -> machine.product();
                    case EDITION -> machine.edition();
                    case BUILD -> machine.build();
                    case VBS -> machine.vbs();
                    case CORES -> machine.cores();
                    case ROLES -> String.join(" ", machine.roles());
                };
        return Objects.toString(value, "");
    }
}
