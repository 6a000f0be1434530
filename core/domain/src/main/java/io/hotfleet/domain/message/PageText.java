package io.hotfleet.domain.message;

import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The console's wording of messages that name a command, an option, a gate or a field of the fleet file. `PAGE_X`
/// replaces the code `X`, and takes the same arguments. A command that the console has no button for is shown after the
/// sentence.
@NullMarked
public enum PageText implements MessageCode {
    PAGE_FROM_LICENSING("registered since {0}", "registriert seit {0}"),
    PAGE_FROM_PATCHING("the update history", "der Updateverlauf"),
    PAGE_FILE_SKIPPED("{0} (the file is skipped)", "{0} (die Datei wird übersprungen)"),
    PAGE_PART_CONTRADICTS("it does not fit the window {0}", "das passt nicht zum Wartungsfenster {0}"),
    PAGE_EXEMPT_GROUP_UPDATED(
            "The patch group \"{0}\" seems to be exempt from updates, but its machines get them unless you leave it out",
            "Die Patchgruppe „{0}“ scheint von Updates ausgenommen zu sein, aber ihre Computer erhalten sie, wenn Sie sie nicht auslassen"),
    PAGE_EXEMPT_CELL_UPDATED(
            "Rows with \"{0}\" seem to be exempt from updates, but their machines get them unless you leave them out",
            "Zeilen mit „{0}“ scheinen von Updates ausgenommen zu sein, aber ihre Computer erhalten sie, wenn Sie sie nicht auslassen"),
    PAGE_CORRECT_OR_LEAVE_OUT(
            "correct these rows, or leave them out", "korrigieren Sie diese Zeilen, oder lassen Sie sie aus"),
    PAGE_ADD_RING_OR_LEAVE_OUT(
            "add a ring for such a group to the policy, or leave it out",
            "fügen Sie der Richtlinie einen Ring für eine solche Gruppe hinzu, oder lassen Sie sie aus"),
    PAGE_OPEN_QUESTION(
            "{0} You can answer when you upload the table.",
            "{0} Sie können antworten, wenn Sie die Tabelle hochladen."),
    PAGE_WITHOUT_OPTION("{0}{2}", "{0}{2}"),
    PAGE_ELIGIBLE(
            "{0} can be hotpatched: it meets all requirements.",
            "{0} ist hotpatchfähig: Alle Voraussetzungen sind erfüllt."),
    PAGE_ELIGIBLE_IF_ON_TRACK(
            "{0} can be hotpatched: it meets all requirements. Its installed update is not specified, and is assumed to be on the hotpatch track.",
            "{0} ist hotpatchfähig: Alle Voraussetzungen sind erfüllt. Das installierte Update ist nicht angegeben; es wird angenommen, dass es zum Hotpatch-Zyklus gehört."),
    PAGE_GATE_UNKNOWN(
            "It is unknown whether {0} can be hotpatched: {1}.", "Ob {0} hotpatchfähig ist, ist unbekannt: {1}."),
    PAGE_GATE_FAILS("{0} cannot be hotpatched: {1}.", "{0} ist nicht hotpatchfähig: {1}."),
    PAGE_GATE_FAILS_WITH_VALUES(
            "{0} cannot be hotpatched: {1} (found: {3}; required: {4}).",
            "{0} ist nicht hotpatchfähig: {1} (gefunden: {3}; erforderlich: {4})."),
    PAGE_CUMULATIVE_ONLY(
            "{0} cannot be hotpatched, because its version of Windows has no hotpatches. It gets the cumulative update each month, with a restart.",
            "{0} ist nicht hotpatchfähig, weil es für diese Windows-Version keine Hotpatches gibt. Der Computer erhält jeden Monat das kumulative Update mit einem Neustart."),
    PAGE_OTHER_GATES("Further requirements are open.", "Weitere Voraussetzungen sind offen."),
    PAGE_OWN_RINGS_COST(
            "Hotfleet also tried a ring for each group, where each waits for those before it. Servers that would then miss their first window: {1} next month, and possibly more later. Servers that could miss an update altogether: {2} with those rings, {3} with the proposed ones.",
            "Hotfleet hat auch einen Ring für jede Gruppe geprüft, bei dem jede auf die vorherigen wartet. Server, die dann ihr erstes Wartungsfenster verpassen würden: {1} im nächsten Monat, später möglicherweise mehr. Server, die ein Update ganz verpassen könnten: {2} mit diesen Ringen, {3} mit den vorgeschlagenen."),
    PAGE_OWN_RINGS_DELAY(
            "A ring for each group costs servers their first window. To keep the windows, go back to the suggested order, and let groups share a ring.",
            "Ein Ring für jede Gruppe kostet Server ihr erstes Wartungsfenster. Um die Wartungsfenster einzuhalten, kehren Sie zur vorgeschlagenen Reihenfolge zurück, und lassen Sie Gruppen einen Ring teilen."),
    PAGE_SIDE_WITHOUT_PARTNER(
            "The roles of these servers suggest a partner, but the tables show none. Which server must stay up while each restarts? Put both into a cluster or a group: {0}",
            "Die Rollen dieser Server deuten auf einen Partner hin, aber die Tabellen zeigen keinen. Welcher Server muss jeweils während des Neustarts verfügbar bleiben? Nehmen Sie beide in einen Cluster oder eine Gruppe auf: {0}"),
    PAGE_WRITE_THE_WINDOW(
            "select each marked cell of the table, and enter its window.",
            "Wählen Sie jede markierte Zelle der Tabelle aus, und geben Sie ihr Wartungsfenster ein."),
    PAGE_FIX_NOT_ADMITTED(
            "{0} has the fix for {1}, but the policy for out-of-band releases excludes it",
            "{0} enthält die Korrektur für {1}, aber die Richtlinie für außerplanmäßige Updates schließt es aus"),
    PAGE_DO_ALLOW_RESTARTS(
            "It is expedited already. Machines that need a restart wait for their window, and for the end of any freeze. To restart them sooner, expedite it again, and allow restarts outside windows and during a freeze. Whatever you do not select again is revoked.",
            "Die Beschleunigung gilt bereits. Server, die einen Neustart brauchen, warten auf ihr Wartungsfenster und auf das Ende jeder Sperrzeit. Sollen sie früher neu starten, beschleunigen Sie erneut, und erlauben Sie Neustarts außerhalb der Wartungsfenster und in Sperrzeiten. Was Sie nicht erneut auswählen, wird widerrufen."),
    PAGE_WHEN_ACCEPT_KNOWN_ISSUE(
            "If the issue does not matter to you, accept {0} under Settings › Policy",
            "Wenn das Problem für Sie keine Rolle spielt, akzeptieren Sie {0} unter Einstellungen › Richtlinie"),
    PAGE_DO_STATE_EXTENDED_UPDATES(
            "Upload your table with a column “Extended Security Updates” that says yes or no, or state it in the fleet file.",
            "Laden Sie Ihre Tabelle mit einer Spalte „Extended Security Updates“ hoch, die ja oder nein enthält, oder geben Sie es in der Flottendatei an."),
    PAGE_DO_BUY_EXTENDED_UPDATES(
            "Upgrade Windows, or license the server and say so in the column “Extended Security Updates” of your table. If it says so already, repair the licence and offer the update again.",
            "Aktualisieren Sie Windows, oder lizenzieren Sie den Server und geben Sie das in der Spalte „Extended Security Updates“ Ihrer Tabelle an. Steht es dort schon, reparieren Sie die Lizenz und bieten Sie das Update erneut an."),
    PAGE_DO_MOVE_GUEST(
            "Move a member to another host, or give a cluster of two nodes a witness. If the service may stop for the restart, allow that under Settings › Policy.",
            "Verschieben Sie ein Mitglied auf einen anderen Host, oder geben Sie einem Cluster mit zwei Knoten einen Zeugen. Wenn der Dienst für den Neustart ausfallen darf, erlauben Sie das unter Einstellungen › Richtlinie."),
    PAGE_REMOVE_BATCHES(
            "in ring {0}, clear the batch size and the time between batches",
            "leeren Sie in Ring {0} die Batchgröße und die Zeit zwischen Batches"),
    PAGE_PRODUCT_NOT_IMPORTED(
            "the update of {0} for {1} has not been imported from Microsoft",
            "das Update von {0} für {1} wurde noch nicht von Microsoft importiert"),
    PAGE_DO_AWAIT_NEXT_WINDOW(
            "Wait for the next window, or select “Update now” on each machine’s page. If an agent did not answer, look for the cause in its log.",
            "Warten Sie auf das nächste Wartungsfenster, oder wählen Sie auf der Seite jedes Computers „Jetzt aktualisieren“. Hat ein Agent nicht geantwortet, suchen Sie die Ursache in seinem Protokoll."),
    PAGE_DO_CONFIRM_ROLES(
            "Under Settings › Policy, choose whether all roles get pilots, or only those that you have declared.",
            "Wählen Sie unter Einstellungen › Richtlinie, ob alle Rollen Piloten erhalten oder nur die von Ihnen angegebenen."),
    PAGE_DO_INSTALL_AGENT(
            "Download the agent under Settings › Set-up and agents, and install it. Or remove the machine from the fleet.",
            "Laden Sie den Agent unter Einstellungen › Einrichtung und Agents herunter, und installieren Sie ihn. Oder entfernen Sie den Computer aus der Flotte."),
    PAGE_DO_LIFT_HOLD(
            "When the hold is no longer needed, lift it under Machines › Holds and blocked updates.",
            "Heben Sie die Sperre unter Computer › Sperren und blockierte Updates auf, sobald sie nicht mehr nötig ist."),
    PAGE_DO_SUPPLY_FACTS(
            "Each machine’s page lists the unknown facts and how to read them. Add them to your inventory, and upload it again.",
            "Die Seite jedes Computers nennt die unbekannten Angaben und zeigt, wie Sie sie ermitteln. Ergänzen Sie Ihr Inventar, und laden Sie es erneut hoch."),
    PAGE_DO_OFFER_EARLIER(
            "Offer the update of {0} again, which allows the restart, or wait for the next release.",
            "Bieten Sie das Update von {0} erneut an, was den Neustart erlaubt, oder warten Sie auf das nächste Release."),
    PAGE_DO_READ_PLAN(
            "The plan shows what the machines wait for. To update one sooner, select “Update now” on its page.",
            "Der Plan zeigt, worauf die Computer warten. Um einen früher zu aktualisieren, wählen Sie auf seiner Seite „Jetzt aktualisieren“."),
    PAGE_DO_IMPORT_MONTH(
            "An administrator can get the updates from Microsoft under Administration.",
            "Ein Administrator kann die Updates unter Verwaltung von Microsoft abrufen."),
    PAGE_DO_IMPORT(
            "Under Administration, an administrator can get the updates from Microsoft, or import an out-of-band hotpatch from a file.",
            "Ein Administrator kann unter Verwaltung die Updates von Microsoft abrufen oder einen außerplanmäßigen Hotpatch aus einer Datei importieren."),
    PAGE_DO_READ_SELF_TEST(
            "Correct the checks that the machine’s page lists as failed.",
            "Beheben Sie die Fehler, die auf der Seite des Computers aufgeführt sind."),
    PAGE_DO_START_ROLES(
            "Bring the roles online. If they may stay offline, accept that on the machine’s page.",
            "Schalten Sie die Rollen online. Dürfen sie offline bleiben, akzeptieren Sie das auf der Seite des Computers."),
    PAGE_DO_RESET(
            "Uninstall the agent from the copy. If it replaces the original, reset the machine on its page, and install the agent from a new package.",
            "Deinstallieren Sie den Agent auf der Kopie. Ersetzt sie das Original, setzen Sie den Computer auf seiner Seite zurück, und installieren Sie den Agent aus einem neuen Paket."),
    PAGE_DO_INSTALL_OTHERWISE(
            "The machine’s page shows the update and the reason. Install it with another tool. A policy can add only the updates of .NET, and none of SQL Server or Exchange.",
            "Die Seite des Computers nennt das Update und den Grund. Installieren Sie es mit einem anderen Tool. Eine Richtlinie kann nur die Updates von .NET hinzunehmen, nicht die von SQL Server oder Exchange."),
    PAGE_DO_TEST_TARGET(
            "Correct the target under Settings › Messages, and send it a test.",
            "Korrigieren Sie das Ziel unter Einstellungen › Nachrichten, und senden Sie einen Test."),
    PAGE_DO_START_CLUSTER_SERVICE(
            "Start the cluster service on the machine, and read the cluster’s log if it stops again.",
            "Starten Sie den Clusterdienst auf dem Computer, und lesen Sie das Clusterprotokoll, falls er erneut endet.",
            "Start-ClusterNode"),
    PAGE_DO_ENABLE_AGENT(
            "On the machine, allow the agent to install updates:",
            "Erlauben Sie dem Agent auf dem Computer, Updates zu installieren:",
            ".\\Install-HotfleetAgent.ps1 -ReportOnly:$false"),
    PAGE_STRESS_OUT_OF_TIME(
            "The time ran out, so this result is incomplete. {0} On the command line, the stress test has no time limit.",
            "Die Zeit ist abgelaufen, daher ist dieses Ergebnis unvollständig. {0} In der Befehlszeile hat der Stresstest kein Zeitlimit."),
    PAGE_DO_READ_STATUS(
            "On the Hotfleet server, correct what this command reports, and then start Hotfleet again:",
            "Beheben Sie auf dem Hotfleet-Server, was dieser Befehl meldet, und starten Sie Hotfleet dann erneut:",
            "hotfleet status"),
    PAGE_DO_LIST_GUESTS(
            "Start Hyper-V’s management service on the host. Or run this there, which allows its restart for an hour:",
            "Starten Sie auf dem Host den Hyper-V-Verwaltungsdienst. Oder führen Sie dort Folgendes aus, was den Neustart für eine Stunde erlaubt:",
            "Invoke-HotfleetAgent.ps1 -IgnoreFailedCheck"),
    PAGE_DO_FIX_POST_SCRIPT(
            "Install the agent again with a corrected script. Or remove the cause, and run this on the machine:",
            "Installieren Sie den Agent erneut mit einem korrigierten Skript. Oder beheben Sie die Ursache, und führen Sie auf dem Computer Folgendes aus:",
            "Invoke-HotfleetAgent.ps1 -IgnoreFailedCheck"),
    PAGE_WINDOWS_SOURCE_FAULT(
            "The update source rejected the request. On WSUS, look for the cause in SoftwareDistribution.log, and check this limit:",
            "Die Updatequelle hat die Anfrage abgelehnt. Suchen Sie bei WSUS die Ursache in SoftwareDistribution.log, und prüfen Sie diesen Grenzwert:",
            "maxInstalledPrerequisites"),
    PAGE_LASTS_UNTIL_RESTART(
            "{0}; this lasts until the machine is restarted",
            "{0}; das bleibt so, bis der Computer neu gestartet wird"),
    PAGE_RESTART_FORBIDDEN(
            "it cannot install the hotpatch of {0}, and the policy forbids a restart instead",
            "der Computer kann den Hotpatch für {0} nicht installieren, und die Richtlinie verbietet einen Neustart an seiner Stelle"),
    PAGE_OTHER_UPDATE_SCHEDULED(
            "{0} is missing, and is installed only as the policy for other security updates schedules it",
            "{0} fehlt und wird nur installiert, wenn die Richtlinie für weitere Sicherheitsupdates es vorsieht"),
    PAGE_BUILD_NUMBER_MISSING(
            "{0}; {1} has no build number, so {2} must be installed first. If it contains that update, import it again with its build number, and let it replace the present entry",
            "{0}; {1} hat keine Buildnummer, daher muss zuerst {2} installiert werden. Enthält es dieses Update, importieren Sie es erneut mit seiner Buildnummer, und ersetzen Sie damit den vorhandenen Eintrag"),
    PAGE_STRESS_NO_SUBJECTS(
            "The fleet has no cluster and no group, so there is nothing to test. Name the clusters, and the servers that back each other up, in a column of your table.",
            "Die Flotte enthält weder Cluster noch Gruppen, daher gibt es nichts zu testen. Nennen Sie die Cluster und die Server, die einander vertreten, in einer Spalte Ihrer Tabelle."),
    PAGE_STRESS_SOAK(
            "set the soak time between cluster nodes to {0}",
            "die Beobachtungszeit zwischen Clusterknoten auf {0} setzen"),
    PAGE_STRESS_FEWER_AT_ONCE(
            "limit the members that may be unavailable to {0}", "die Mitglieder, die fehlen dürfen, auf {0} begrenzen"),
    PAGE_STRESS_PROPOSED_UNTESTED(
            "Hotfleet guessed {0} {0|group|groups}: {1}. A group gets a verdict once you confirm it.",
            "Hotfleet hat {0} {0|Gruppe|Gruppen} vermutet: {1}. Eine Gruppe wird bewertet, sobald Sie sie bestätigen."),
    PAGE_SCENARIO_FLEET_BY_HAND(
            "The fleet was changed by hand in {0} ({1} {1|request|requests}), so the file alone may not give this result. The audit trail has the details.",
            "Die Flotte wurde in {0} von Hand geändert ({1} {1|Anfrage|Anfragen}); die Datei allein ergibt daher womöglich ein anderes Ergebnis. Das Überwachungsprotokoll nennt die Einzelheiten."),
    PAGE_SCENARIO_PARTITION(
            "The partition cut {0} off from Hotfleet, but not from its cluster. The verdict counts no outage, but patch-service does. Take a node offline if its cluster is to lose it.",
            "Die Partition trennte {0} von Hotfleet, aber nicht vom Cluster. Das Ergebnis zählt keinen Ausfall, patch-service dagegen schon. Schalten Sie einen Knoten offline, wenn sein Cluster ihn verlieren soll."),
    PAGE_SCENARIO_HOTPATCH_MISSED(
            "At the end, {0} lacked the out-of-band hotpatch {1}, which other machines had. Only the regular updates count as missing.",
            "Am Ende fehlte auf {0} der außerplanmäßige Hotpatch {1}, den andere Computer hatten. Als fehlend zählen nur die regulären Updates."),
    PAGE_SCENARIO_UNJUDGED(
            "But {0} {1|was|were} down, which no limit of the scenario judges.",
            "Aber {0} {1|fiel|fielen} aus, was keine Grenze des Szenarios bewertet.");

