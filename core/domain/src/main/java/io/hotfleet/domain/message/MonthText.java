package io.hotfleet.domain.message;

/// What concerns a month as a whole: whether its release can reach every ring, and decisions about all its products.
public enum MonthText implements MessageCode {
    RELEASES_ARE_LOST(
            "The windows and soaks cannot carry every release through {0|ring|rings} {1} before the next Patch Tuesday replaces it",
            "Mit diesen Wartungsfenstern und Wartezeiten durchläuft nicht jedes Update {0|den Ring|die Ringe} {1}, bevor der nächste Patch Tuesday es ersetzt"),
    FIRST_LOST_IN("{0} (first at risk: {1})", "{0} (erstmals gefährdet: {1})"),
    WORKING_LAYOUT("This layout works: {0}", "Diese Aufteilung funktioniert: {0}"),
    NO_LAYOUT(
            "No change of windows or soaks was found that works and keeps the same servers apart. Use earlier pilots, fewer rings, smaller groups or a shorter order",
            "Es wurde keine Änderung der Wartungsfenster oder Wartezeiten gefunden, die genügt und dieselben Server getrennt hält. Verwenden Sie frühere Piloten, weniger Ringe, kleinere Gruppen oder eine kürzere Reihenfolge"),
    SET_IN_POLICY("set \"{0}\"", "setzen Sie „{0}“"),
    SET_IN_RING("in ring {0}, set \"{1}\"", "setzen Sie in Ring {0} „{1}“"),
    REMOVE_BATCHES(
            "in ring {0}, remove \"batch\" and \"batchSoak\"", "entfernen Sie in Ring {0} „batch“ und „batchSoak“"),
    MOVE_WINDOW(
            "in ring {0}, change the window \"{1}\" to \"{2}\" ({3})",
            "ändern Sie in Ring {0} das Wartungsfenster „{1}“ in „{2}“ ({3})"),
    MONTH_LACKS_RELEASE(
            "the catalogue has no release for this month", "der Katalog enthält kein Update für diesen Monat"),
    MONTH_OMITS_OUT_OF_BAND(
            "an out-of-band release needs its own decision",
            "ein außerplanmäßiges Update braucht eine eigene Entscheidung"),
    MONTH_NOT_BEGUN("the rollout has not begun", "der Rollout hat noch nicht begonnen"),
    MONTH_ENDED("the rollout has ended, or is being undone", "der Rollout ist beendet oder wird rückgängig gemacht"),
    MONTH_IS_APPROVED("already approved", "bereits genehmigt"),
    MONTH_IS_HALTED("already paused or stopped", "bereits angehalten oder gestoppt"),
    MONTH_NOTHING_TO_RESUME("there is nothing to resume", "es gibt nichts fortzusetzen"),
    MONTH_ACCEPTS_FAILURE("the installation failed on {0}", "die Installation auf {0} ist fehlgeschlagen"),
    MONTH_EXCUSES("the ring no longer waits for {0}", "der Ring wartet nicht mehr auf {0}"),
    PRODUCT_NOT_IMPORTED(
            "the update of {0} for {1} is not imported; run hotfleet import --online",
            "das Update von {0} für {1} ist nicht importiert; führen Sie hotfleet import --online aus");

    @SuppressWarnings("ImmutableEnumChecker") // A record of strings.
    private final Wording wording;

    MonthText(String english, String german) {
        wording = new Wording(english, german);
    }

    @Override
    public Wording wording() {
        return wording;
    }
}
