package io.hotfleet.domain.message;

import org.jspecify.annotations.NullMarked;

/// What an agent says about its work, its errors and its daily checks.
@NullMarked
public enum ConditionText implements MessageCode {
    CONDITION_IDLE("Idle", "Kein Auftrag"),
    CONDITION_STEP("Step {0}, since {1}", "Schritt {0}, seit {1}"),
    CONDITION_OVERDUE("Step {0}, since {1}, is overdue", "Schritt {0}, seit {1}, ist überfällig"),
    CONDITION_FAILING("Every run has failed since {0}", "Seit {0} schlägt jede Ausführung fehl"),
    CONDITION_ERROR("Last error ({0}): {1}", "Letzter Fehler ({0}): {1}"),
    CONDITION_DRAINED("Drained since {0}", "Ohne Rollen seit {0}"),
    CONDITION_ROLES("Roles that are not back online: {0}", "Rollen, die nicht wieder online sind: {0}"),
    CONDITION_CHECK("Check failed: {0}", "Prüfung fehlgeschlagen: {0}");

    @SuppressWarnings("ImmutableEnumChecker") // A record of strings.
    private final Wording wording;

    ConditionText(String english, String german) {
        wording = new Wording(english, german);
    }

    @Override
    public Wording wording() {
        return wording;
    }
}
