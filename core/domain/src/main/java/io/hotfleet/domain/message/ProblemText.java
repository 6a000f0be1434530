package io.hotfleet.domain.message;

import org.jspecify.annotations.NullMarked;

/// The titles, causes and remedies in a fleet's list of problems.
@NullMarked
public enum ProblemText implements MessageCode {
    // Labels
    PROBLEMS_HEADING("Problems", "Probleme"),
    PROBLEMS_REMEDY("What to do", "Abhilfe"),
    PROBLEMS_CAUSE("Cause", "Ursache"),
    PROBLEMS_IN_PLAN(
            "{0} {0|problem needs|problems need} attention, and may prevent planned updates.",
            "{0} {0|Problem erfordert|Probleme erfordern} Aufmerksamkeit und {0|kann|können} geplante Updates verhindern."),
    PROBLEM_SINCE("Since {0}.", "Seit {0}."),
    PROBLEM_WINDOW_OPEN(
            "A maintenance window is open until {0}, so restarts may follow at once.",
            "Ein Wartungsfenster ist bis {0} offen, daher können sofort Neustarts folgen."),
    PROBLEM_WINDOW("The next maintenance window begins on {0}.", "Das nächste Wartungsfenster beginnt am {0}."),

    // Titles. The argument is the number of machines.
    TITLE_DISK_LOW(
            "The disk of the Hotfleet server is almost full", "Der Datenträger des Hotfleet-Servers ist fast voll"),
    TITLE_SERVICE_DOWN("A part of Hotfleet cannot be restarted", "Ein Teil von Hotfleet lässt sich nicht neu starten"),
    TITLE_NOT_SCHEDULED("Hotfleet has stopped working on this fleet", "Hotfleet bearbeitet diese Flotte nicht mehr"),
    TITLE_CERTIFICATE(
            "The certificate of the Hotfleet server must be replaced",
            "Das Zertifikat des Hotfleet-Servers muss ersetzt werden"),
    TITLE_BACKUP_FAILED("The scheduled backup failed", "Die geplante Sicherung ist fehlgeschlagen"),
    TITLE_IMPORT_FAILED("The scheduled import failed", "Der geplante Import ist fehlgeschlagen"),
    TITLE_SETTINGS_REJECTED(
            "The server's new settings were not applied",
            "Die neuen Einstellungen des Servers wurden nicht übernommen"),
    TITLE_STOPPED("Rollout stopped", "Rollout gestoppt"),
    TITLE_STOP_ERROR("{0} {0|machine|machines} crashed after the update", "{0} Computer nach dem Update abgestürzt"),
    TITLE_NOT_BACK(
            "{0} {0|machine has|machines have} not come back", "{0} Computer {0|hat|haben} sich nicht zurückgemeldet"),
    TITLE_FINDING("Health finding", "Befund nach dem Update"),
    TITLE_REMOVAL(
            "Update removed by hand from {0} {0|machine|machines}",
            "Update auf {0} {0|Computer|Computern} manuell entfernt"),
    TITLE_SUSPECTED(
            "{0} {0|machine|machines} went down or restarted unexpectedly",
            "{0} Computer ausgefallen oder unerwartet neu gestartet"),
    TITLE_FAILED("Update failed on {0} {0|machine|machines}", "Update auf {0} {0|Computer|Computern} fehlgeschlagen"),
    TITLE_HELD("Rollout held", "Rollout zurückgehalten"),
    TITLE_STALLED("Rollout cannot continue", "Rollout kommt nicht voran"),
    TITLE_RESTORED("Fleet paused after a restore", "Flotte nach einer Wiederherstellung angehalten"),
    TITLE_PAUSED("Rollout paused", "Rollout angehalten"),
    TITLE_APPROVAL("Approval needed", "Genehmigung erforderlich"),
    TITLE_QUESTION("A question about a table is open", "Eine Frage zu einer Tabelle ist offen"),
    TITLE_KNOWN_ISSUE(
            "{0} {0|machine waits|machines wait} for the fix of a known issue",
            "{0} {0|Computer wartet|Computer warten} auf die Korrektur eines bekannten Problems"),
    TITLE_OUT_OF_SUPPORT(
            "{0} {0|server is|servers are} out of support", "{0} Server {0|wird|werden} nicht mehr unterstützt"),
    TITLE_SUPPORT_UNKNOWN(
            "{0|Does|Do} {0} {0|server|servers} have Extended Security Updates?",
            "{0|Hat|Haben} {0} Server erweiterte Sicherheitsupdates (ESU)?"),
    TITLE_UPGRADED(
            "The upgrade has changed the fleet’s defaults", "Das Upgrade hat die Standardwerte der Flotte geändert"),
    TITLE_POLICY(
            "The policy cannot patch every ring in time",
            "Die Richtlinie kann nicht jeden Ring rechtzeitig aktualisieren"),
    TITLE_MONTH_MISSING("The latest updates are not imported", "Die neuesten Updates sind nicht importiert"),
    TITLE_UNKNOWN_RELEASE(
            "{0} {0|machine is|machines are} offered an unknown update",
            "{0} {0|Computer|Computern} wird ein unbekanntes Update angeboten"),
    TITLE_DEFERRED(
            "{0} {0|machine|machines} could not begin the update",
            "{0} Computer {0|konnte|konnten} das Update nicht beginnen"),
    TITLE_SILENT("{0} {0|machine is|machines are} offline", "{0} Computer {0|ist|sind} offline"),
    TITLE_BLOCKED(
            "{0} {0|machine|machines} cannot be updated", "{0} Computer {0|kann|können} nicht aktualisiert werden"),
    TITLE_WINDOW_MISSED(
            "{0} {0|machine has|machines have} missed a maintenance window",
            "{0} Computer {0|hat|haben} ein Wartungsfenster versäumt"),
    TITLE_BEHIND(
            "{0} {0|machine has|machines have} been waiting for four weeks",
            "{0} Computer {0|wartet|warten} seit vier Wochen"),
    TITLE_NO_AGENT("{0} {0|machine has|machines have} no agent yet", "{0} Computer {0|hat|haben} noch keinen Agent"),
    TITLE_REPORT_ONLY("{0} {0|agent only reports|agents only report}", "{0} {0|Agent meldet|Agents melden} nur"),
    TITLE_LIST_STALE("The list of problems is not up to date", "Die Liste der Probleme ist nicht aktuell"),
    TITLE_DEADLINE_PASSED("Deadline missed", "Frist versäumt"),
    TITLE_DEADLINE_NEAR("Deadline at risk", "Frist gefährdet"),
    TITLE_SELF_TEST(
            "The self-test failed on {0} {0|machine|machines}",
            "Der Selbsttest ist auf {0} {0|Computer|Computern} fehlgeschlagen"),
    TITLE_AGENT_STUCK("{0} {0|agent is|agents are} stuck", "{0} {0|Agent kommt|Agents kommen} nicht weiter"),
    TITLE_DRAINED("{0} cluster {0|node is|nodes are} still drained", "{0} Clusterknoten {0|ist|sind} noch angehalten"),
    TITLE_ROLE_OFFLINE(
            "Roles are offline after the drain of {0} {0|node|nodes}",
            "Nach der Wartung von {0} Knoten sind Rollen offline"),
    TITLE_POST_SCRIPT(
            "The post-script failed on {0} {0|machine|machines}",
            "Das Post-Skript ist auf {0} {0|Computer|Computern} fehlgeschlagen"),
    TITLE_CLONE(
            "{0} {0|machine has|machines have} been cloned or renamed",
            "{0} Computer {0|wurde|wurden} geklont oder umbenannt"),
    TITLE_OTHER_INSTALLER(
            "{0} {0|machine was|machines were} updated by another installer",
            "{0} Computer {0|wurde|wurden} von einem anderen Programm aktualisiert"),
    TITLE_NOT_REMOVED(
            "Remove the undone update from {0} {0|machine|machines} with your own tool",
            "Entfernen Sie das zurückgenommene Update mit Ihrem Werkzeug von {0} {0|Computer|Computern}"),
    TITLE_NOT_READY(
            "{0} {0|machine is|machines are} not ready for updates",
            "{0} Computer {0|ist|sind} nicht bereit für Updates"),
    TITLE_UNATTENDED(
            "{0} {0|machine lacks|machines lack} a security update that Hotfleet will not install",
            "Auf {0} {0|Computer|Computern} fehlt ein Sicherheitsupdate, das Hotfleet nicht installiert"),
    TITLE_TARGET_FAILING("Messages are not being delivered", "Nachrichten werden nicht zugestellt"),

