package io.hotfleet.console.fleet;

import io.hotfleet.console.fleet.Licensing.Machine;
import java.util.Objects;

/// What the list of machines can show after name, status and gates.
enum Column {
    CLUSTER,
    PRODUCT,
    EDITION,
    BUILD,
    VBS,
    CORES,
    ROLES;

    /// Empty where nobody knows.
    public String of(Machine machine) {
        Licensing.Facts facts = machine.facts();
        Object value =
                switch (this) {
                    case CLUSTER -> machine.cluster();
                    case PRODUCT -> facts.product();
                    case EDITION -> facts.edition();
                    case BUILD -> facts.build();
                    case VBS -> facts.vbs();
                    case CORES -> facts.cores();
                    case ROLES -> facts.roles() == null ? null : String.join(" ", facts.roles());
                };
        return Objects.toString(value, "");
    }
}
