package io.hotfleet.domain.message;

/// The sentences of a scenario's verdict.
public enum ScenarioText implements MessageCode {
    SCENARIO_TITLE("Scenario {0}, {1} to {2}", "Szenario {0}, {1} bis {2}"),
    SCENARIO_RUNNING("The scenario is running, and has reached {0}.", "Das Szenario läuft; erreichte Zeit: {0}."),
    SCENARIO_PASSED(
            "PASSED. Every expectation was met ({0} {0|machine|machines}, seed {1}).",
            "BESTANDEN. Alle Erwartungen wurden erfüllt ({0} Computer, Startwert {1})."),
    SCENARIO_FAILED(
            "FAILED. {2} {2|expectation was|expectations were} not met ({0} {0|machine|machines}, seed {1}).",
            "NICHT BESTANDEN. {2} {2|Erwartung wurde|Erwartungen wurden} nicht erfüllt ({0} Computer, Startwert {1})."),
    SCENARIO_FAILURES("What failed", "Was fehlschlug"),
    SCENARIO_FIGURES("Figures", "Kennzahlen"),
    SCENARIO_NOTES("Notes", "Hinweise"),
    SCENARIO_FIGURE("Figure", "Kennzahl"),
    SCENARIO_VALUE("Value", "Wert"),
    SCENARIO_LIMIT("Limit", "Grenze"),
    SCENARIO_RESULT("Result", "Ergebnis"),
    SCENARIO_MEANING("What it counts", "Was sie zählt"),
    SCENARIO_COUNTS_QUORUM("times that a cluster lost its quorum", "Quorumverluste der Cluster"),
    SCENARIO_COUNTS_GROUPS("times that a group was down", "Ausfälle einer Gruppe"),
    SCENARIO_COUNTS_MINUTES("minutes in which a cluster did not serve", "Minuten, in denen ein Cluster ausfiel"),
    SCENARIO_COUNTS_RESTARTS("the most restarts of one machine", "die meisten Neustarts eines Computers"),
    SCENARIO_COUNTS_OUTSIDE(
            "ordered restarts outside windows or in freezes", "angeordnete Neustarts zu unerlaubter Zeit"),
    SCENARIO_COUNTS_NOT_UPDATED("machines without the last month's fixes", "Computer ohne die letzten Korrekturen"),
    SCENARIO_COUNTS_HARMED("machines that a faulty update harmed", "durch ein Update beeinträchtigte Computer"),
    SCENARIO_LIMIT_MET("met", "erfüllt"),
    SCENARIO_LIMIT_MISSED("EXCEEDED", "ÜBERSCHRITTEN"),
    SCENARIO_MORE("{0} more are listed in the JSON.", "{0} weitere stehen im JSON."),

