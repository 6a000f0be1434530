package io.hotfleet.domain.message;

import org.jspecify.annotations.NullMarked;

/// A server's state, and its first cause.
@NullMarked
public enum StatusText implements MessageCode {
    STATE_PROTECTED("protected", "geschützt"),
    STATE_PLANNED("planned", "geplant"),
    STATE_INSTALLING("installing", "in Installation"),
    STATE_WAITING("waiting", "wartend"),
    STATE_FAILED("failed", "fehlgeschlagen"),
    STATE_NO_UPDATE("no update", "kein Update"),
    STATE_UNKNOWN("unknown", "unbekannt"),
    STATE_WITH_HARM("{0}, with trouble", "{0}, mit Störung"),

    AWAITS_RESUME("waits for you to resume {0}", "wartet darauf, dass Sie {0} fortsetzen"),
    AWAITS_FLEET_RESUME("waits for you to resume the fleet", "wartet darauf, dass Sie die Flotte fortsetzen"),
    AWAITS_APPROVAL("waits for you to approve {0}", "wartet darauf, dass Sie {0} genehmigen"),
    AWAITS_DECISION("waits for your decision on {0}", "wartet auf Ihre Entscheidung zu {0}"),
    AWAITS_RESUME_DESPITE(
            "waits for you to resume {0}, which may have the fault of {1}",
            "wartet darauf, dass Sie {0} fortsetzen; das Update kann den Fehler von {1} haben"),
    AWAITS_TRIALS(
            "waits until the servers that {0} has harmed have tried the later update",
            "wartet, bis die Server, denen {0} geschadet hat, das spätere Update erprobt haben"),
    AWAITS_CHOICE_AFTER_UNDO(
            "waits for you to choose the cumulative update {0}, or for a corrected hotpatch, because {1} was undone",
            "wartet darauf, dass Sie das kumulative Update {0} wählen oder ein korrigierter Hotpatch erscheint, weil {1} zurückgenommen wurde"),
    AWAITS_UPDATE_AFTER_UNDO(
            "waits for a later update, because {0} was undone",
            "wartet auf ein späteres Update, weil {0} zurückgenommen wurde"),
    AWAITS_HOLD("waits for the hold “{0}”", "wartet auf das Ende der Sperre „{0}“"),
    AWAITS_HOLD_UNTIL("waits for the hold “{0}” until {1}", "wartet wegen der Sperre „{0}“ bis {1}"),
    AWAITS_AGENT(
            "waits for its agent, which has never reported", "wartet auf seinen Agenten, der sich nie gemeldet hat"),
    AWAITS_RESULT(
            "has not reported the result of the work that it began",
            "hat das Ergebnis der begonnenen Arbeit nicht gemeldet"),
    LACKS_LATER_FIX(
            "has the month's update, but not a later fix: {0}",
            "hat das Update des Monats, aber nicht eine spätere Korrektur: {0}"),
    AWAITS_SERVER("waits for {0}: {1}", "wartet auf {0}: {1}"),
    AWAITS_PILOT("waits for the pilot {0}: {1}", "wartet auf den Piloten {0}: {1}"),
    COMES_AFTER("comes after {0}, which {1}", "folgt auf {0}; dieser {1}"),
    UNDONE_UPDATE_INSTALLED("still has {0}, which was undone", "hat noch das Update {0}, das zurückgenommen wurde");

    @SuppressWarnings("ImmutableEnumChecker") // A record of strings.
    private final Wording wording;

    StatusText(String english, String german) {
        wording = new Wording(english, german);
    }

    @Override
    public Wording wording() {
        return wording;
    }
}
