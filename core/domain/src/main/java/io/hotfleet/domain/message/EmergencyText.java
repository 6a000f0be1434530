package io.hotfleet.domain.message;

import org.jspecify.annotations.NullMarked;

/// What concerns an urgent fix: exploited CVEs, unknown releases, and exceptions from a freeze.
@NullMarked
public enum EmergencyText implements MessageCode {
    FREEZE_STOPS_ALL(
            "A freeze applies: {0}. Nothing begins during it, unless you let this pass the freeze",
            "Es gilt eine Sperrzeit: {0}. In dieser Zeit beginnt nichts, sofern Sie keine Ausnahme von der Sperrzeit erteilen"),
    FREEZE_STOPS_RESTARTS(
            "A freeze applies: {0}. Hotpatches pass it. Machines that need a restart wait for its end, unless you also allow restarts",
            "Es gilt eine Sperrzeit: {0}. Hotpatches sind davon ausgenommen. Server, die einen Neustart brauchen, warten auf ihr Ende, sofern Sie nicht auch Neustarts erlauben"),
    RISK_PASSES_FREEZE(
            "This work passes the freezes that are in force or begin within seven days, but none that is added later",
            "Diese Arbeiten sind von den Sperrzeiten ausgenommen, die jetzt gelten oder binnen sieben Tagen beginnen, aber von keiner, die später hinzukommt"),
    RISK_UNJUDGED(
            "With a soak of less than {0} hours, the next ring can open before error events and metrics have been judged. Only failed installations and crashes of Windows stop the rollout in time",
            "Bei einer Wartezeit unter {0} Stunden kann der nächste Ring beginnen, bevor Fehlerereignisse und Messwerte bewertet sind. Nur fehlgeschlagene Installationen und Abstürze von Windows stoppen den Rollout rechtzeitig"),
    FIX_ALL_PROTECTED(
            "{0} {0|machine lacks|machines lack} the fix, and the last is protected at {1}",
            "{0} {0|Server|Servern} fehlt die Korrektur, und der letzte ist am {1} geschützt"),
    FIX_SOME_PROTECTED(
            "{0} {0|machine is|machines are} protected without a restart by {1}",
            "{0} {0|Server ist|Server sind} bis {1} ohne Neustart geschützt"),
    FIX_AFTER_RESTART(
            "{0} {0|machine needs|machines need} a restart for the fix, the last at {2}: {1}",
            "{0} {0|Server braucht|Server brauchen} für die Korrektur einen Neustart, der letzte am {2}: {1}"),
    FIX_NOT_PLANNED(
            "{0} {0|machine stays|machines stay} without the fix until the end of this plan: {1}",
            "{0} {0|Server bleibt|Server bleiben} bis zum Ende dieses Plans ohne die Korrektur: {1}"),
    FIX_NOT_IN_CATALOGUE(
            "{0} {0|machine stays|machines stay} unprotected, because the catalogue lacks the update of {2} for {3}: {1}",
            "{0} {0|Server bleibt|Server bleiben} ungeschützt, weil im Katalog das Update von {2} für {3} fehlt: {1}"),
    FIX_PILOTS(
            "{0} {0|machine has|machines have} the fix, but {0|is|are} expedited to try the update for the others: {1}",
            "{0} {0|Server hat|Server haben} die Korrektur, {0|erprobt|erproben} das Update aber beschleunigt für die anderen: {1}"),
    FIX_ORDER_WAIT(
            "By the order of updates, {0} must wait for machines that already have the fix: {1}",
            "Wegen der Reihenfolge der Updates kommen vor {0} Server an die Reihe, die die Korrektur schon haben: {1}"),
    FIX_ROLLOUT_STAYS(
            "{0} stays expedited for all its machines, until you cancel that rollout's expedite",
            "{0} bleibt für alle Server beschleunigt, bis Sie die Beschleunigung dieses Rollouts beenden"),
    FIX_OTHER_STAYS("{0} stays expedited for {1}", "{0} bleibt für {1} beschleunigt"),
    FIX_ROLLOUTS("This covers {0}", "Dies umfasst {0}"),
    FIX_NOT_EXPEDITED("{0} is not expedited: {1}", "{0} wird nicht beschleunigt: {1}"),
    FIX_HALTED(
            "{0} is paused or stopped, and installs nothing until it is resumed",
            "{0} ist angehalten oder gestoppt und installiert nichts, bis Sie den Rollout fortsetzen"),
    FIX_UNAPPROVED("{0} still needs its approval", "{0} muss noch genehmigt werden"),
    FIX_NOT_ADMITTED(
            "{0} has the fix for {1}, but this fleet does not install it; see policy.outOfBand",
            "{0} enthält die Korrektur für {1}, wird in dieser Flotte aber nicht installiert; siehe policy.outOfBand"),
    TITLE_EXPLOITED(
            "{0} {0|machine lacks|machines lack} the fix for an exploited vulnerability",
            "{0} {0|Computer|Computern} fehlt die Korrektur einer ausgenutzten Sicherheitslücke"),
    CAUSE_EXPLOITED(
            "The updates of {0} fix {1}, which CISA lists as exploited.",
            "Die Updates für {0} beheben {1}; die CISA führt dies als aktiv ausgenutzt."),
    DO_EXPEDITE_FIX(
            "Expedite the fix, or acknowledge that its usual schedule is soon enough.",
            "Beschleunigen Sie die Korrektur, oder bestätigen Sie, dass der übliche Zeitplan genügt."),
    DO_EXPEDITE_AGAIN(
            "The present expedite does not cover {0}. State its options again, because a new one can replace it.",
            "Die bisherige Beschleunigung gilt nicht für {0}. Geben Sie ihre Optionen erneut an, denn eine neue kann sie ersetzen."),
    DO_ALLOW_RESTARTS(
            "It is expedited already. Machines that need a restart wait for their window, and for the end of any freeze. To restart them sooner, expedite it again with --pass-freeze --allow-restarts; options that you omit are revoked.",
            "Die Beschleunigung gilt bereits. Server, die einen Neustart brauchen, warten auf ihr Wartungsfenster und auf das Ende jeder Sperrzeit. Sollen sie früher neu starten, beschleunigen Sie erneut mit --pass-freeze --allow-restarts; weggelassene Optionen werden widerrufen."),
    DO_AWAIT_EXPEDITE(
            "It is expedited already, with restarts. The plan shows what the remaining machines wait for.",
            "Die Beschleunigung gilt bereits, auch für Neustarts. Der Plan zeigt, worauf die übrigen Server warten."),
    DO_CONFIRM_RELEASE(
            "An administrator of all fleets can confirm a prefilled entry. Until the catalogue has the update, no machine gets it.",
            "Ein Administrator aller Flotten kann einen vorbereiteten Eintrag bestätigen. Solange das Update im Katalog fehlt, erhält es kein Computer."),
    KIND_OFFERED_EARLIER("it was already offered on {0}", "es wurde schon am {0} angeboten"),
    KIND_WITHOUT_RELEASES("the catalogue has no release of {0}", "der Katalog enthält kein Release von {0}"),
    KIND_WITHOUT_HOTPATCHES("{0} has no hotpatches", "für {0} gibt es keine Hotpatches"),
    KIND_WITHOUT_BASELINE(
            "the catalogue lacks the baseline of its quarter for {0}; add that first",
            "im Katalog fehlt die Baseline seines Quartals für {0}; fügen Sie diese zuerst hinzu"),
    KIND_TAKEN("{0} already has {1} as its regular update", "{0} hat mit {1} bereits sein reguläres Update"),
    LABEL_EXPEDITE_FIX("Expedite {1}", "{1} beschleunigen"),
    WHEN_EXPEDITE_FIX(
            "To protect the machines of all products as soon as possible",
            "Um die Computer aller Produkte so schnell wie möglich zu schützen"),
    LABEL_ACKNOWLEDGE("Acknowledge", "Zur Kenntnis nehmen"),
    WHEN_ACKNOWLEDGE("If the usual schedule is soon enough", "Wenn der übliche Zeitplan genügt"),
    LABEL_CONFIRM_RELEASE("Add {0}", "{0} hinzufügen"),
    WHEN_CONFIRM_RELEASE(
            "Once you have read in Microsoft's article what kind of update it is",
            "Sobald Sie in Microsofts Artikel gelesen haben, welche Art von Update es ist");

    @SuppressWarnings("ImmutableEnumChecker") // A record of strings.
    private final Wording wording;

    EmergencyText(String english, String german) {
        wording = new Wording(english, german);
    }

    @Override
    public Wording wording() {
        return wording;
    }
}
