package io.hotfleet.domain.message;

/// Why a rollout waits, is held or has ended.
public enum RolloutReason implements MessageCode {
    NEXT_ROUND("waiting for the scheduler's next round", "die nächste Planungsrunde steht aus"),
    APPROVAL_AWAITED("{0} waits for its approval", "{0} wartet auf die Genehmigung"),
    NOT_STARTED("{0} has not started yet", "{0} hat noch nicht begonnen"),
    UPDATE_NOT_STARTED("the rollout of {0} has not started yet", "der Rollout von {0} hat noch nicht begonnen"),
    PAUSED_OR_STOPPED("{0} is paused or stopped", "{0} ist angehalten oder gestoppt"),
    ABORTED_OR_UNDONE("{0} is aborted or undone", "{0} wurde abgebrochen oder zurückgenommen"),
    IS_PAUSED("{0} is paused", "{0} ist angehalten"),
    IS_STOPPED("{0} is stopped", "{0} ist gestoppt"),
    IS_ABORTED("{0} is aborted", "{0} wurde abgebrochen"),
    IS_UNDOING("{0} is undoing", "{0} wird zurückgenommen"),
    IS_UNDONE("{0} is undone", "{0} wurde zurückgenommen"),
    IS_HELD("{0} is held: {1}", "{0} wartet: {1}"),
    LACKS_FIXES(
            "{0}; the machine lacks this month's fixes until the next release",
            "{0}; dem Computer fehlen die Korrekturen dieses Monats bis zum nächsten Release"),
    PREREQUISITE_HALTED(
            "{0} needs {1}, and {2} is paused or stopped", "{0} benötigt {1}, und {2} ist angehalten oder gestoppt"),
    RELEASE_REMOVED(
            "its release is no longer offered; import it again, restore the policy, or abort the rollout",
            "das Release wird nicht mehr angeboten; importieren Sie es erneut, stellen Sie die Richtlinie wieder her, oder brechen Sie den Rollout ab"),
    WITHHELD_FROM_SOME(
            "the policy or the update source withholds this month from {0} of {1} machines; they wait for a later release",
            "die Richtlinie oder die Updatequelle hält das Update dieses Monats für {0} von {1} Computern zurück; sie warten auf ein späteres Release"),
    // Rings
    RING_SOAK("ring {0} is in its soak time", "Ring {0} ist in der Beobachtungszeit"),
    EMPTY_RING_SOAK(
            "ring {0} has no machine for this update, but its soak time still applies",
            "Ring {0} enthält keinen Computer für dieses Update, aber seine Beobachtungszeit gilt trotzdem",
            "ring {0} is in its soak time"),
    RING_SOAK_ENDED(
            "the soak time of ring {0} has ended; waiting for its health check",
            "die Beobachtungszeit von Ring {0} ist vorbei; seine Integritätsprüfung steht aus"),
    BATCH_SOAK("batch {0} of ring {1} is in its soak time", "Batch {0} von Ring {1} ist in der Beobachtungszeit"),
    OPENS_AT("{0} opens for ring {1} at {2}", "{0} beginnt für Ring {1} am {2}"),
    OPENS_IN_BATCHES(
            "{0} opens for ring {1} in batches, and it is not the turn of this machine's batch yet",
            "{0} läuft in Ring {1} schrittweise, und dieser Computer ist noch nicht an der Reihe"),
    OPENS_WHEN_DONE(
            "{0} opens for ring {1} when the rings before it are done",
            "{0} beginnt für Ring {1}, sobald die vorherigen Ringe fertig sind"),
    OPENS_WHEN_HEALTHY(
            "{0} opens for ring {1} when the rings before it have passed their health check",
            "{0} beginnt für Ring {1}, sobald die vorherigen Ringe ihre Integritätsprüfung bestanden haben"),
    // Failures and harm
    FAILURE_LIMIT(
            "ring {0}: {1} of {2} machines failed; the limit is {3}",
            "Ring {0}: {1} von {2} Computern fehlgeschlagen; die Grenze liegt bei {3}"),
    RING_UNHEALTHY("ring {0} failed its health check: {1}", "Ring {0} hat die Integritätsprüfung nicht bestanden: {1}"),
    /// Only the API keeps the released advice, because an undo may be the better decision.
    RESUME_TO_CONTINUE("{0}", "{0}", "{0}; resume the rollout to continue anyway"),
    ACCEPT_TO_CONTINUE("{0}", "{0}", "{0}; accept its unhealthy machines to continue anyway"),
    FAILURES_AUTO(
            "the installation has failed on {0} of the {1} machines that tried it",
            "die Installation ist auf {0} von {1} Computern fehlgeschlagen, die sie versucht haben"),
    RETURNED_WITHOUT(
            "was overdue from installing {0}, and came back without it",
            "war nach der Installation von {0} überfällig und ist ohne das Update zurückgekehrt"),
    PILOT_AWAITED(
            "{0} waits until a pilot for {1} has soaked the update; if its product has none, the other products' pilots count",
            "{0} wartet, bis ein Pilot für {1} die Beobachtungszeit mit dem Update bestanden hat; hat sein Produkt keinen, zählen die Piloten der anderen Produkte"),
    PILOT_MISSING(
            "{0} waits, because no pilot for {1} can install the update and no machine can stand in; repair or accept the pilot",
            "{0} wartet, weil kein Pilot für {1} das Update installieren und kein Computer einspringen kann; reparieren oder akzeptieren Sie den Piloten"),
    REPORTS_ONLY("the agent of {0} is in report-only mode", "der Agent von {0} läuft im Modus ReportOnly"),
    RING_UNTRIED(
            "no machine of ring {0} could install the update; repair one, or accept them",
            "kein Computer aus Ring {0} konnte das Update installieren; reparieren Sie einen, oder akzeptieren Sie die Computer"),
    SUSPECTED_UPDATE(
            "the update is held back, because it may have the fault of {0}: {1}",
            "das Update wird zurückgehalten, weil es den Fehler von {0} haben kann: {1}"),
    SUSPECTED_UNTIL_RESUMED(
            "the update is held back, because it may have the fault of {0}, and no harmed machine can show that it is fixed: {1}",
            "das Update wird zurückgehalten, weil es den Fehler von {0} haben kann und kein geschädigter Computer zeigen kann, dass er behoben ist: {1}"),
    ALSO_RELEASED(
            "the same evidence in {0}, which this resume releases too",
            "dieselben Hinweise in {0}; das Fortsetzen gibt auch diese Updates frei"),
    EARLIER_RING_AWAITED(
            "ring {0} waits until ring {1} has installed and soaked {2}",
            "Ring {0} wartet, bis Ring {1} {2} installiert und die Beobachtungszeit bestanden hat"),
    RETRIES_AWAITED(
            "no further batch or ring opens, because the installation has failed on {0} of the {1} machines of ring {2} that tried it; they will try again",
            "kein weiterer Batch oder Ring beginnt, weil die Installation auf {0} von {1} Computern aus Ring {2} fehlgeschlagen ist, die sie versucht haben; sie versuchen es erneut"),
    MACHINE_UNHEALTHY("a machine is unhealthy", "ein Computer ist fehlerhaft"),
    PEER_UNHEALTHY(
            "{0} does not get {1}, because {2} {3}; accept that machine in {4} to continue",
            "{0} erhält {1} nicht, denn {2} {3}; akzeptieren Sie diesen Computer in {4}, um fortzufahren"),
    FORMER_PEER_UNHEALTHY(
            "{0} does not get {1}, because its former partner {2} {3}; accept that harm in {4}, or undo the update, to continue",
            "{0} erhält {1} nicht, denn sein früherer Partner {2} {3}; akzeptieren Sie diesen Schaden in {4} oder machen Sie das Update rückgängig, um fortzufahren"),
    ROLLED_BACK("rolled the update back", "hat das Update wieder entfernt"),
    NOT_BACK("is down and has not come back from installing {0}", "ist seit der Installation von {0} offline"),
    NOT_BACK_FROM_UPDATES(
            "is down and has not come back from installing its updates",
            "ist seit der Installation seiner Updates offline"),
    HAD_STOP_ERROR("had a stop error with {0}", "hatte mit {0} einen Abbruchfehler"),
    LOST_POWER("lost power", "hatte einen Stromausfall"),
    RESTARTED_UNASKED("restarted without a command", "wurde ohne Befehl neu gestartet"),
    IS_OUT_OF_SUPPORT(
            "is out of support, and has no Extended Security Updates",
            "wird nicht mehr unterstützt und hat keine erweiterten Sicherheitsupdates (ESU)"),
    WAS_SKIPPED("was skipped", "wurde übersprungen"),
    IS_SUPERSEDED("is offered only a later release", "erhält nur ein neueres Release"),
    VERDICT_AWAITED(
            "waiting for the health verdict on the latest signals", "die Bewertung der neuesten Signale steht aus"),
    FINDING_OPEN("a health finding was reported: {0}", "ein Befund wurde gemeldet: {0}"),
    FINDINGS_OPEN("{0} health findings were reported; the first: {1}", "{0} Befunde wurden gemeldet; der erste: {1}"),
    // Endings
    SOME_GIVEN_UP(
            "{0} of {1} machines failed on every attempt",
            "auf {0} von {1} Computern ist jeder Versuch fehlgeschlagen"),
    SOME_SKIPPED("{0} of {1} machines were skipped", "{0} von {1} Computern {0|wurde|wurden} übersprungen"),
    SOME_SUPERSEDED(
            "{0} of {1} machines were offered only a later release",
            "{0} von {1} Computern wurde nur ein neueres Release angeboten"),
    NEVER_RESUMED(
            "it was stopped and never resumed; machines count as done once they have a later update",
            "er wurde gestoppt und nie fortgesetzt; Computer gelten als fertig, sobald sie ein neueres Update haben"),
    STOPPED_BEFORE("{0}. It was stopped at {1}: {2}", "{0}. Er wurde am {1} gestoppt: {2}"),
    UNDONE_BY("{0} is undone by {1}: {2}", "{0} wurde von {1} zurückgenommen: {2}"),
    PART_OF_LATER(
            "{0}; it is also part of {1}, which stays installed unless you undo that too",
            "{0}; es ist auch in {1} enthalten, das installiert bleibt, sofern Sie es nicht ebenfalls zurücknehmen"),
    UNDO_ENDED("its undo was ended", "die Rücknahme wurde beendet");

    @SuppressWarnings("ImmutableEnumChecker") // A record of strings.
    private final Wording wording;

    RolloutReason(String english, String german) {
        wording = new Wording(english, german);
    }

    RolloutReason(String english, String german, String api) {
        wording = new Wording(english, german, api);
    }

    @Override
    public Wording wording() {
        return wording;
    }

    /// Whether a reason is the missing approval of another rollout, which has work for the same unit.
    public static boolean isOtherApproval(Message reason, String rollout) {
        return reason.is(APPROVAL_AWAITED)
                && !reason.arguments().getFirst().toString().equals(rollout);
    }
}
