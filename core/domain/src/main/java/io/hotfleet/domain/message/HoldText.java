package io.hotfleet.domain.message;

import java.util.stream.Stream;

/// The reasons of holds, pauses and blocks.
public enum HoldText implements MessageCode {
    HELD_BY("held by {0}: {1}", "gesperrt durch {0}: {1}"),
    HELD_WITHOUT_REASON("held by {0}", "gesperrt durch {0}", "held by {0}: {1}"),
    HELD_BY_RESTORE("held by the restore: {0}", "seit der Wiederherstellung gesperrt: {0}"),
    FROZEN(
            "the freeze {0} holds the fleet from {1} through {2} ({3})",
            "die Sperrzeit {0} gilt für die Flotte vom {1} bis einschließlich {2} ({3})"),
    RING_FROZEN(
            "the freeze {0} holds ring {4} from {1} through {2} ({3})",
            "die Sperrzeit {0} gilt für den Ring {4} vom {1} bis einschließlich {2} ({3})"),
    STATE_AWAITED("waiting for the current state of {0}", "der aktuelle Zustand von {0} steht aus"),
    FLEET_PAUSED("the fleet is paused by {0}", "die Flotte wurde von {0} angehalten"),
    BLOCKED_BY("{0} is blocked by {1}: {2}", "{0} wurde von {1} blockiert: {2}"),
    BLOCKED_BY_POLICY(
            "{0} is blocked by {1}, because too many machines failed or became unhealthy",
            "{0} wurde durch {1} blockiert, weil zu viele Computer fehlgeschlagen oder fehlerhaft waren",
            "{0} is blocked by {1}: {2}"),
    NO_REASON_GIVEN("no reason given", "kein Grund angegeben"),
    NEW_FLEET("new fleet, not yet resumed", "neue Flotte, noch nicht fortgesetzt"),
    /// Only releases up to 0.4.0 store it.
    RESTORED(
            "restored from a backup, waiting for its machines to report",
            "aus einer Sicherung wiederhergestellt; wartet auf die Meldungen ihrer Computer"),
    RESTORED_UNTIL_RESUMED(
            "restored from a backup, not yet resumed", "aus einer Sicherung wiederhergestellt, noch nicht fortgesetzt"),
    ALERT_FIRING("{0} is firing", "der Alarm {0} ist aktiv"),
    ALERT_RESOLVED("{0} has resolved", "der Alarm {0} ist beendet"),
    TOO_MANY_ALERTS(
            "Alertmanager truncated its alerts (max_alerts), or the fleet has too many holds; review the firing alerts, then remove this hold",
            "Alertmanager hat seine Alarme gekürzt (max_alerts), oder die Flotte hat zu viele Sperren; prüfen Sie die aktiven Alarme, und heben Sie dann diese Sperre auf"),
    ALERTMANAGER_SILENT(
            "Alertmanager's heartbeat has stopped, so alerts may be missing; check Prometheus and Alertmanager",
            "der Heartbeat von Alertmanager bleibt aus, daher können Alarme fehlen; prüfen Sie Prometheus und Alertmanager"),
    ALERTMANAGER_BACK("Alertmanager's heartbeat has returned", "Alertmanager sendet wieder einen Heartbeat"),
    GRACE_TIME("{0}; the grace time ends at {1}", "{0}; die Karenzzeit endet am {1}"),
    RETIRED_WHILE_RESTARTING(
            "{0} was retired while it could be restarting; this hold ends at {1}, and you can lift it once {0} is back or has left for good",
            "{0} wurde während eines möglichen Neustarts ausgemustert; diese Sperre endet am {1}, und Sie können sie aufheben, sobald {0} wieder läuft oder endgültig entfernt ist"),
    RUN_NOT_CANCELLED(
            "Update Manager run {0} was refused but is not cancelled yet; cancel it in the Azure portal",
            "der Lauf {0} von Update Manager wurde abgelehnt, ist aber noch nicht abgebrochen; brechen Sie ihn im Azure-Portal ab"),
    RUN_NOT_STOPPED(
            "Update Manager run {0} proceeded without approval; check its machines, then lift this hold",
            "der Lauf {0} von Update Manager wurde ohne Genehmigung ausgeführt; prüfen Sie seine Computer, und heben Sie dann diese Sperre auf");

    @SuppressWarnings("ImmutableEnumChecker") // A record of strings.
    private final Wording wording;

    HoldText(String english, String german) {
        wording = new Wording(english, german);
    }

    HoldText(String english, String german, String api) {
        wording = new Wording(english, german, api);
    }

    @Override
    public Wording wording() {
        return wording;
    }

    /// The reason that is stored with a pause, a block or a decision. It is a user's text, unless it is one of the
    /// few that Hotfleet stores in its place.
    public static Message remark(String stored) {
        return Stream.of(NO_REASON_GIVEN, NEW_FLEET, RESTORED, RESTORED_UNTIL_RESUMED)
                .filter(code -> code.wording.api().equals(stored))
                .findFirst()
                .map(code -> code.of())
                .orElseGet(() -> Message.verbatim(stored));
    }
}
