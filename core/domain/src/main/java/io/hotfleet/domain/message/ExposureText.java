package io.hotfleet.domain.message;

import org.jspecify.annotations.NullMarked;
/// What harms a machine or leaves it unprotected, and the ways on.

@NullMarked
public enum ExposureText implements MessageCode {
    POST_SCRIPT_STILL_FAILS(
            "still fails its post-script an hour after {0}",
            "besteht sein Nachskript eine Stunde nach {0} noch immer nicht"),
    CHECK_STILL_FAILS(
            "still fails its health script or role check an hour after {0}",
            "besteht sein Integritätsskript oder die Rollenprüfung eine Stunde nach {0} noch immer nicht"),
    GUESTS_STAY_OFF(
            "had at least half of its virtual machines still off 30 minutes after {0}",
            "hatte 30 Minuten nach {0} mindestens die Hälfte seiner virtuellen Computer noch nicht wieder in Betrieb"),
    LEFT_CLUSTER_TWICE(
            "has lost its Cluster service twice since {0}", "hat seit {0} zweimal seinen Clusterdienst verloren"),
    REVERTED_TWICE(
            "was returned to a snapshot twice after {0}", "wurde nach {0} zweimal auf einen Snapshot zurückgesetzt"),
    TITLE_MALFUNCTION(
            "{0} {0|machine does|machines do} not work properly after the update",
            "{0} Computer {0|arbeitet|arbeiten} nach dem Update nicht richtig"),
    TITLE_ON_HOLD("{0} {0|machine is|machines are} on hold", "{0} Computer {0|ist|sind} gesperrt"),
    TITLE_SUPERSEDED(
            "{0} {0|machine waits|machines wait} for a newer release",
            "{0} Computer {0|wartet|warten} auf ein neueres Release"),
    CAUSE_SUPERSEDED(
            "Their update source no longer offers the earlier update.",
            "Ihre Updatequelle bietet das frühere Update nicht mehr an."),
    DO_AWAIT_SUCCESSOR(
            "They get the newer release when its rollout reaches them.",
            "Sie erhalten das neuere Release, sobald dessen Rollout sie erreicht."),
    TITLE_HOTPATCH_MISSING(
            "{0} {0|machine waits|machines wait} for a hotpatch that the catalogue lacks",
            "{0} Computer {0|wartet|warten} auf einen Hotpatch, der im Katalog fehlt"),
    CAUSE_HOTPATCH_MISSING(
            "For their product, the catalogue has only the cumulative update {0}.",
            "Für ihr Produkt enthält der Katalog nur das kumulative Update {0}."),
    DO_IMPORT_OR_CUMULATIVE(
            "Import the hotpatch. If there is none, install the cumulative update instead.",
            "Importieren Sie den Hotpatch. Gibt es keinen, installieren Sie stattdessen das kumulative Update."),
    TITLE_HOTPATCH_UNDONE(
            "{0} {0|machine goes|machines go} without the month's fixes after an undo",
            "{0} Computer {0|bleibt|bleiben} nach einer Rücknahme ohne die Korrekturen des Monats"),
    CAUSE_HOTPATCH_UNDONE(
            "The hotpatch {0} was undone, and no other update is planned for them.",
            "Der Hotpatch {0} wurde zurückgenommen, und für sie ist kein anderes Update geplant."),
    DO_WAIT_OR_CUMULATIVE(
            "Wait for a corrected hotpatch, or install the cumulative update instead.",
            "Warten Sie auf einen korrigierten Hotpatch, oder installieren Sie stattdessen das kumulative Update."),
    DO_REMOVE_EXPOSURE(
            "An expedite would not help. Remove the cause that is shown for each machine.",
            "Eine Beschleunigung würde nicht helfen. Beheben Sie die Ursache, die bei jedem Computer steht."),
    LABEL_IMPORT_RELEASES("Import releases", "Releases importieren"),
    WHEN_IMPORT_RELEASES(
            "If Microsoft has published the update, import it",
            "Wenn Microsoft das Update veröffentlicht hat, importieren Sie es"),
    LABEL_INSTALL_CUMULATIVE("Install {0} instead", "Stattdessen {0} installieren"),
    WHEN_INSTALL_CUMULATIVE(
            "To protect them without the hotpatch, install the cumulative update {0}, with a restart in their windows",
            "Um sie ohne den Hotpatch zu schützen, installieren Sie das kumulative Update {0}, mit einem Neustart im Wartungsfenster"),
    CUMULATIVE_RESTARTS(
            "{0} {0|machine restarts|machines restart} for the cumulative update {2}: {1}",
            "{0} Computer {0|startet|starten} für das kumulative Update {2} neu: {1}"),
    CUMULATIVE_LOSES_HOTPATCHES(
            "Machines with the cumulative update get no hotpatches until the baseline of {1}, so each restarts for {0} more monthly {0|update|updates}, and for any out-of-band fix",
            "Server mit dem kumulativen Update erhalten bis zur Baseline von {1} keine Hotpatches; jeder startet daher für {0} {0|weiteres Monatsupdate|weitere Monatsupdates} neu, und für jede außerplanmäßige Korrektur"),
    CUMULATIVE_LOSES_NO_MONTH(
            "Machines with the cumulative update get no hotpatches until the baseline of {0}. That costs a further restart only for an out-of-band fix",
            "Server mit dem kumulativen Update erhalten bis zur Baseline von {0} keine Hotpatches. Das kostet nur bei einer außerplanmäßigen Korrektur einen weiteren Neustart"),
    CUMULATIVE_SAME_FAULT(
            "{0} has the same fixes as the undone hotpatch {1}, and may have the same fault",
            "{0} enthält dieselben Korrekturen wie der zurückgenommene Hotpatch {1} und kann denselben Fehler haben"),
    CUMULATIVE_EXPEDITED(
            "The rollout of {0} is expedited, so they may restart outside their windows, and during a freeze that it passes",
            "Der Rollout von {0} ist beschleunigt; sie können daher außerhalb ihrer Wartungsfenster und in einer dafür freigegebenen Sperrzeit neu starten"),
    CUMULATIVE_HALTED(
            "The rollout of {0} is paused or stopped, and installs nothing until you resume it",
            "Der Rollout von {0} ist angehalten oder gestoppt und installiert nichts, bis Sie ihn fortsetzen"),
    CUMULATIVE_UNAPPROVED("The rollout of {0} needs an approval", "Der Rollout von {0} braucht eine Genehmigung"),
    FIX_NEEDS_RESTARTS(
            "VBS does not run on {0}, so only the cumulative update brings the fix there; allow restarts, or install it instead of the hotpatch",
            "VBS läuft auf {0} nicht, daher bringt dort nur das kumulative Update die Korrektur; erlauben Sie Neustarts, oder installieren Sie es statt des Hotpatches"),
    FIX_NEEDS_VBS(
            "VBS does not run on {0}, and no cumulative update has the fix yet; restore VBS there",
            "VBS läuft auf {0} nicht, und noch kein kumulatives Update enthält die Korrektur; stellen Sie VBS dort wieder her"),
    HELD_TRIAL_AWAITED(
            "{0} waits until {1}, which has been delayed, has tried the update for the role {2}",
            "{0} wartet, bis der verzögerte Computer {1} das Update für die Rolle {2} erprobt hat"),
    WHY_UPDATE_UNKNOWN(
            "its installed update is unknown, or not in the catalogue",
            "sein installiertes Update ist unbekannt oder fehlt im Katalog"),
    WHY_VBS_STOPPED(
            "VBS does not run, so the hotpatch {0} may have no effect",
            "VBS läuft nicht, daher ist der Hotpatch {0} womöglich wirkungslos"),
    WHY_HOTPATCH_MISSING("the catalogue has no hotpatch for {0}", "der Katalog enthält keinen Hotpatch für {0}"),
    WHY_NOT_IMPORTED(
            "the catalogue lacks the month's update for its product",
            "dem Katalog fehlt das Update des Monats für sein Produkt"),
    WHY_FAILED(
            "the latest attempt to install {0} failed", "der letzte Versuch, {0} zu installieren, ist fehlgeschlagen"),
    WHY_NOT_BEGUN("the rollout has not begun yet", "der Rollout hat noch nicht begonnen"),
    WHY_NOT_RECORDED("the cause was not recorded", "die Ursache wurde nicht aufgezeichnet"),
    EXPOSURE_FAILED("Installation failed", "Installation fehlgeschlagen"),
    EXPOSURE_UNDONE("Update undone", "Update zurückgenommen"),
    EXPOSURE_HOTPATCH_MISSING("No hotpatch in the catalogue", "Kein Hotpatch im Katalog"),
    EXPOSURE_HOTPATCH_UNCONFIRMED("Hotpatch may have no effect", "Hotpatch womöglich wirkungslos"),
    EXPOSURE_NOT_IMPORTED("No update in the catalogue", "Kein Update im Katalog"),
    EXPOSURE_UNKNOWN("Facts unknown", "Fakten unbekannt"),
    EXPOSURE_NOT_READY("Down or not ready", "Ausgefallen oder nicht bereit"),
    EXPOSURE_ON_HOLD("On hold", "Gesperrt"),
    EXPOSURE_BLOCKED("Update blocked", "Update blockiert"),
    EXPOSURE_LEFT_OUT("Skipped, removed or not offered", "Übersprungen, entfernt oder nicht angeboten"),
    EXPOSURE_HALTED("Rollout interrupted", "Rollout unterbrochen"),
    EXPOSURE_APPROVAL("Approval missing", "Genehmigung fehlt"),
    EXPOSURE_FROZEN("Freeze", "Sperrzeit"),
    EXPOSURE_OTHER_MACHINES("Waiting for other machines", "Wartet auf andere Computer"),
    EXPOSURE_SCHEDULED("Scheduled", "Eingeplant"),
    EXPOSURE_NOT_RECORDED("Cause not recorded", "Ursache nicht aufgezeichnet");

    @SuppressWarnings("ImmutableEnumChecker") // A record of strings.
    private final Wording wording;

    ExposureText(String english, String german) {
        wording = new Wording(english, german);
    }

    @Override
    public Wording wording() {
        return wording;
    }
}