    // Causes
    CAUSE_GIVEN("Reason: {0}", "Grund: {0}"),
    CAUSE_RESTORED(
            "The fleet was restored from a backup. Blocks, undos, holds and freezes that were added after the backup are lost.",
            "Die Flotte wurde aus einer Sicherung wiederhergestellt. Blockierungen, Rücknahmen, Sperren und Sperrzeiten, die nach der Sicherung hinzukamen, sind verloren."),
    CAUSE_RING_EMPTY(
            "The ring {0} has no machine, because moving one into it would change that machine's maintenance window.",
            "Der Ring {0} hat keinen Computer, weil ein Wechsel in diesen Ring das Wartungsfenster des Computers ändern würde."),
    CAUSE_PAUSED("An operator has paused the rollout.", "Ein Operator hat den Rollout angehalten."),
    CAUSE_PAUSED_AFTER_UNDO(
            "The month's hotpatch was undone, and its cumulative update may have the same fault.",
            "Der Hotpatch des Monats wurde zurückgenommen, und das kumulative Update kann denselben Fehler haben."),
    CAUSE_APPROVAL(
            "{0} {0|machine gets|machines get} the update only after an operator has approved the rollout.",
            "{0} Computer {0|erhält|erhalten} das Update erst, wenn ein Operator den Rollout genehmigt hat."),
    CAUSE_UNHEALTHY(
            "This happened during or after the installation.", "Dies geschah während oder nach der Installation."),
    CAUSE_INSTALL_FAILED(
            "The latest attempt to install {0} failed.",
            "Der letzte Versuch, {0} zu installieren, ist fehlgeschlagen."),
    CAUSE_REMOVAL_FAILED("The update could not be removed.", "Das Update konnte nicht entfernt werden."),
    CAUSE_NOT_REMOVABLE(
            "Windows cannot remove the update, so there is no further attempt.",
            "Windows kann das Update nicht entfernen, daher gibt es keinen weiteren Versuch."),
    CAUSE_RESTART_FAILED(
            "A restart that was requested, or that a fix needs, failed.",
            "Ein angeforderter oder für eine Korrektur nötiger Neustart ist fehlgeschlagen."),
    CAUSE_NOT_BACK(
            "The time allowed for the update or restart has passed. Cluster peers and related machines do not restart in the meantime.",
            "Die für das Update oder den Neustart vorgesehene Zeit ist abgelaufen. Andere Clusterknoten und zugehörige Computer starten so lange nicht neu."),
    CAUSE_SLOT_KEPT("it has not released its restart slot", "die Neustartfreigabe wurde nicht zurückgegeben"),
    CAUSE_DEFERRED(
            "The agent deferred the work before it changed anything. This stays listed until an attempt succeeds.",
            "Der Agent hat den Auftrag zurückgestellt, ohne etwas zu ändern. Der Eintrag bleibt, bis ein Versuch gelingt."),
    CAUSE_SILENT(
            "A machine without a heartbeat gets no update, and its cluster peers and related machines do not restart.",
            "Ein Computer ohne Heartbeat erhält kein Update, und andere Clusterknoten und zugehörige Computer starten nicht neu."),
    CAUSE_BLOCKED(
            "An update is due, but will not be installed while this lasts.",
            "Ein Update ist fällig, wird aber nicht installiert, solange dies andauert."),
    CAUSE_NIGHT_MISSED(
            "The window closed before the update was installed.",
            "Das Wartungsfenster endete, bevor das Update installiert war."),
    MISSED_UNTIL("{0}; next window: {1}", "{0}; nächstes Wartungsfenster: {1}"),
    MISSED_NO_RESULT("the agent did not answer its command", "der Agent hat seinen Befehl nicht beantwortet"),
    MISSED_FOR_RING(
            "the rings before {0} had not finished in time", "die Ringe vor {0} waren nicht rechtzeitig fertig"),
    MISSED_FOR_TURN("the servers before it took too long ({0})", "die Server davor haben zu lange gebraucht ({0})"),
    MISSED_BATCHES("earlier batches", "frühere Batches"),
    MISSED_NODES("nodes of its cluster", "Knoten seines Clusters"),
    MISSED_RELATED("servers of its group, order or host", "Server seiner Gruppe, seiner Reihenfolge oder seines Hosts"),
    DO_AWAIT_NEXT_WINDOW(
            "Wait for the next window, or update the machines now with 'hotfleet machine update'. If an agent did not answer, look for the cause in its log.",
            "Warten Sie auf das nächste Wartungsfenster, oder aktualisieren Sie die Computer sofort mit „hotfleet machine update“. Hat ein Agent nicht geantwortet, suchen Sie die Ursache in seinem Protokoll."),
    CAUSE_BEHIND("The rollout began more than 28 days ago.", "Der Rollout hat vor mehr als 28 Tagen begonnen."),
    CAUSE_SPARED(
            "The machine has removed an update, and does not restart by itself for the earlier one that it needs now.",
            "Der Computer hat ein Update entfernt und startet für das frühere, das er jetzt braucht, nicht von selbst neu."),
    CAUSE_NO_AGENT(
            "A machine that has never reported gets no update.",
            "Ein Computer, der sich noch nie gemeldet hat, erhält kein Update."),
    CAUSE_REPORT_ONLY(
            "An update is due, but an agent in report-only mode installs nothing.",
            "Ein Update ist fällig, aber ein Agent im Modus ReportOnly installiert nichts."),
    CAUSE_MONTH_MISSING(
            "The catalogue lacks the updates of {0} for {1}, so their rollout cannot begin.",
            "Im Katalog fehlen die Updates von {0} für {1}, daher kann deren Rollout nicht beginnen."),
    CAUSE_UNKNOWN_RELEASE(
            "The update source offers {0}, which the catalogue lacks.",
            "Die Updatequelle bietet {0} an, das im Katalog fehlt."),
    CAUSE_DISK_LOW(
            "{0} MiB are free. When it is full, reports are not stored and rollouts stop.",
            "{0} MiB sind frei. Ist er voll, werden keine Meldungen mehr gespeichert, und Rollouts bleiben stehen."),
    CAUSE_SERVICE_DOWN(
            "A process has stopped, and its restart failed.",
            "Ein Prozess wurde beendet, und sein Neustart ist fehlgeschlagen."),
    CAUSE_BACKUP_OVERDUE(
            "The daily backup of the database is more than two hours overdue.",
            "Die tägliche Sicherung der Datenbank ist seit mehr als zwei Stunden überfällig."),
    CAUSE_SERVER_REPORTS("The server reports: {0}", "Der Server meldet: {0}"),
    CAUSE_SETTINGS_REJECTED(
            "settings.properties is invalid, so the services run with their previous settings.",
            "settings.properties ist ungültig, daher laufen die Dienste mit ihren bisherigen Einstellungen."),
    CAUSE_RELEASES_NOT_IMPORTED(
            "New updates are not rolled out, because Microsoft's releases could not be imported: {0}",
            "Neue Updates werden nicht verteilt, weil sich Microsofts Releases nicht importieren ließen: {0}"),
    CAUSE_EXPLOITED_NOT_IMPORTED(
            "Newly exploited vulnerabilities keep their longer deadline, because CISA's catalogue could not be imported: {0}",
            "Neu ausgenutzte Schwachstellen behalten ihre längere Frist, weil sich der Katalog der CISA nicht importieren ließ: {0}"),
    CAUSE_NOT_SCHEDULED(
            "Its scheduling fails, or no instance of patch-service leads. No server gets an update, and a bad update is not stopped.",
            "Ihre Planung schlägt fehl, oder keine Instanz von patch-service führt. Kein Server erhält ein Update, und ein fehlerhaftes Update wird nicht gestoppt."),
    CAUSE_LIST_STALE(
            "Hotfleet has not checked this fleet in the last 15 minutes.",
            "Hotfleet hat diese Flotte in den letzten 15 Minuten nicht geprüft."),
    CAUSE_DEADLINE(
            "The deadline is {0}, and some machines still lack the update.",
            "Fristende ist {0}, und einigen Computern fehlt das Update noch."),
    CAUSE_SELF_TEST(
            "The agent may be unable to install updates.", "Der Agent kann möglicherweise keine Updates installieren."),
    CAUSE_OVERDUE(
            "A step has passed its deadline. The agent never ends an installer.",
            "Ein Schritt hat seine Frist überschritten. Der Agent bricht eine Installation nie ab."),
    CAUSE_RUNS_FAIL(
            "The agent reaches Hotfleet, but every run fails.",
            "Der Agent erreicht Hotfleet, aber jede Ausführung schlägt fehl."),
    CAUSE_DRAINED(
            "The agent has kept the node paused for four hours or more. Its peers carry its roles and do not restart.",
            "Der Agent hält den Knoten seit mindestens vier Stunden an. Die anderen Knoten tragen seine Rollen und starten nicht neu."),
    CAUSE_ROLE_OFFLINE(
            "These roles were online before the drain. The next node waits for them.",
            "Diese Rollen waren vor der Wartung online. Der nächste Knoten wartet auf sie."),
    CAUSE_POST_SCRIPT(
            "What the pre-script stopped may still be stopped. The machine keeps its slot, and takes no further command.",
            "Was das Pre-Skript beendet hat, läuft möglicherweise noch nicht wieder. Der Computer behält seinen Slot und nimmt keinen weiteren Befehl an."),
    CAUSE_CLONE(
            "A computer with another name or hardware ID has this machine's key, and takes no command.",
            "Ein Computer mit anderem Namen oder anderer Hardware-ID hat den Schlüssel dieses Computers und nimmt keine Aufträge an."),
    CAUSE_NOT_READY(
            "The agent's daily check found something that can prevent the next update.",
            "Die tägliche Prüfung des Agents hat etwas gefunden, das das nächste Update verhindern kann."),
    CAUSE_UNORDERED(
            "{0} was installed without a command or a slot, so neither rings nor windows nor restart rules applied.",
            "{0} wurde ohne Befehl und ohne Slot installiert, daher galten weder Ringe noch Wartungsfenster noch Neustartregeln."),
    CAUSE_RETURNED(
            "{0} has returned after its undo. It is not removed again by itself, because each removal costs a restart.",
            "{0} ist nach der Rücknahme zurückgekehrt. Es wird nicht von selbst erneut entfernt, weil jede Entfernung einen Neustart kostet."),
    CAUSE_NOT_REMOVED(
            "{0} is undone, but still installed. Hotfleet removes nothing while another tool installs the updates.",
            "{0} ist zurückgenommen, aber noch installiert. Hotfleet entfernt nichts, solange ein anderes Tool die Updates installiert."),
    CAUSE_BLOCK_IGNORED("{0} was installed although it is blocked.", "{0} wurde installiert, obwohl es blockiert ist."),
    INSTALLED_BY("installed by {0}", "installiert von {0}"),
    CAUSE_NOT_OFFERED(
            "{0} is due, but the update source does not offer it.",
            "{0} ist fällig, wird von der Updatequelle aber nicht angeboten."),
    CAUSE_HOTPATCH_NOT_OFFERED(
            "The hotpatch {0} is due, but the update source offers only the cumulative update {1}.",
            "Der Hotpatch {0} ist fällig, die Updatequelle bietet aber nur das kumulative Update {1} an."),
    CAUSE_UNATTENDED(
            "The policy or the agent does not cover this update.",
            "Die Richtlinie oder der Agent deckt dieses Update nicht ab."),
    CAUSE_MESSAGE_LOST("a message is no longer retried", "eine Nachricht wird nicht mehr wiederholt"),
    CAUSE_TARGET_FAILING(
            "The target {0} does not get its messages: {1}", "Das Ziel {0} erhält seine Nachrichten nicht: {1}"),

