package io.hotfleet.domain.message;

import org.jspecify.annotations.NullMarked;

/// The questions about the columns of a table. Each takes the headings, and an example of their cells.
@NullMarked
public enum ColumnText implements MessageCode {
    ASK_WINDOW(
            "Should the maintenance window be read from {0}? It would be, for example, {1}.",
            "Soll das Wartungsfenster aus {0} gelesen werden? Es wäre zum Beispiel {1}."),
    ASK_UNREADABLE_WINDOW(
            "Do the cells under {0} limit when servers restart? They cannot be read as a maintenance window: {1}.",
            "Schränken die Zellen unter {0} ein, wann Server neu starten? Sie lassen sich nicht als Wartungsfenster lesen: {1}."),
    ASK_ORDER(
            "Is the column {0} the order of restarts ({1})? It would apply among servers with the same ring and window, and a failed server would delay those after it.",
            "Ist die Spalte {0} die Reihenfolge der Neustarts ({1})? Sie würde unter Servern mit demselben Ring und Wartungsfenster gelten, und ein fehlgeschlagener Server würde die folgenden verzögern."),
    ASK_NEEDS(
            "Does the column {0} say which server needs which ({1})? A restart would then respect the holds of the servers that it interrupts, and reconnect them afterwards. Otherwise, it is only the order of restarts within a ring and window.",
            "Gibt die Spalte {0} an, welcher Server welchen benötigt ({1})? Ein Neustart würde dann die Sperren der Server beachten, die er unterbricht, und sie danach neu verbinden. Andernfalls ist sie nur die Reihenfolge der Neustarts innerhalb eines Rings und Wartungsfensters."),
    ASK_STATE(
            "Does the column {0} say which servers are in service, so that the others are left out? These states are not known to mean in service: {1}.",
            "Sagt die Spalte {0}, welche Server in Betrieb sind, sodass die übrigen ausgelassen werden? Diese Zustände gelten nicht als in Betrieb: {1}."),
    ASK_CLUSTER(
            "Does the column {0} name failover clusters or pairs, whose servers must restart one at a time? It has {1}.",
            "Nennt die Spalte {0} Failovercluster oder Paare, deren Server nacheinander neu starten müssen? Sie enthält {1}."),
    ASK_PARTNERS(
            "Does the column {0} name servers that must never restart together? It has {1}.",
            "Nennt die Spalte {0} Server, die nie gleichzeitig neu starten dürfen? Sie enthält {1}."),
    ASK_HYPERVISOR(
            "Is the column {0} the cluster of the hypervisor on which the servers run? It is read as their own failover cluster, so these are updated one at a time: {1}.",
            "Ist die Spalte {0} der Cluster des Hypervisors, auf dem die Server laufen? Sie wird als deren eigener Failovercluster gelesen, daher werden diese nacheinander aktualisiert: {1}."),
    ASK_INSTANCE(
            "In the column {0}, is the part before the backslash the server, as for an instance of SQL Server? It is read as a domain: {1}.",
            "Ist in der Spalte {0} der Teil vor dem umgekehrten Schrägstrich der Server, wie bei einer Instanz von SQL Server? Er wird als Domäne gelesen: {1}."),
    ASK_SYSTEM(
            "Does the column {0} show what the servers run now? It has {1}.",
            "Zeigt die Spalte {0}, was derzeit auf den Servern läuft? Sie enthält {1}."),
    ASK_ZONE(
            "Is the column {0} the time zone of the maintenance windows? It has {1}.",
            "Ist die Spalte {0} die Zeitzone der Wartungsfenster? Sie enthält {1}."),
    ASK_OTHER_HOURS(
            "Is the column {0} the maintenance window? It may instead have hours of use, forbidden hours or a second window, which Hotfleet does not follow: {1}.",
            "Ist die Spalte {0} das Wartungsfenster? Sie kann stattdessen Nutzungszeiten, Sperrzeiten oder ein zweites Fenster enthalten, die Hotfleet nicht befolgt: {1}."),
    ASK_EXEMPT(
            "Does the column {0} exempt these servers from updates or restarts, so that they are left out? It has {1}.",
            "Nimmt die Spalte {0} diese Server von Updates oder Neustarts aus, sodass sie ausgelassen werden? Sie enthält {1}."),
    ASK_EDITION(
            "Do these servers run Windows Server 2022 Standard or Datacenter? {0} does not rule out Azure Edition, which has hotpatches: {1}.",
            "Läuft auf diesen Servern Windows Server 2022 Standard oder Datacenter? {0} schließt die Azure Edition nicht aus, die Hotpatches hat: {1}."),
    ASK_SUGGESTED_SYSTEM(
            "Do these servers run what the export shows under {0}? It may show an older version than the installed one: {1}.",
            "Läuft auf diesen Servern, was der Export unter {0} zeigt? Er kann eine ältere als die installierte Version zeigen: {1}."),
    ASK_PATCH_GROUPS(
            "Does the column {0} name the patch groups, which get an update one after another? It has {1}.",
            "Nennt die Spalte {0} die Patchgruppen, die ein Update nacheinander erhalten? Sie enthält {1}."),
    ASK_ENVIRONMENT(
            "Does the column {0} tell test servers from production, so that they get an update first? It has {1}.",
            "Unterscheidet die Spalte {0} Testserver von der Produktion, sodass sie ein Update zuerst erhalten? Sie enthält {1}."),
    ASK_DOUBTFUL_CLUSTER(
            "Should the servers of these clusters under {0} only restart one at a time, without counting as a failover cluster? The cells may as well name a hypervisor cluster or another group: {1}.",
            "Sollen die Server dieser Cluster unter {0} nur nacheinander neu starten, ohne als Failovercluster zu gelten? Die Zellen können ebenso einen Hypervisor-Cluster oder eine andere Gruppe nennen: {1}."),
    ASK_VALUES("Do the cells under {0} mean this: {1}?", "Bedeuten die Zellen unter {0} Folgendes: {1}?"),
    ASK_POOL(
            "Does the column {0} name the pools of a load balancer, of which half may restart at a time? It has {1}.",
            "Nennt die Spalte {0} die Pools eines Lastenausgleichs, von denen jeweils die Hälfte neu starten darf? Sie enthält {1}."),
    ASK_DOMAIN(
            "Does the column {0} name the domains of the servers? It has {1}.",
            "Nennt die Spalte {0} die Domänen der Server? Sie enthält {1}."),
    ASK_IN_SERVICE(
            "Are the servers with these states under {0} in service, so that they get updates? It has {1}.",
            "Sind die Server mit diesen Zuständen unter {0} in Betrieb, sodass sie Updates erhalten? Sie enthält {1}."),
    ROW_NOT_A_SERVER(
            "The row describes no machine in use with a supported version of Windows",
            "Die Zeile beschreibt keinen genutzten Computer mit einer unterstützten Windows-Version"),
    ASK_ROLES(
            "Does the column {0} name the roles of the servers? It has {1}.",
            "Nennt die Spalte {0} die Rollen der Server? Sie enthält {1}."),
    ASK_CORES(
            "Is the column {0} the number of cores for which hotpatching is priced? It has {1}.",
            "Ist die Spalte {0} die Zahl der Kerne, nach der Hotpatching berechnet wird? Sie enthält {1}."),
    ASK_WITNESS(
            "Does the column {0} describe the witnesses of the clusters? It has {1}.",
            "Beschreibt die Spalte {0} die Zeugen der Cluster? Sie enthält {1}."),
    WITNESS_UNCLEAR(
            "The witness of {1} stays unknown, because the column \"{0}\" does not name one cloud, disk or file share outside its nodes",
            "Der Zeuge von {1} bleibt unbekannt, weil die Spalte „{0}“ nicht eindeutig Cloud, Datenträger oder eine Dateifreigabe außerhalb seiner Knoten nennt"),
    ROWS_MAY_BE_TWO_SERVERS(
            "{0} is also in {1}, where \"{2}\" is {3} instead of {4}. If these are two servers, give each its full name",
            "{0} steht auch in {1}, wo „{2}“ {3} statt {4} ist. Wenn es zwei Server sind, geben Sie jedem seinen vollständigen Namen"),
    NAMES_MAY_BE_HOSTS(
            "{0} has several virtual machines, so the column {1} may list hosts",
            "{0} hat mehrere virtuelle Computer, daher enthält die Spalte {1} möglicherweise Hosts"),
    NAMES_ARE_NO_MACHINES(
            "does not seem to list machines in its column Name",
            "scheint in der Spalte Name keine Computer aufzuführen"),
    NAMES_NOT_FOUND(
            "has no column with machine names, only {0}: rename one of them to name",
            "hat keine Spalte mit Computernamen, nur {0}: Benennen Sie eine davon in name um"),
    NAME_IS_RANGE(
            "These names look like ranges, but each is read as one machine. Give every machine its own row",
            "Diese Namen sehen wie Bereiche aus, werden aber jeweils als ein Computer gelesen. Geben Sie jedem Computer eine eigene Zeile"),
    CLUSTER_EXPECTED("the name of a failover cluster, or nothing", "den Namen eines Failoverclusters oder nichts"),
    /// The second argument is advice for the command line, which the console omits.
    WITH_OPTION("{0}{1}{2}", "{0}{1}{2}"),
    ASK_NAME(
            "Does the column {0} have the names of the servers, as Windows knows them? It has {1}.",
            "Enthält die Spalte {0} die Namen der Server, wie Windows sie kennt? Sie enthält {1}."),
    ASK_HOST(
            "Does the column {0} name the hosts on which the servers run, and with which they go down? It has {1}.",
            "Nennt die Spalte {0} die Hosts, auf denen die Server laufen und mit denen sie ausfallen? Sie enthält {1}."),
    ASK_SITE(
            "Does the column {0} name sites, whose servers can fail together? It has {1}.",
            "Nennt die Spalte {0} Standorte, deren Server gemeinsam ausfallen können? Sie enthält {1}."),
    ASK_RACK(
            "Does the column {0} name racks, whose servers can fail together? It has {1}.",
            "Nennt die Spalte {0} Racks, deren Server gemeinsam ausfallen können? Sie enthält {1}."),
    PLACE_UNCLEAR(
            "The column \"{0}\" has no single valid name for these servers, so their place stays unknown",
            "Die Spalte „{0}“ enthält für diese Server keinen einzelnen gültigen Namen, daher bleibt ihr Ort unbekannt"),
    STATE_THE_SYSTEM(
            "state their product and edition in a table, or leave them out.",
            "Geben Sie Produkt und Edition in einer Tabelle an, oder lassen Sie die Server aus."),
    KEEPING_A_STATE(
            "{0} If one of these states is in service, answer yes and add: {1}",
            "{0} Wenn einer dieser Zustände in Betrieb bedeutet, antworten Sie mit Ja und ergänzen Sie: {1}"),
    ORDER_NEEDS_ONE_WINDOW(
            "The order of restarts applies only among servers with exactly the same window, so it does not hold between these servers and the others",
            "Die Reihenfolge der Neustarts gilt nur unter Servern mit genau demselben Wartungsfenster, also nicht zwischen diesen Servern und den übrigen"),
    ORDER_HAS_CYCLE(
            "The table's order would make these servers wait in a circle, or for a node of their own cluster, so those waits do not apply",
            "Nach der Reihenfolge der Tabelle würden diese Server im Kreis oder auf einen Knoten ihres eigenen Clusters warten, daher gelten diese Abhängigkeiten nicht"),
    NO_PARTNERS_FOUND(
            "The column \"{0}\" keeps no servers apart, because no cell names a cluster or a partner, as \"Cluster SQLCL01\" or \"Partner of FS01\" would",
            "Die Spalte „{0}“ trennt keine Server, weil keine Zelle einen Cluster oder Partner nennt, wie etwa „Cluster SQLCL01“ oder „Partner von FS01“"),
    IGNORED_BUT_EXEMPTING(
            "\"{0}\" ignored except for cells that exempt a server, such as \"{1}\"",
            "„{0}“ ignoriert, außer Zellen wie „{1}“, die einen Server ausnehmen"),
    QUOTED_HEADING("\"{0}\"", "„{0}“"),
    PROPOSING_YES("{0} Yes (proposed): {1} No: {2}", "{0} Ja (vorgeschlagen): {1} Nein: {2}"),
    PROPOSING_NO("{0} Yes: {1} No (proposed): {2}", "{0} Ja: {1} Nein (vorgeschlagen): {2}"),
    PROPOSING_NEITHER("{0} Yes: {1} No: {2}", "{0} Ja: {1} Nein: {2}"),
    WRITE_THE_WINDOW(
            "explain each cell, as in --value 'HEADING: CELL=saturday'. For codes, pass --column window=HEADING and --value 'HEADING: CELL=3rd saturday 22:00-02:00'; or write such windows into one column of a CSV file or workbook.",
            "Erklären Sie jede Zelle, etwa mit --value 'ÜBERSCHRIFT: ZELLE=Samstag'. Geben Sie für Kürzel --column window=ÜBERSCHRIFT und --value 'ÜBERSCHRIFT: ZELLE=3. Samstag 22:00-02:00' an, oder schreiben Sie solche Wartungsfenster in eine Spalte einer CSV-Datei oder Arbeitsmappe."),
    SYSTEM_FOUND_BY_CELLS("operating system read from \"{0}\"", "Betriebssystem aus „{0}“ gelesen");

    @SuppressWarnings("ImmutableEnumChecker") // A record of strings.
    private final Wording wording;

    ColumnText(String english, String german) {
        wording = new Wording(english, german);
    }

    @Override
    public Wording wording() {
        return wording;
    }
}
