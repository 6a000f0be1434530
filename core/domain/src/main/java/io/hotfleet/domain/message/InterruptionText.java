package io.hotfleet.domain.message;

import org.jspecify.annotations.NullMarked;

/// What concerns a server that needs another one, and is interrupted by its restart.
@NullMarked
public enum InterruptionText implements MessageCode {
    NEEDED_RESTARTS(
            "the restart of {0} interrupts this server, and is not over yet",
            "der Neustart von {0} unterbricht diesen Server und ist noch nicht beendet"),
    DEPENDENT_AT_WORK(
            "the restart would interrupt {0}, which is being updated",
            "der Neustart würde {0} unterbrechen, der gerade aktualisiert wird"),
    GOES_FIRST_IN_APPLICATION(
            "{0} goes first, because one of the two servers needs the other",
            "{0} ist zuerst an der Reihe, weil einer der beiden Server den anderen braucht"),
    NEEDED_NOT_BACK("{0} is not back from its restart", "{0} ist vom Neustart nicht zurück"),
    NEEDED_RECONNECTS("{0} reconnects first", "{0} verbindet sich zuerst neu"),
    PARTNER_RECONNECTS("{0} has its turn in {1}", "{0} ist in {1} an der Reihe"),
    DEPENDENT_IS_HELD("the restart of {1} would interrupt {0}", "der Neustart von {1} würde {0} unterbrechen"),
    AFFECTS_HELD(
            "cannot restart without interrupting {0}, which {1}",
            "kann nicht neu starten, ohne {0} zu unterbrechen; dieser {1}"),
    RECONNECTION("the reconnection", "das Neuverbinden"),
    RECONNECTION_AWAITED("{0} is running its reconnect script", "{0} führt sein Skript zum Neuverbinden aus"),
    TITLE_NOT_RECONNECTED(
            "{0} {0|server has|servers have} not reconnected", "{0} Server {0|hat|haben} sich nicht neu verbunden"),
    CAUSE_NOT_RECONNECTED(
            "{0} may be down. It needs {1}, which has restarted.",
            "{0} ist möglicherweise ausgefallen. Es braucht {1}, und dieser Server wurde neu gestartet."),
    CAUSE_NOT_RECONNECTED_THROUGH(
            "{0} may be down. It needs {2}, which was unavailable during the restart of {1}.",
            "{0} ist möglicherweise ausgefallen. Es braucht {2}, und dieser Server war beim Neustart von {1} nicht verfügbar."),
    REMOVED_SERVER("a server that has left the fleet", "einen inzwischen entfernten Server"),
    OWN_CHECK_FAILS("its health check fails", "seine Zustandsprüfung schlägt fehl"),
    CHECK_FAILS("the check {0} fails", "die Prüfung {0} schlägt fehl"),
    SCRIPT_NOT_RUN("its reconnect script has not run yet", "sein Skript zum Neuverbinden ist noch nicht gelaufen"),
    DO_REPAIR_SCRIPT(
            "Restart the application or its server. Then correct the reconnect script, whose output is in the agent's log.",
            "Starten Sie die Anwendung oder ihren Server neu. Korrigieren Sie dann das Skript zum Neuverbinden; seine Ausgabe steht im Protokoll des Agenten."),
    DO_INSTALL_SCRIPT(
            "Restart the application or its server. To have Hotfleet reconnect it next time, install the agent with -ReconnectScript.",
            "Starten Sie die Anwendung oder ihren Server neu. Damit Hotfleet sie beim nächsten Mal neu verbindet, installieren Sie den Agenten mit -ReconnectScript."),
    DO_LET_RECONNECT(
            "The reconnect script runs as soon as no hold or pause covers the server and its agent is free. Until then, check the application yourself.",
            "Das Skript zum Neuverbinden läuft, sobald keine Sperre oder Pause den Server betrifft und sein Agent frei ist. Prüfen Sie die Anwendung bis dahin selbst.");

    @SuppressWarnings("ImmutableEnumChecker") // A record of strings.
    private final Wording wording;

    InterruptionText(String english, String german) {
        wording = new Wording(english, german);
    }

    @Override
    public Wording wording() {
        return wording;
    }
}