    SCENARIO_EXCEEDED("{0} is {1}, but the limit is {2}: {3}.", "{0} ist {1}, die Grenze ist aber {2}: {3}."),
    SCENARIO_SAME_OUTAGE(
            "it adds up all outages, and passed the limit during the one described for {0}",
            "Der Wert summiert alle Ausfälle und überschritt die Grenze während des bei {0} beschriebenen"),
    SCENARIO_GROUP_DOWN(
            "all members of the group {1} were down at {0}: {2}",
            "Am {0} waren alle Mitglieder der Gruppe {1} ausgefallen: {2}"),
    SCENARIO_GROUP_TOO_SMALL(
            "the group {1} needs {3} members, but had fewer at {0}, without {2}",
            "Am {0} hatte die Gruppe {1} ohne {2} weniger als die nötigen {3} Mitglieder"),
    SCENARIO_RESTART("{1} began restart number {2} at {0}", "Am {0} begann {1} den {2}. Neustart"),
    SCENARIO_OUTSIDE_WINDOW(
            "{1} was restarting outside its window at {0}", "Am {0} startete {1} außerhalb des Wartungsfensters neu"),
    SCENARIO_IN_FREEZE(
            "{1} was restarting during the freeze {2} at {0}", "Am {0} startete {1} während der Sperrzeit {2} neu"),
    SCENARIO_NOT_UPDATED(
            "the fixes of {1} were still missing from {2} at {0}",
            "Am {0} fehlten die Korrekturen von {1} noch auf {2}"),
    SCENARIO_HARMED(
            "a faulty update harmed {1}, first at {0}", "Ein fehlerhaftes Update beeinträchtigte {1}, erstmals am {0}"),
    SCENARIO_EVENT_OUTSIDE(
            "{0}: the event never happened, because it is outside the scenario's period.",
            "{0}: Das Ereignis trat nie ein, weil es außerhalb des Zeitraums des Szenarios liegt."),
    SCENARIO_EVENT_UNTRIGGERED(
            "{0}: the event never happened, because {1} did not restart before the event was to end. A hotpatch needs no restart; a baseline month, such as 2026-10, does.",
            "{0}: Das Ereignis trat nie ein, weil {1} nicht vor dessen Ende neu startete. Ein Hotpatch braucht keinen Neustart, ein Baseline-Monat wie 2026-10 dagegen schon."),
    SCENARIO_FAULT_UNUSED(
            "{0}: the fault never struck, because {1} did not reach the step that it affects.",
            "{0}: Der Fehler trat nie auf, weil {1} den betroffenen Schritt nicht erreichte."),
    SCENARIO_NODES_BY_HAND(
            "From {0} on, {1} {2|was|were} changed by hand, so the file alone does not give this result.",
            "Ab dem {0} {2|wurde|wurden} {1} von Hand geändert; die Datei allein ergibt dieses Ergebnis daher nicht."),
    SCENARIO_FLEET_BY_HAND(
            "The fleet was changed by hand in {0} ({1} {1|request|requests}), so the file alone may not give this result. `hotfleet audit` has the details.",
            "Die Flotte wurde in {0} von Hand geändert ({1} {1|Anfrage|Anfragen}); die Datei allein ergibt daher womöglich ein anderes Ergebnis. `hotfleet audit` nennt die Einzelheiten."),
    SCENARIO_OUTAGE("Outage: {0}.", "Ausfall: {0}."),
    SCENARIO_PARTITION(
            "The partition cut {0} off from Hotfleet, but not from its cluster. The verdict counts no outage, but patch-service does. Use `offline` for a node that its cluster loses.",
            "Die Partition trennte {0} von Hotfleet, aber nicht vom Cluster. Das Ergebnis zählt keinen Ausfall, patch-service dagegen schon. Verwenden Sie `offline` für einen Knoten, den sein Cluster verliert."),
    SCENARIO_HOTPATCH_MISSED(
            "At the end, {0} lacked the out-of-band hotpatch {1}, which other machines had. `notUpdated` counts only the regular updates.",
            "Am Ende fehlte auf {0} der außerplanmäßige Hotpatch {1}, den andere Computer hatten. `notUpdated` zählt nur die regulären Updates."),
    SCENARIO_NO_FAILOVER(
            "{0} stayed down with a failed cluster node, because the spare capacity of the other nodes is unknown. A cluster that has enough would start its guests there within minutes, so the figures may be too high.",
            "Für {0} dauerte der Ausfall so lange wie der des Clusterknotens, weil die freie Kapazität der anderen Knoten unbekannt ist. Reicht sie aus, startet ein Cluster seine Gäste dort binnen Minuten. Die Kennzahlen können also zu hoch sein."),
    SCENARIO_COUNTS_DOWN("machines that are down at the end", "am Ende ausgefallene Computer"),
    SCENARIO_DOWN_AT_END("{0} had not returned at {1}", "Am {1} noch ausgefallen: {0}"),
    SCENARIO_OUTAGE_UNJUDGED(
            "Outage: {0}. No limit judges this outage of {1}.",
            "Ausfall: {0}. Keine Grenze bewertet diesen Ausfall von {1}."),
    SCENARIO_UNJUDGED(
            "But {0} {1|was|were} down, which no limit in `expect` judges.",
            "Aber {0} {1|fiel|fielen} aus, was keine Grenze in `expect` bewertet."),
    SCENARIO_EVENT_NO_INSTALLATION(
            "{0}: the event never happened, because {1} began no installation before the event was to end.",
            "{0}: Das Ereignis trat nie ein, weil {1} vor dessen Ende keine Installation begann."),
    SCENARIO_FAULTY_UNMATCHED(
            "{0}: the faulty update {1} matches no machine. Each has another role or product, has it already, or gets another update.",
            "{0}: Das fehlerhafte Update {1} betrifft keinen Computer. Jeder hat eine andere Rolle oder ein anderes Produkt, hat es bereits oder erhält ein anderes Update."),
    SCENARIO_CAUSE("{0}. Cause: {1}", "{0}. Ursache: {1}"),
    SCENARIO_CAUSE_FOR("{0}. Cause for {1}: {2}", "{0}. Ursache bei {1}: {2}"),
    SCENARIO_VOTES(
            "{0} of {1} votes {0|was|were} present, and {2} {2|was|were} needed",
            "{0} von {1} Stimmen {0|war|waren} vorhanden, nötig {2|war|waren} {2}"),
    SCENARIO_DOWN_FOR_UPDATE("{0} was restarting for an update", "{0} startete für ein Update neu"),
    SCENARIO_DOWN_REQUESTED("{0} was restarted by somebody else", "{0} wurde von jemand anderem neu gestartet"),
    SCENARIO_DOWN_STOP_ERROR(
            "{0} had crashed with a stop error of the faulty update",
            "{0} war durch das fehlerhafte Update mit einem Stoppfehler abgestürzt"),
    SCENARIO_DOWN_POWER_LOSS("{0} had lost power", "{0} hatte einen Stromausfall"),
    SCENARIO_DOWN_OFFLINE("{0} was offline", "{0} war offline"),
    SCENARIO_DOWN_SHUTDOWN("{0} was shut down", "{0} war heruntergefahren"),
    SCENARIO_DOWN_BOOT_LOOP(
            "{0} was in a boot loop after the faulty update", "{0} startete nach dem fehlerhaften Update nicht mehr"),
    SCENARIO_DOWN_CLUSTER_SERVICE(
            "the faulty update had stopped the Cluster service of {0}",
            "das fehlerhafte Update hatte den Clusterdienst von {0} beendet"),
    SCENARIO_DOWN_SERVICE(
            "the faulty update had stopped the service of {0}",
            "das fehlerhafte Update hatte den Dienst von {0} beendet"),
    SCENARIO_DOWN_WITH_HOST("{0} was down because its host {1}", "{0} war mit seinem Host ausgefallen ({1})"),
    SCENARIO_DOWN_WITH_CLUSTER(
            "{0} was down because the cluster of its hosts, {1}, had stopped",
            "{0} war mit dem Cluster seiner Hosts ausgefallen ({1})"),
    SCENARIO_SINCE("{0} (since {1})", "{0} (seit dem {1})"),
    SCENARIO_RETURNED(
            "the agent returned the command {0} {0|time|times}, last because {1}",
            "der Agent gab den Befehl {0}-mal zurück, zuletzt mit dem Grund: {1}"),
    SCENARIO_ATTEMPTS_FAILED("the installation failed {0} {0|time|times}", "die Installation schlug {0}-mal fehl"),
    SCENARIO_NO_WINDOW(
            "no maintenance window had time left after the earlier rings and nodes, and the next opens at {0}; lengthen the window or add one",
            "nach den früheren Ringen und Knoten blieb in keinem Wartungsfenster Zeit, und das nächste beginnt am {0}; verlängern Sie das Fenster oder fügen Sie eines hinzu"),
    SCENARIO_NO_TURN(
            "the earlier rings and nodes, with their soaks, took the whole time",
            "die früheren Ringe und Knoten brauchten mit ihren Wartezeiten die ganze Zeit"),
    SCENARIO_MISSED_WINDOW("{0} during the maintenance window at {1}", "{0} (im Wartungsfenster am {1})"),
    SCENARIO_HOTPATCH_INACTIVE(
            "the hotpatch is installed, but not in effect, because VBS does not run",
            "der Hotpatch ist installiert, aber unwirksam, weil VBS nicht läuft"),
    SCENARIO_ROLLOUT_SINCE("Rollout {0}: {1} ({2} since {3})", "Rollout {0}: {1} ({2} seit dem {3})"),
    SCENARIO_ROLLOUT("Rollout {0}: {1}", "Rollout {0}: {1}"),

