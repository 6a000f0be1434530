package io.hotfleet.domain.message;

/// Why a machine or a cluster has to wait.
public enum WaitText implements MessageCode {
    // Unknown facts
    NO_ENTITLEMENT(
            "{0} has no entitlement; check that it is registered in licensing-service",
            "{0} hat keine Berechtigung; prüfen Sie, ob der Computer in licensing-service registriert ist"),
    ENTITLEMENT_EXPIRED(
            "the entitlement of {0} expired at {1}; check that licensing-service is available",
            "die Berechtigung von {0} ist am {1} abgelaufen; prüfen Sie, ob licensing-service verfügbar ist"),
    ELIGIBILITY_UNKNOWN(
            "it is unknown whether {0} can be hotpatched; it waits until its update source shows that, or an inventory has its missing facts",
            "ob {0} hotpatchfähig ist, ist unbekannt; der Computer wartet, bis seine Updatequelle das zeigt oder ein Inventar die fehlenden Angaben enthält",
            "it is unknown whether {0} can be hotpatched; report the facts for {1} to licensing-service"),
    HOTPATCH_MISSING(
            "the catalogue has no hotpatch for {0}; import it, or install the cumulative update instead",
            "der Katalog enthält keinen Hotpatch für {0}; importieren Sie ihn, oder installieren Sie stattdessen das kumulative Update"),
    TRACK_UNKNOWN(
            "it is unknown whether {0} is on the hotpatch track; wait for its agent to report, or register it again with its installed updates",
            "ob {0} im Hotpatch-Zyklus ist, ist unbekannt; warten Sie auf die Meldung des Agents, oder registrieren Sie den Computer erneut mit seinen installierten Updates"),
    INSTALLED_UNKNOWN(
            "it is unknown whether {0} has {1}; wait for its agent to report, import its installed update, or register it again with a known one",
            "ob {1} auf {0} installiert ist, ist unbekannt; warten Sie auf die Meldung des Agents, importieren Sie das installierte Update, oder registrieren Sie den Computer erneut mit einem bekannten"),
    OTHER_PRODUCT(
            "the agent of {0} reports build {1}, which is not a build of {2}; record its present product",
            "der Agent von {0} meldet Build {1}, der nicht zu {2} gehört; tragen Sie sein jetziges Produkt ein"),
    KNOWN_AFTER_REMOVAL(
            "its next update is planned once it has reported its build after the removal",
            "das nächste Update wird geplant, sobald der Computer nach dem Entfernen seinen Build gemeldet hat"),
    CATALOGUE_BEHIND(
            "the catalogue lacks the last Patch Tuesday of {0}, so the policy cannot be applied; import it",
            "im Katalog fehlt der letzte Patchday für {0}, daher lässt sich die Richtlinie nicht anwenden; importieren Sie ihn"),
    NEVER_SEEN(
            "{0} has never sent a heartbeat; install its agent, or remove it from the fleet",
            "{0} hat noch nie einen Heartbeat gesendet; installieren Sie den Agent, oder entfernen Sie den Computer aus der Flotte"),
    HEARTBEAT_AWAITED("waiting for a heartbeat from {0}", "ein Heartbeat von {0} steht aus"),
    // Commands
    RESULT_OVERDUE("{0} has not reported the result for {1}", "{0} hat das Ergebnis für {1} nicht gemeldet"),
    INSTALLATION_AWAITED(
            "waiting for {0} to install {1}",
            "{0} ist mit der Installation von {1} an der Reihe", "{0} has not reported the result for {1}"),
    REMOVAL_AWAITED(
            "waiting for {0} to remove {1}",
            "{0} ist mit dem Entfernen von {1} an der Reihe", "{0} has not reported the result for {1}"),
    RESTART_AWAITED(
            "waiting for {0} to restart",
            "{0} ist mit dem Neustart an der Reihe", "{0} has not reported the result for {1}"),
    DOWN_WITHOUT_RESULT(
            "{0} is down and has not reported the result for {1}",
            "{0} ist offline und hat das Ergebnis für {1} nicht gemeldet"),
    REQUESTED_RESTART("the requested restart", "den angeforderten Neustart"),
    RESTART_FOR_FIXES("the restart for fixes", "den Neustart für die Korrekturen"),
    LASTS_UNTIL_RESTART(
            "{0}; this lasts until the machine is restarted, for example with 'hotfleet machine restart'",
            "{0}; das bleibt so, bis der Computer neu gestartet wird, etwa mit „hotfleet machine restart“"),
    THE_RESTART("the restart", "den Neustart"),
    DEFERRED("{0} deferred {1}: {2}", "{0} hat {1} zurückgestellt: {2}"),
    NO_REASON_REPORTED("no reason was reported", "es wurde kein Grund gemeldet"),
    WITHDRAWN_UNTIL(
            "{0} may have started a restart that was withdrawn; waiting for its result, at most until {1}",
            "{0} hat möglicherweise einen zurückgezogenen Neustart begonnen; auf das Ergebnis wird höchstens bis {1} gewartet"),
    WITHDRAWN_UNTIL_REPORT(
            "{0} may have started a restart that was withdrawn; waiting for its result, or any report after {1}",
            "{0} hat möglicherweise einen zurückgezogenen Neustart begonnen; erwartet wird das Ergebnis oder eine Meldung nach dem {1}"),
    RETRY_DUE(
            "its last attempt failed, and the next is due at {0}",
            "der letzte Versuch ist fehlgeschlagen, der nächste folgt am {0}"),
    RETRY("{0} failed on {1} and will be retried", "{0} ist auf {1} fehlgeschlagen und wird erneut versucht"),
    REMOVAL_FAILED(
            "{0} failed {1} times to remove {2}; remove the update manually",
            "{0} konnte {2} in {1} Versuchen nicht entfernen; entfernen Sie das Update manuell"),
    RETURNED_AFTER_UNDO(
            "{1} has returned to {0} after its undo, and is removed again only on request",
            "{1} ist nach der Rücknahme auf {0} zurückgekehrt und wird nur auf Anforderung erneut entfernt"),
    NOT_REMOVABLE("Windows cannot remove {1} from {0}: {2}", "Windows kann {1} nicht von {0} entfernen: {2}"),
    LATER_BUILDS_ON("{0} has {1}, which builds on {2}", "{0} hat {1}, das auf {2} aufbaut"),
    UPDATE_UNKNOWN_FOR_UNDO("it is unknown whether {0} has {1}", "es ist unbekannt, ob {0} {1} hat"),
    SPARED_AFTER_UNDO(
            "has removed a later update, and does not restart for this one",
            "hat ein späteres Update entfernt und startet für dieses nicht neu"),
    AGENT_REMOVES_ONLY_HOTPATCHES(
            "the agent of {0} can uninstall only hotpatches; update the agent, or remove {1} manually",
            "der Agent von {0} kann nur Hotpatches deinstallieren; aktualisieren Sie ihn, oder entfernen Sie {1} manuell"),
    AGENT_CANNOT_UNINSTALL(
            "the agent of {0} does not support uninstalling; update the agent, or remove {1} manually",
            "der Agent von {0} kann keine Updates deinstallieren; aktualisieren Sie ihn, oder entfernen Sie {1} manuell"),
    MACHINE_DOWN("{0} is down", "{0} ist offline"),
    REMOVES_WHEN_BACK(
            "{0} is down and will remove {1} when it is back",
            "{0} ist offline und entfernt {1}, sobald der Computer wieder läuft"),
    INSTALLS_WHEN_BACK(
            "{0} is down and will get {1} when it is back",
            "{0} ist offline und erhält {1}, sobald der Computer wieder läuft"),
    EXTERNAL_INSTALLER("another tool installs the updates", "ein anderes Tool installiert die Updates"),
    EXTERNAL_INSTALLATION(
            "waiting for another tool to install the update on {0}",
            "ein anderes Tool muss das Update auf {0} installieren"),
    LEFT_TO_OTHER_TOOL(
            "Hotfleet removes nothing while another tool installs the updates; remove {1} from {0} with that tool or by hand",
            "Hotfleet entfernt nichts, solange ein anderes Tool die Updates installiert; entfernen Sie {1} mit diesem Tool oder manuell von {0}"),
    EXTERNAL_REMOVAL(
            "waiting for another tool to remove the update from {0}",
            "ein anderes Tool muss das Update von {0} entfernen"),
    // Clusters
    NODES_DOWN(
            "{0} {1|is|are} down; a node goes down only while all others are up",
            "{0} {1|ist|sind} offline; ein Knoten startet nur neu, während alle anderen laufen"),
    WITNESS_OFFLINE(
            "the witness is offline, so the cluster or its storage pool needs {0} for quorum",
            "der Zeuge ist offline, daher braucht der Cluster oder sein Speicherpool {0} für das Quorum"),
    QUESTION_IS_OPEN(
            "{0} is held until the question about the column \"{1}\" is answered",
            "{0} wird zurückgehalten, bis die Frage zur Spalte „{1}“ beantwortet ist"),
    WITNESS_IS_UNKNOWN(
            "while {0} restarts, the cluster {1} depends on its witness, whose place is unknown; state its witness and the share’s server, or let a node’s agent report them",
            "während {0} neu startet, hängt der Cluster {1} von seinem Zeugen ab, dessen Ort unbekannt ist; geben Sie den Zeugen und den Server der Freigabe an, oder lassen Sie beides vom Agent eines Knotens melden"),
    WITNESS_FAILED(
            "an agent reports that the witness of {0} is not online; bring it online, or replace it",
            "ein Agent meldet, dass der Zeuge von {0} nicht online ist; schalten Sie ihn online, oder ersetzen Sie ihn"),
    POOL_NEEDS_WITNESS(
            "Microsoft requires a witness for this Storage Spaces Direct pool before {0} restarts; add a witness",
            "Microsoft verlangt für diesen Pool von „Direkte Speicherplätze“ einen Zeugen, bevor {0} neu startet; fügen Sie einen Zeugen hinzu"),
    CLUSTER_QUORUM(
            "the cluster would lose quorum without {0}; {1}", "der Cluster würde ohne {0} das Quorum verlieren; {1}"),
    ADD_VOTE("give another node a vote", "geben Sie einem weiteren Knoten eine Stimme"),
    ENABLE_DYNAMIC_QUORUM(
            "enable dynamic quorum, or add a witness or a vote",
            "aktivieren Sie das dynamische Quorum, oder fügen Sie einen Zeugen oder eine Stimme hinzu"),
    WITNESS_QUORUM(
            "{0} would lose quorum without its witness on {1}; move the witness or add a vote",
            "{0} würde ohne den Zeugen auf {1} das Quorum verlieren; verschieben Sie den Zeugen, oder fügen Sie eine Stimme hinzu"),
    COORDINATION_OFF(
            "the fleet's policy has coordination switched off, so cluster nodes are not protected",
            "die Richtlinie der Flotte schaltet die Koordination aus, daher sind Clusterknoten nicht geschützt"),
    CLUSTER_SOAK_UNTIL("{0} is in its soak time until {1}", "{0} ist bis {1} in der Beobachtungszeit"),
    GROUP_SOAK(
            "{0} waits until the first of its partners has soaked the update",
            "{0} wartet, bis die Beobachtungszeit des ersten Partners abgelaufen ist"),
    GROUP_SOAK_UNTIL(
            "{0} waits until {1} for the first of its partners to soak the update",
            "{0} wartet bis {1} auf die Beobachtungszeit des ersten Partners"),
    RELATED_SOAK_OR_WINDOW(
            "{0} waits for the soak or the window of a related machine",
            "{0} wartet auf die Beobachtungszeit oder das Wartungsfenster eines zugehörigen Computers"),
    CLUSTER_SOAK("{0} is in its soak time between two nodes", "{0} ist in der Beobachtungszeit zwischen zwei Knoten"),
    // Related machines and the order
    WOULD_RESTART_TOO("would restart at the same time", "würde gleichzeitig neu starten"),
    RESTARTS_FIRST("{0} restarts first, and {1}", "{0} startet zuerst neu, und {1}"),
    RELATED_MACHINE("{0} {1}, and {2}", "{0} {1}, und {2}"),
    IS_BEING_UPDATED("is being updated", "wird gerade aktualisiert"),
    IS_RESTARTING("has not completed its restart", "hat seinen Neustart nicht abgeschlossen"),
    HOLDS_SLOT("holds a restart slot ({0}, until {1})", "hat eine Neustartfreigabe ({0}, bis {1})"),
    IS_DOWN("is down", "ist offline"),
    IS_PAUSED_NODE("is paused", "ist angehalten"),
    IS_SILENT("has no recent heartbeat", "hat keinen aktuellen Heartbeat"),
    IS_UNKNOWN_AFTER_RESTORE(
            "is in an unknown state after the restore", "ist seit der Wiederherstellung in einem unbekannten Zustand"),
    NODE_OF_WITNESSED(
            "it is a node of {0}, whose witness this machine hosts",
            "er ist ein Knoten von {0}, dessen Zeuge auf diesem Computer liegt"),
    HOSTS_WITNESS("it hosts the witness of {0}", "auf ihm liegt der Zeuge von {0}"),
    SAME_CLUSTER("both are nodes of cluster {0}", "beide sind Knoten des Clusters {0}"),
    SAME_GROUP("both are in group {0}", "beide gehören zur Gruppe {0}"),
    SAME_LIMITED_GROUP(
            "group {0} can spare only {1} of its members at a time",
            "die Gruppe {0} kann nur {1} ihrer Mitglieder gleichzeitig entbehren"),
    SAME_PROPOSED_GROUP("both are in the proposed group {0}", "beide gehören zur vorgeschlagenen Gruppe {0}"),
    GROUP_TOO_SMALL(
            "group {0} needs {1} members, and only {2} are in the fleet; add a member, or lower its minimum",
            "die Gruppe {0} braucht {1} Mitglieder, und nur {2} gehören zur Flotte; fügen Sie ein Mitglied hinzu, oder senken Sie ihr Minimum"),
    SAME_CLAIM("both report that they are nodes of cluster {0}", "beide melden sich als Knoten des Clusters {0}"),
    IS_OUTSIDE_CLUSTER("has left its cluster", "hat seinen Cluster verlassen"),
    BOTH_CONTROLLERS("both are domain controllers", "beide sind Domänencontroller"),
    COMES_FIRST("it comes first in the order", "er kommt in der Reihenfolge zuerst"),
    COMES_LATER(
            "it needs this machine, which comes first in the order",
            "er braucht diesen Computer, der in der Reihenfolge zuerst kommt"),
    UPDATED_AFTER("{0} is updated after {1}", "{0} folgt in der Reihenfolge auf {1}"),
    FIRST_UNHEALTHY(
            "{0}, which {1}; accept that machine in {2} to continue",
            "{0}, und dieser {1}; akzeptieren Sie ihn in {2}, um fortzufahren"),
    FIRST_FAILED(
            "{0}, on which {1} has failed; offer it again, or skip that machine in {2}",
            "{0}, auf dem {1} fehlgeschlagen ist; bieten Sie das Update erneut an, oder überspringen Sie den Computer in {2}"),
    FIRST_PENDING("{0}, which does not have {1} yet", "{0}, dem {1} noch fehlt"),
    FIRST_HOLDS_SLOT(
            "{0}, which has not returned its restart slot", "{0}, der seine Neustartfreigabe nicht zurückgegeben hat"),
    // Windows and slots
    WINDOW_AWAITED("{0} waits for its maintenance window", "{0} wartet auf sein Wartungsfenster"),
    WINDOW_CLOSED("the window of {0} is from {1} to {2}", "das Wartungsfenster von {0} dauert vom {1} bis zum {2}"),
    WINDOW_ENDED("its maintenance window has ended", "das Wartungsfenster ist zu Ende"),
    WINDOW_TOO_SHORT(
            "{0} on {1} takes up to {2} minutes, but the maintenance window has only {3}",
            "{0} dauert auf {1} bis zu {2} Minuten, das Wartungsfenster aber nur {3}"),
    MAY_NOT_RESTART("{0} may not restart: {1}.", "{0} darf nicht neu starten: {1}."),
    SLOT_TAKEN(
            "{0} has not released its slot ({1}, until {2})",
            "{0} hat seine Neustartfreigabe nicht zurückgegeben ({1}, bis {2})"),
    SLOT_OF_PEER("{0} of {1} would go down with it", "{0} aus {1} würde gleichzeitig ausfallen"),
    TOO_MANY_SLOTS(
            "{0} machines would hold a slot, and the policy allows {1}",
            "{0} Computer hätten eine Neustartfreigabe, die Richtlinie erlaubt aber nur {1}"),
    SLOT_IN_OTHER_GROUP(
            "it already holds a slot in another FleetLock group",
            "der Computer hat bereits eine Neustartfreigabe in einer anderen FleetLock-Gruppe"),
    // Updates that are not offered
    NO_LONGER_OFFERED("{0} is no longer offered to the machine", "Hotfleet bietet dem Computer {0} nicht mehr an"),
    CONFIRMED_NOT_OFFERED(
            "the confirmed update is no longer offered to the machine",
            "das bestätigte Update wird dem Computer nicht mehr angeboten"),
    COMMAND_CLOSED("its command is no longer open", "der Befehl ist nicht mehr offen"),
    NO_LONGER_FITS(
            "the work no longer fits the maintenance window", "die Arbeit passt nicht mehr in das Wartungsfenster"),
    NO_LONGER_REQUESTED("the request was cancelled", "die Anforderung wurde zurückgezogen"),
    NOT_CONFIRMED(
            "{0} is due now, and was not confirmed; make a new request",
            "{0} ist jetzt fällig, wurde aber nicht bestätigt; erstellen Sie eine neue Anforderung"),
    DECLINED(
            "{0} was skipped, removed or given up on this machine; offer it again first",
            "{0} wurde auf diesem Computer übersprungen, entfernt oder aufgegeben; bieten Sie es zuerst erneut an"),
    DECLINED_IN_ROLLOUT(
            "the update of {0} was skipped on {1} or removed from it; offer it again first",
            "das Update aus {0} wurde auf {1} übersprungen oder entfernt; bieten Sie es zuerst erneut an"),
    SKIPPED_IN_ROLLOUT(
            "an operator has skipped the machine in {0}", "der Computer wurde in {0} von einem Operator übersprungen"),
    GIVEN_UP(
            "the update failed on every attempt, or was removed from the machine",
            "das Update ist bei jedem Versuch fehlgeschlagen oder wurde vom Computer entfernt"),
    MONTH_WITHHELD(
            "the policy or the update source withholds the update of {0}",
            "die Richtlinie oder die Updatequelle hält das Update für {0} zurück"),
    THIS_MONTH_WITHHELD(
            "the policy or the update source withholds this month from the machine",
            "die Richtlinie oder die Updatequelle hält das Update dieses Monats für den Computer zurück"),
    REPLACED(
            "the update source has replaced {0} with a later release",
            "die Updatequelle hat {0} durch ein neueres Release ersetzt"),
    REPLACED_BY(
            "the update source of {0} has replaced {1} with {2}, which the machine may not install now",
            "die Updatequelle von {0} hat {1} durch {2} ersetzt, das der Computer jetzt nicht installieren darf"),
    ONLY_LATER_OFFERED(
            "the update source offers only a later release", "die Updatequelle bietet nur ein neueres Release an"),
    RESTART_AFTER_WINDOW(
            "its maintenance window has ended, so the restart waits for the next one",
            "sein Wartungsfenster ist zu Ende, daher wartet der Neustart auf das nächste"),
    SLOTS_IN_USE(
            "the policy allows {0} machines at a time, and that many are being updated",
            "die Richtlinie erlaubt {0} Computer gleichzeitig, und so viele werden gerade aktualisiert"),
    OUT_OF_SUPPORT(
            "it is out of support: its servicing has ended, and it has no Extended Security Updates",
            "er wird nicht mehr unterstützt: Seine Wartung ist beendet, und er hat keine erweiterten Sicherheitsupdates (ESU)"),
    KNOWN_ISSUE_HELD(
            "it skips {0}, because of a known issue: {1}", "er überspringt {0} wegen eines bekannten Problems: {1}"),
    RESTART_FORBIDDEN(
            "it cannot install the hotpatch of {0}, and the policy (ifRestartNeeded: hold) forbids a restart instead",
            "der Computer kann den Hotpatch für {0} nicht installieren, und die Richtlinie (ifRestartNeeded: hold) verbietet einen Neustart an seiner Stelle"),
    OTHER_UPDATE_SCHEDULED(
            "{0} is missing, and is installed only as policy.otherUpdates schedules it",
            "{0} fehlt und wird nur installiert, wenn policy.otherUpdates es vorsieht"),
    OTHER_UPDATE_ORDER(
            "{0} is updated after {1}, which does not have its other updates yet",
            "{0} folgt in der Reihenfolge auf {1}, dem seine sonstigen Updates noch fehlen"),
    OTHER_UPDATE_FAILED(
            "no machine runs well with {0}; block it, or accept {1} in {2} to try another machine",
            "kein Computer läuft fehlerfrei mit {0}; blockieren Sie das Update, oder akzeptieren Sie {1} in {2}, um es auf einem anderen zu erproben"),
    OTHER_UPDATE_TRIED("{0} tries {1} first", "{0} erprobt {1} zuerst"),
    OTHER_UPDATE_OWED(
            "earlier machines in ring {0} do not have {1} yet", "früheren Computern in Ring {0} fehlt {1} noch"),
    OTHER_ROLLOUT("{0} depends on an update of another rollout", "{0} benötigt ein Update aus einem anderen Rollout"),
    OTHER_ROLLOUT_FIRST(
            "{0} first waits for the update of another rollout: {1}",
            "{0} wartet zuerst auf das Update eines anderen Rollouts: {1}"),
    BUILD_NUMBER_MISSING(
            "{0}; {1} has no build number, so {2} must be installed first. If it contains that update, import it again with its build number and --replace",
            "{0}; {1} hat keine Buildnummer, daher muss zuerst {2} installiert werden. Enthält es dieses Update, importieren Sie es erneut mit seiner Buildnummer und --replace"),
    EARLIER_MACHINES("earlier machines are not done: {0}", "frühere Computer sind noch nicht fertig: {0}"),
    AFTER_THE_PLAN(
            "its turn does not come before the end of this plan",
            "der Computer ist erst nach dem Ende dieses Plans an der Reihe");

    @SuppressWarnings("ImmutableEnumChecker") // A record of strings.
    private final Wording wording;

    WaitText(String english, String german) {
        wording = new Wording(english, german);
    }

    WaitText(String english, String german, String api) {
        wording = new Wording(english, german, api);
    }

    @Override
    public Wording wording() {
        return wording;
    }
}