    private static final String PREFIX = "PAGE_";

    /// The replacements that are shared, or need no words.
    private static final Map<String, MessageCode> OTHER_REPLACEMENTS = Map.ofEntries(
            Map.entry(WindowText.IGNORABLE.name(), CommonText.VERBATIM),
            Map.entry(ColumnText.KEEPING_A_STATE.name(), CommonText.VERBATIM),
            Map.entry(ColumnText.PROPOSING_YES.name(), PAGE_OPEN_QUESTION),
            Map.entry(ColumnText.PROPOSING_NO.name(), PAGE_OPEN_QUESTION),
            Map.entry(ColumnText.PROPOSING_NEITHER.name(), PAGE_OPEN_QUESTION),
            Map.entry(ColumnText.WITH_OPTION.name(), PAGE_WITHOUT_OPTION));

    @SuppressWarnings("ImmutableEnumChecker") // A record of strings.
    private final Wording wording;

    private final @Nullable String command;

    PageText(String english, String german) {
        this(english, german, null);
    }

    PageText(String english, String german, @Nullable String command) {
        wording = new Wording(english, german);
        this.command = command;
    }

    public static Message withoutOptions(Message message) {
        MessageCode replacement = replacement(message);
        return new Message(
                replacement == null ? message.code() : replacement.name(),
                message.arguments().stream()
                        .map(one -> one instanceof Message inner ? withoutOptions(inner) : one)
                        .toList());
    }

    /// What the user has to type for a message or its parts, because [#withoutOptions] leaves it out of the sentence.
    public static Stream<String> commands(Message message) {
        Stream<String> own =
                replacement(message) instanceof PageText text ? Stream.ofNullable(text.command) : Stream.empty();
        return Stream.concat(
                own,
                message.arguments().stream()
                        .flatMap(one -> one instanceof Message inner ? commands(inner) : Stream.empty()));
    }

    private static @Nullable MessageCode replacement(Message message) {
        return MessageCodes.ALL.getOrDefault(PREFIX + message.code(), OTHER_REPLACEMENTS.get(message.code()));
    }

    @Override
    public Wording wording() {
        return wording;
    }
}
