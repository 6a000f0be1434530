package io.hotfleet.domain.message;

/// The sentences of a stress test.
public enum StressText implements MessageCode {
    STRESS_TITLE("Stress test of {0}, {1}", "Stresstest von {0}, {1}"),
    STRESS_NO_SUBJECTS(
            "The files state no cluster and no group, so there is nothing to test. List clusters under `clusters`, or in a table's column Cluster, and servers that back each other up under `neverTogether`.",
            "Die Dateien nennen weder Cluster noch Gruppen, daher gibt es nichts zu testen. Nennen Sie Cluster unter `clusters` oder in der Spalte Cluster einer Tabelle, und Server, die einander vertreten, unter `neverTogether`."),
    STRESS_PATCHING_STOPS(
            "Patching alone stops {0}, without any failure.", "Schon das Patchen ohne jeden Ausfall stoppt {0}."),
    STRESS_SUMMARY(
            "{0} of {1} {1|cluster or group|clusters and groups} {0|survives|survive} every single failure on patch night ({2} cases).",
            "{0} von {1} {1|Cluster oder Gruppe|Clustern und Gruppen} {0|übersteht|überstehen} jeden einzelnen Ausfall in der Patchnacht ({2} Fälle)."),
    STRESS_FAILURES("What stops", "Was ausfällt"),
    STRESS_LINE("{0} stops {1}. {2}", "{0} fällt aus, {1}. {2}"),
    STRESS_ALONE("through patching alone, {0}", "allein durch das Patchen, {0}"),
    STRESS_AT_ANY_TIME("if {0}, even without patching", "wenn {0}, auch ohne Patchen"),
    STRESS_CASE("if {0} {1}", "wenn {0}, {1}"),
    STRESS_WHILE("while {0}", "während {0}"),
    STRESS_QUIET("at a quiet moment", "in einem ruhigen Moment"),
    STRESS_CRASHES("{0} crashes", "{0} abstürzt"),
    STRESS_STAYS_DOWN("{0} is down for a day", "{0} einen Tag ausfällt"),
    STRESS_WITNESS_LOST("the witness of {0} is lost", "der Zeuge von {0} ausfällt"),
    STRESS_DOMAIN_FAILS("{0} fails", "{0} ausfällt"),
    STRESS_DRAINS("{0} drains", "{0} Rollen abgibt"),
    STRESS_INSTALLS("{0} installs", "{0} installiert"),
    STRESS_RESTARTS("{0} restarts", "{0} neu startet"),
    STRESS_IS_DOWN("{0} is down with its host", "{0} mit dem Host aus ist"),
    STRESS_RESYNCHRONISES("{0} resynchronises", "{0} synchronisiert"),
    STRESS_FIRST_MINUTE("{0} (first minute)", "{0} (erste Minute)"),
    STRESS_AT_RISK("{0} {0|minute|minutes} at risk.", "{0} {0|Minute|Minuten} gefährdet."),
    STRESS_REMEDY("Remedy: {0}.", "Abhilfe: {0}."),
    STRESS_NO_REMEDY(
            "No setting, witness or further member that was tried helps.",
            "Keine der erprobten Einstellungen, Zeugen und weiteren Mitglieder hilft."),
    STRESS_NO_SOAK_HELPS(
            "No soak or gate that was tried helps.", "Keine der erprobten Einstellungen der Richtlinie hilft."),
    STRESS_REMAINS("It then still stops {0}.", "Ein Ausfall bleibt möglich, {0}."),
    STRESS_SOAK("set clusterSoak: {0}", "clusterSoak: {0} setzen"),
    STRESS_GROUP("put {0} into one neverTogether group", "{0} in eine neverTogether-Gruppe aufnehmen"),
    STRESS_DYNAMIC_QUORUM("switch dynamic quorum on", "das dynamische Quorum einschalten"),
    STRESS_ADD_WITNESS("add a cloud witness", "einen Cloudzeugen hinzufügen"),
    STRESS_MOVE_WITNESS(
            "move the witness to an independent place, such as the cloud",
            "den Zeugen an einen unabhängigen Ort wie die Cloud verlegen"),
    STRESS_OTHER_HOST(
            "move {0} to {1|another host|other hosts} ({2}) in another place",
            "{0} auf {1|einen anderen Host|andere Hosts} ({2}) an einem anderen Ort verschieben"),
    STRESS_ADD_NODES("add {0} {0|node|nodes}", "{0} Knoten hinzufügen"),
    STRESS_ADD_MEMBERS("add {0} {0|member|members}", "{0} {0|Mitglied|Mitglieder} hinzufügen"),
    STRESS_ADD_REPLICAS("add {0} {0|replica|replicas}", "{0} {0|Replikat|Replikate} hinzufügen"),
    STRESS_ELSEWHERE("{0} in another place", "{0}, an einem anderen Ort"),
    STRESS_PAIRS(
            "Pairs stop only if something fails while the partner restarts, which is the price of having two: {0}.",
            "Paare fallen nur aus, wenn während des Neustarts des Partners etwas versagt; das ist der Preis von zwei Mitgliedern: {0}."),
    STRESS_PAIR("{0} ({1} {1|minute|minutes})", "{0} ({1} {1|Minute|Minuten})"),
    STRESS_NOT_TESTED(
            "The patch night of {0} was not tested: {1}.", "Die Patchnacht von {0} wurde nicht getestet: {1}."),
    STRESS_TOO_LARGE("it depends on more than {0} machines", "es hängt von mehr als {0} Computern ab"),
    STRESS_ONE_NODE(
            "a cluster of one node stops with every restart",
            "ein Cluster mit einem Knoten fällt bei jedem Neustart aus"),
    STRESS_NO_UPDATE("the catalogue has no update of {0} for {1}", "der Katalog hat für {1} kein Update von {0}"),
    STRESS_NOT_UPDATED("{0} cannot be updated: {1}", "{0} lässt sich nicht aktualisieren: {1}"),
    STRESS_NOT_OFFERED("no update is offered", "es wird kein Update angeboten"),
    STRESS_FAULTY("Faulty updates", "Fehlerhafte Updates"),
    STRESS_FAULTY_LINE("{0} {1|stops|stop} {2}. {3}", "{0} {1|fällt|fallen} aus, {2}. {3}"),
    STRESS_FAULTY_CASE("if {0} causes {1}", "wenn {0} {1} verursacht"),
    STRESS_A_HOTPATCH("a hotpatch", "ein Hotpatch"),
    STRESS_A_BASELINE("an update with a restart", "ein Update mit Neustart"),
    STRESS_STOP_ERROR("a stop error", "einen Stoppfehler"),
    STRESS_BOOT_LOOP("a boot loop", "eine Startschleife"),
    STRESS_CLUSTER_SERVICE("the Cluster service to stop", "das Ende des Clusterdienstes"),
    STRESS_YEAR("A year of patching", "Ein Jahr Patchen"),
    STRESS_YEAR_FAULTY(
            "A faulty update that passed the pilots could stop {0} {0|cluster or group|clusters or groups} with hotpatching, and {1} without.",
            "Ein fehlerhaftes Update, das die Piloten passiert hat, könnte mit Hotpatching {0} und ohne {1} der Cluster und Gruppen stoppen."),
    STRESS_YEAR_MINUTES(
            "Minutes at risk in a year: {0} with hotpatching, {1} without.",
            "Gefährdete Minuten im Jahr: {0} mit Hotpatching, {1} ohne."),
    STRESS_YEAR_OMITS(
            "The minutes omit what was not tested, or what one node stops at any time: {0}.",
            "Die Minuten enthalten nicht, was ungetestet ist oder jederzeit durch einen Knoten ausfällt: {0}."),
    STRESS_LIMITS(
            "Not simulated: forced quorum, quarantine, capacity, two independent failures, cuts between running sites, the nodes to which guests migrate.",
            "Nicht simuliert: erzwungenes Quorum, Quarantäne, Kapazität, zwei unabhängige Ausfälle, Trennung laufender Standorte, die Zielknoten migrierter Gäste."),
    STRESS_IF("If …", "Wenn …"),
    STRESS_CELL_STOPS("stops", "Ausfall"),
    STRESS_CELL_SERVES("serves", "läuft"),
    STRESS_WORST("Worst case: it stops {0}.", "Schlimmster Fall: Ausfall, {0}."),
    STRESS_GRID_PART("The grid shows {0} of {1} cases.", "Das Raster zeigt {0} von {1} Fällen.");

    @SuppressWarnings("ImmutableEnumChecker") // A record of strings.
    private final Wording wording;

    StressText(String english, String german) {
        wording = new Wording(english, german);
    }

    @Override
    public Wording wording() {
        return wording;
    }
}