    STORY_TITLE("What happened", "Was geschah"),
    STORY_EVENT("Event", "Ereignis"),
    STORY_VOTES("Votes", "Stimmen"),
    STORY_VOTES_OF_NODES("{0} of {1}", "{0} von {1}"),
    STORY_VOTES_WITH_WITNESS("{0} of {1} with witness", "{0} von {1} mit Zeuge"),
    STORY_MORE(
            "The JSON lists {0} more {0|event|events}.",
            "Das JSON enthält {0} {0|weiteres Ereignis|weitere Ereignisse}."),
    STORY_LASTED("{0} ({1})", "{0} ({1})"),
    STORY_CUT_SHORT("{0} (interrupted)", "{0} (unterbrochen)"),
    STORY_UNTIL_END("{0} (until the end)", "{0} (bis zum Ende)"),
    STORY_HOTPATCHED("{1} hotpatched {0} without a restart", "Hotpatch {1} ohne Neustart auf {0}"),
    STORY_HOTPATCHED_AND_RESTARTED(
            "{0} got the hotpatch {1}, and restarted for other updates",
            "{0} erhielt den Hotpatch {1} und startete für andere Updates neu"),
    STORY_RESTARTED("{0} restarted", "{0} startete neu"),
    STORY_RESTARTED_FOR("{0} restarted for {1}", "{0} startete für {1} neu"),
    STORY_REMOVED("{0} restarted to remove {1}", "{0} startete neu, um {1} zu entfernen"),
    STORY_NOT_INSTALLED("{0} did not finish installing {1}", "{0} brach die Installation von {1} ab"),
    STORY_POSTPONED_FOR_OTHERS(
            "{0} postponed {1}, because its restart was no longer safe",
            "{0} verschob {1}, weil der Neustart nicht mehr sicher war"),
    STORY_POSTPONED_FOR_HALT(
            "{0} postponed {1} because of a block, hold or freeze",
            "{0} verschob {1} wegen einer Blockierung, Sperre oder Sperrzeit"),
    STORY_WITHDRAWN(
            "{0} did not install {1}, because its rollout had stopped",
            "{0} installierte {1} nicht, weil der Rollout gestoppt war"),
    STORY_POSTPONED_FOR_DISK(
            "{0} postponed {1}, because its disk was full", "{0} verschob {1}, weil der Datenträger voll war"),
    STORY_CRASHED("{0} crashed with a stop error", "{0} stürzte mit einem Stoppfehler ab"),
    STORY_LOST_POWER("{0} lost power", "{0} verlor die Stromversorgung"),
    STORY_OFFLINE("{0} went offline", "{0} fiel aus"),
    STORY_BOOT_LOOP("{0} entered a boot loop", "{0} startete nicht mehr"),
    STORY_LEFT_CLUSTER("the Cluster service of {0} stopped", "der Clusterdienst von {0} fiel aus"),
    STORY_WITH_HOST("{0} went down with {1}", "{0} fiel mit {1} aus"),
    STORY_HARMED("the faulty update began to harm {0}", "das fehlerhafte Update beeinträchtigte {0}"),
    STORY_FAULT("{0} got the fault {1}", "{0} erhielt den Fehler {1}"),
    STORY_FACTS("{0} was set to {1}", "{0} wurde geändert ({1})"),
    STORY_WITNESS_DOWN("the witness of {0} went down", "der Zeuge von {0} fiel aus"),
    STORY_QUORUM_LOST("{0} LOST ITS QUORUM", "{0} VERLOR DAS QUORUM"),
    STORY_POOL_LOST("{0} LOST ITS STORAGE POOL", "{0} VERLOR DEN SPEICHERPOOL"),
    STORY_GROUP_DOWN("the group {0} WAS DOWN", "die Gruppe {0} FIEL AUS"),
    STORY_AT_END("At the end", "Am Ende"),
    STORY_PATCH_MEMORY("Patch memory", "Patch-Speicher"),
    STORY_IS_DOWN("{0} is down", "{0} ist ausgefallen"),
    STORY_VBS_RUNNING("running", "läuft"),
    STORY_VBS_CONFIGURED("not running", "läuft nicht"),
    STORY_VBS_OFF("off", "aus");

    @SuppressWarnings("ImmutableEnumChecker") // A record of strings.
    private final Wording wording;

    ScenarioText(String english, String german) {
        wording = new Wording(english, german);
    }

    @Override
    public Wording wording() {
        return wording;
    }
}