    // Remedies
    DO_RESUME(
            "No further machine gets the update until an operator decides.",
            "Kein weiterer Computer erhält das Update, bis ein Operator entscheidet."),
    DO_DECIDE_SUSPECT(
            "Resume the rollout if its update fixes the fault, or does not have it. Otherwise, leave it held.",
            "Setzen Sie den Rollout fort, wenn sein Update den Fehler behebt oder ihn nicht hat. Andernfalls lassen Sie ihn zurückgehalten."),
    DO_AWAIT_TRIALS(
            "The harmed machines try the new update first: {0}. If they stay healthy, the others follow by themselves. Resume only if the others cannot wait for that.",
            "Die geschädigten Computer erproben das neue Update zuerst: {0}. Bleiben sie fehlerfrei, folgen die übrigen von selbst. Setzen Sie nur fort, wenn die übrigen darauf nicht warten können."),
    NO_PILOTS_LEFT(
            "The fleet has no pilot for this product, and none is appointed while the update is suspect.",
            "Die Flotte hat keinen Piloten für dieses Produkt, und solange das Update verdächtig ist, wird keiner bestimmt."),
    RESUME_ALSO_RELEASES(
            "A resume also releases {0}. If you do not trust one of those updates, pause its rollout or block it first.",
            "Das Fortsetzen gibt auch {0} frei. Wenn Sie einem dieser Updates nicht vertrauen, halten Sie zuerst seinen Rollout an, oder blockieren Sie es."),
    DO_DECIDE_HOTPATCH(
            "The month's cumulative update is undone, so only the hotpatch remains. It has the same fixes, and may have the same fault.",
            "Das kumulative Update des Monats ist zurückgenommen, daher bleibt nur der Hotpatch. Er enthält dieselben Korrekturen und kann denselben Fehler haben."),
    DO_END_PAUSE(
            "No further machine gets the update during the pause.",
            "Während der Pause erhält kein weiterer Computer das Update."),
    DO_APPROVE("Review the update and its plan.", "Prüfen Sie das Update und seinen Plan."),
    APPROVAL_DEADLINE("It must be installed by {0}.", "Es muss bis {0} installiert sein."),
    APPROVE_BY(
            "Approve it by {0}, so that its machines get it before the next Patch Tuesday.",
            "Genehmigen Sie es bis {0}, damit die Computer es vor dem nächsten Patchday erhalten."),
    AWAITS_THESE_PILOTS(
            "Until then {0} waits too, because it has no pilots of its own.",
            "Bis dahin wartet auch {0}, weil dieser Rollout keine eigenen Piloten hat."),
    DO_BLOCK_OR_ACCEPT("Find out whether the update is the cause.", "Klären Sie, ob das Update die Ursache ist."),
    DO_AWAIT_UNDO(
            "The update is being undone, and a running machine removes it in its maintenance window.",
            "Das Update wird zurückgenommen; ein laufender Computer entfernt es in seinem Wartungsfenster."),
    DO_REPAIR(
            "Correct the error on the machine. Hotfleet makes {0} attempts.",
            "Beheben Sie den Fehler auf dem Computer. Hotfleet unternimmt {0} Versuche."),
    DO_RESTORE_OR_WAIT(
            "If a later update builds on it, undo that one first. Otherwise restore the machine from a backup, or wait for the corrected update.",
            "Baut ein späteres Update darauf auf, machen Sie zuerst dieses rückgängig. Stellen Sie den Computer andernfalls aus einer Sicherung wieder her, oder warten Sie auf das korrigierte Update."),
    DO_BY_HAND(
            "Correct the error on the machine, or do the work there manually.",
            "Beheben Sie den Fehler auf dem Computer, oder führen Sie den Vorgang dort manuell aus."),
    DO_CHECK_MACHINE(
            "Check that the machine is running and that its agent can reach Hotfleet.",
            "Prüfen Sie, ob der Computer läuft und sein Agent Hotfleet erreicht."),
    DO_START_PEER(
            "Bring back the machine that is down or paused, or remove it from the fleet.",
            "Nehmen Sie den ausgefallenen oder angehaltenen Computer wieder in Betrieb, oder entfernen Sie ihn aus der Flotte."),
    DO_DECLINE_GROUP(
            "If the members of {0} do not back each other up, decline the group: Hotfleet only proposed it.",
            "Wenn die Mitglieder von {0} einander nicht vertreten, lehnen Sie die Gruppe ab: Hotfleet hat sie nur vorgeschlagen."),
    DO_RESTART("The machine needs a restart.", "Der Computer braucht einen Neustart."),
    DO_FINISH_RESTART(
            "The update is installed, and the next window begins with its restart. If this recurs, lengthen the window.",
            "Das Update ist installiert, und das nächste Wartungsfenster beginnt mit seinem Neustart. Verlängern Sie das Fenster, falls sich das wiederholt."),
    DO_AWAIT_FIX(
            "These machines skip {0} and stay unprotected until the fix or the next month’s update is released.",
            "Diese Computer überspringen {0} und bleiben ungeschützt, bis die Korrektur oder das Update des nächsten Monats erscheint."),
    CAUSE_OUT_OF_SUPPORT(
            "Servicing has ended, and without Extended Security Updates there are no further updates.",
            "Die Wartung ist beendet, und ohne erweiterte Sicherheitsupdates (ESU) gibt es keine weiteren Updates."),
    CAUSE_SUPPORT_UNKNOWN(
            "Servicing has ended. Until this is answered, each server gets what its update source offers.",
            "Die Wartung ist beendet. Bis zur Antwort erhält jeder Server, was seine Updatequelle anbietet."),
    DO_BUY_EXTENDED_UPDATES(
            "Upgrade Windows, or license the server and state extendedSecurityUpdates: true. If that is stated already, repair the licence and offer the update again.",
            "Aktualisieren Sie Windows, oder lizenzieren Sie den Server und geben Sie extendedSecurityUpdates: true an. Ist das schon angegeben, reparieren Sie die Lizenz und bieten Sie das Update erneut an."),
    DO_STATE_EXTENDED_UPDATES(
            "State extendedSecurityUpdates as true or false, in the fleet file or as a column of your table.",
            "Geben Sie extendedSecurityUpdates mit true oder false an, in der Flottendatei oder als Spalte Ihrer Tabelle."),
    DO_APPROVE_AT_SOURCE(
            "Make the update source offer the update, for example by approving it in WSUS.",
            "Sorgen Sie dafür, dass die Updatequelle das Update anbietet, etwa durch eine Genehmigung in WSUS."),
    DO_OFFER_AT_SOURCE(
            "Approve the update in WSUS, or unhide it. Configuration Manager approves nothing in its WSUS, so its clients need another source or 'installer: external'.",
            "Genehmigen Sie das Update in WSUS, oder blenden Sie es wieder ein. Configuration Manager genehmigt in seinem WSUS nichts; seine Clients brauchen eine andere Quelle oder „installer: external“."),
    DO_CHECK_ENROLMENT(
            "Check that the machine's enrolment for hotpatching has taken effect, for example in Azure Update Manager.",
            "Prüfen Sie, ob die Registrierung des Computers für Hotpatching wirksam ist, etwa in Azure Update Manager."),
    DO_STOP_INSTALLER(
            "Turn off automatic updates and other installers on these machines. If another tool is meant to update the fleet, set 'installer: external'.",
            "Schalten Sie automatische Updates und andere Installationsprogramme auf diesen Computern ab. Soll ein anderes Werkzeug die Flotte aktualisieren, setzen Sie „installer: external“."),
    DO_REMOVE_WITH_OTHER_TOOL(
            "Withdraw the update in the tool that installs it, and remove it with that tool or by hand. Take each machine's slot before you restart it.",
            "Ziehen Sie das Update in dem Tool zurück, das es installiert, und entfernen Sie es mit diesem Tool oder manuell. Fordern Sie vor jedem Neustart den Slot des Computers an."),
    DO_BLOCK_IN_OTHER_TOOL(
            "Withdraw the update in the tool that installs it, and make that tool request a slot first. Then remove the update from these machines, or unblock it.",
            "Ziehen Sie das Update in dem Tool zurück, das es installiert, und lassen Sie dieses Tool zuerst einen Slot anfordern. Entfernen Sie das Update dann von diesen Computern, oder heben Sie die Blockierung auf."),
    DO_CHANGE_FREEZE(
            "The tool that installs the updates gets no slot during the freeze. If the work cannot wait, shorten or remove the freeze.",
            "Das Tool, das die Updates installiert, erhält während der Sperrzeit keinen Slot. Wenn die Arbeit nicht warten kann, verkürzen oder entfernen Sie die Sperrzeit."),
    DO_UNDO_AGAIN(
            "Stop whatever installs it, and then remove it again.",
            "Stoppen Sie das Programm, das es installiert, und entfernen Sie es dann erneut."),
    DO_REACH_SOURCE(
            "Check the machine's connection to Windows Update or WSUS.",
            "Prüfen Sie die Verbindung des Computers zu Windows Update oder WSUS."),
    DO_FREE_SPACE("Free some disk space.", "Geben Sie Speicherplatz frei."),
    DO_CHECK_ROLES(
            "Check why the node's clustered roles cannot move to another node.",
            "Prüfen Sie, warum sich die Clusterrollen des Knotens nicht verschieben lassen."),
    DO_READ_LOG(
            "Look for the cause in the agent's log on the machine.",
            "Suchen Sie die Ursache im Protokoll des Agents auf dem Computer."),
    DO_INSTALL_AGENT(
            "Install the agent from 'hotfleet agent package', or remove the machine from the fleet.",
            "Installieren Sie den Agent aus „hotfleet agent package“, oder entfernen Sie den Computer aus der Flotte."),
    DO_ENABLE_AGENT(
            "Run Install-HotfleetAgent.ps1 -ReportOnly:$false on the machine.",
            "Führen Sie auf dem Computer Install-HotfleetAgent.ps1 -ReportOnly:$false aus."),
    DO_LIFT_HOLD(
            "When the hold is no longer needed, lift it with 'hotfleet hold remove'.",
            "Heben Sie die Sperre mit „hotfleet hold remove“ auf, sobald sie nicht mehr nötig ist."),
    DO_REVIEW_RESTORE(
            "Repeat the decisions that you have made since the backup.",
            "Wiederholen Sie die Entscheidungen, die Sie seit der Sicherung getroffen haben."),
    DO_ANSWER_QUESTION(
            "Upload the table again and answer the question. The machines that are listed get no update until then.",
            "Laden Sie die Tabelle erneut hoch, und beantworten Sie die Frage. Die aufgeführten Computer erhalten bis dahin kein Update."),
    DO_STATE_WITNESS(
            "Enter the cluster’s witness under Services or in the fleet file, or install the current agent on a node, which reports it.",
            "Tragen Sie den Zeugen des Clusters unter Dienste oder in der Flottendatei ein, oder installieren Sie auf einem Knoten den aktuellen Agent, der ihn meldet."),
    UPGRADE_PILOTS(
            "From the next rollout on, pilots get each update first.",
            "Ab dem nächsten Rollout erhalten Piloten jedes Update zuerst."),
    UPGRADE_CLUSTER_SOAK(
            "The nodes of a cluster, and partners, follow each other after 30 minutes.",
            "Die Knoten eines Clusters und Partner folgen einander nach 30 Minuten."),
    UPGRADE_GATE(
            "A rollout stops when its update harms machines.",
            "Ein Rollout stoppt, wenn sein Update Computern schadet."),
    UPGRADE_FINDINGS("A health finding holds its rollout.", "Ein Befund hält seinen Rollout an."),
    UPGRADE_LATE_RINGS(
            "A few late servers no longer cost a later ring its month.",
            "Einzelne verspätete Server kosten einen späteren Ring nicht mehr seinen Monat."),
    UPGRADE_OTHER_UPDATES(
            "The security updates of .NET are still only listed. Should Hotfleet install them?",
            "Die Sicherheitsupdates für .NET werden weiterhin nur aufgelistet. Soll Hotfleet sie installieren?"),
    UPGRADE_ANY_TIME(
            "Some machines have no maintenance window. May they restart at any time?",
            "Einige Computer haben kein Wartungsfenster. Dürfen sie jederzeit neu starten?"),
    UPGRADE_UTC(
            "Some maintenance windows are in UTC. Is that the zone that you meant?",
            "Einige Wartungsfenster gelten in UTC. Ist das die gewünschte Zeitzone?"),
    UPGRADE_WITNESS(
            "Some clusters are assumed to have no witness, or one outside the fleet, until an agent reports it. Is that right?",
            "Für einige Cluster wird kein Zeuge oder einer außerhalb der Flotte angenommen, bis ein Agent ihn meldet. Stimmt das?"),
    UPGRADE_FACTS(
            "Prerequisites that a fleet file omitted are still assumed to pass. If hotpatching is enabled, does your file say “hotpatching: enabled”?",
            "Voraussetzungen, die eine Flottendatei auslässt, gelten weiterhin als erfüllt. Falls Hotpatching aktiviert ist: Enthält Ihre Datei „hotpatching: enabled“?"),
    UPGRADE_HEARTBEATS(
            "No machine has sent a heartbeat yet, so one that fails still counts as up. Can your machines send heartbeats?",
            "Noch kein Computer hat einen Heartbeat gesendet, daher gilt ein ausgefallener weiter als verfügbar. Können Ihre Computer Heartbeats senden?"),
    DO_REVIEW_UPGRADE(
            "Review the new plan. This notice ends when you save the policy, or after five weeks.",
            "Prüfen Sie den neuen Plan. Dieser Hinweis endet, wenn Sie die Richtlinie speichern, oder nach fünf Wochen."),
    DO_CHOOSE_PILOTS(
            "Choose machines that may try updates first, and move them into that ring.",
            "Wählen Sie Computer, die Updates zuerst erproben dürfen, und verschieben Sie sie in diesen Ring."),
    DO_REVIEW_FREEZE(
            "An expedited update or an undo waits for the end of the freeze. If it cannot wait, repeat it and let it pass the freeze. For an expedited restart, allow restarts as well.",
            "Ein beschleunigtes Update oder eine Rücknahme wartet auf das Ende der Sperrzeit. Wenn das zu lange dauert, wiederholen Sie die Aktion mit einer Ausnahme von der Sperrzeit. Für einen beschleunigten Neustart müssen Sie zusätzlich Neustarts erlauben."),
    DO_RESUME_FLEET(
            "No machine is updated while the fleet is paused.",
            "Solange die Flotte angehalten ist, wird kein Computer aktualisiert."),
    DO_UNBLOCK(
            "Unblock the update, or abort the rollout.", "Entsperren Sie das Update, oder brechen Sie den Rollout ab."),
    DO_LENGTHEN_WINDOW("Lengthen the maintenance window.", "Verlängern Sie das Wartungsfenster."),
    DO_SUPPLY_FACTS(
            "'hotfleet machine show' lists the unknown facts and how to read them. Add them to your inventory, and apply it with 'hotfleet apply' or in the console.",
            "„hotfleet machine show“ nennt die unbekannten Angaben und zeigt, wie Sie sie ermitteln. Ergänzen Sie Ihr Inventar, und wenden Sie es mit „hotfleet apply“ oder in der Konsole an."),
    DO_REMOVE_CAUSE(
            "Remove the cause that is named. The rollout then continues by itself.",
            "Beheben Sie die genannte Ursache. Der Rollout läuft dann von selbst weiter."),
    DO_OFFER_EARLIER(
            "Allow the restart with 'hotfleet rollout offer FLEET {0} --machine NAME', or wait for the next release.",
            "Erlauben Sie den Neustart mit „hotfleet rollout offer FLEET {0} --machine NAME“, oder warten Sie auf das nächste Release."),
    DO_READ_PLAN(
            "See what the machines wait for with 'hotfleet plan', or update them with 'hotfleet machine update'.",
            "„hotfleet plan“ zeigt, worauf die Computer warten; „hotfleet machine update“ aktualisiert sie sofort."),
    DO_IMPORT_MONTH(
            "Import the releases with 'hotfleet import --online', or from saved pages with 'hotfleet import FILE'.",
            "Importieren Sie die Releases mit „hotfleet import --online“ oder aus gespeicherten Seiten mit „hotfleet import DATEI“."),
    DO_IMPORT(
            "Import the releases with 'hotfleet import --online', or an out-of-band hotpatch from a file.",
            "Importieren Sie die Releases mit „hotfleet import --online“, einen außerplanmäßigen Hotpatch aus einer Datei."),
    DO_READ_SERVICE_LOG(
            "If this lasts, look for the cause in the log of patch-service.",
            "Falls dies andauert, suchen Sie die Ursache im Protokoll von patch-service."),
    DO_FIND_CAUSE_IN_LOG(
            "Look for the cause in the log of patch-service. The fleet continues by itself once that is fixed.",
            "Suchen Sie die Ursache im Protokoll von patch-service. Sobald sie behoben ist, läuft die Flotte von selbst weiter."),
    DO_READ_STATUS(
            "Run 'hotfleet status' on the server, correct what it names, and run 'hotfleet up'.",
            "Führen Sie auf dem Server „hotfleet status“ aus, beheben Sie den genannten Fehler, und führen Sie „hotfleet up“ aus."),
    DO_REPLACE_CERTIFICATE(
            "Replace the certificate's files. Agents cannot connect after it has expired.",
            "Ersetzen Sie die Dateien des Zertifikats. Nach seinem Ablauf können sich die Agents nicht mehr verbinden."),
    DO_CHECK_BACKUP_FOLDER(
            "Check that the backup folder is writable and has enough space. The backup is retried every 15 minutes.",
            "Prüfen Sie, ob der Sicherungsordner beschreibbar ist und genug Platz hat. Die Sicherung wird alle 15 Minuten wiederholt."),
    DO_CHECK_BACKUP_POD(
            "Check the events and the log of the Deployment postgres-backup, and the free space of its volume.",
            "Prüfen Sie die Ereignisse und das Protokoll des Deployments postgres-backup und den freien Platz seines Volumes."),
    DO_CHECK_INTERNET(
            "Check the server's internet access and its proxy. The import is retried automatically.",
            "Prüfen Sie den Internetzugang des Servers und seinen Proxy. Der Import wird automatisch wiederholt."),
    DO_EXPEDITE("End what holds the machines.", "Beheben Sie, was die Computer aufhält."),
    DO_READ_SELF_TEST(
            "Correct the checks that 'hotfleet machine show' lists as failed.",
            "Beheben Sie die Fehler, die „hotfleet machine show“ auflistet."),
    DO_CHECK_SERVICING(
            "Read the agent's log and CBS.log on the machine. Do not restart or resume it while Windows is still installing.",
            "Lesen Sie das Protokoll des Agents und CBS.log auf dem Computer. Solange Windows installiert, sollten Sie ihn weder neu starten noch fortsetzen."),
    DO_START_ROLES(
            "Bring the roles online. If they may stay offline, accept that on the machine's page or with 'hotfleet machine accept'.",
            "Schalten Sie die Rollen online. Dürfen sie offline bleiben, akzeptieren Sie das auf der Seite des Computers oder mit „hotfleet machine accept“."),
    DO_RESET(
            "Uninstall the agent from the copy. If it replaces the original, use 'hotfleet machine reset', and install the agent from a new package.",
            "Deinstallieren Sie den Agent auf der Kopie. Ersetzt sie das Original, verwenden Sie „hotfleet machine reset“, und installieren Sie den Agent aus einem neuen Paket."),
    DO_ENABLE_UPDATES(
            "Make sure that the Windows Update service can start.",
            "Sorgen Sie dafür, dass der Dienst Windows Update starten kann."),
    DO_SET_CLOCK(
            "Check the time source of the machine and of the Hotfleet server.",
            "Prüfen Sie die Zeitquelle des Computers und des Hotfleet-Servers."),
    DO_ADD_SCRIPT(
            "Give the agent a health script that moves Exchange's active databases away and checks their copies.",
            "Richten Sie für den Agent ein Prüfskript ein, das die aktiven Exchange-Datenbanken verschiebt und ihre Kopien prüft."),
    DO_LIST_GUESTS(
            "Start Hyper-V's management service vmms on the host. Or run 'Invoke-HotfleetAgent.ps1 -IgnoreFailedCheck' there, which allows its restart for an hour.",
            "Starten Sie auf dem Host den Hyper-V-Verwaltungsdienst vmms. Oder führen Sie dort 'Invoke-HotfleetAgent.ps1 -IgnoreFailedCheck' aus, was den Neustart für eine Stunde erlaubt."),
    DO_FIX_POST_SCRIPT(
            "Install a corrected script with -PostScript. Or remove the cause, and run 'Invoke-HotfleetAgent.ps1 -IgnoreFailedCheck' on the machine.",
            "Installieren Sie mit -PostScript ein korrigiertes Skript. Oder beheben Sie die Ursache, und führen Sie auf dem Computer „Invoke-HotfleetAgent.ps1 -IgnoreFailedCheck“ aus."),
    DO_INSTALL_OTHERWISE(
            "See the update and the reason with 'hotfleet machine show', and install it with another tool. A policy can add only the updates of .NET, and none of SQL Server or Exchange.",
            "„hotfleet machine show“ nennt das Update und den Grund. Installieren Sie es mit einem anderen Tool. Eine Richtlinie kann nur die Updates von .NET hinzunehmen, nicht die von SQL Server oder Exchange."),
    DO_TEST_TARGET(
            "Correct the target, and check it with 'hotfleet notify test'.",
            "Korrigieren Sie das Ziel, und prüfen Sie es mit „hotfleet notify test“.");

    @SuppressWarnings("ImmutableEnumChecker") // A record of strings.
    private final Wording wording;

    ProblemText(String english, String german) {
        wording = new Wording(english, german);
    }

    @Override
    public Wording wording() {
        return wording;
    }
}
