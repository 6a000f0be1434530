package io.hotfleet.domain.message;

/// The sentences of a stress test.
public enum StressText implements MessageCode {
    STRESS_TITLE("Stress test of {0}, with the updates of {1}", "Stresstest von {0} mit den Updates vom {1}"),
    STRESS_NO_SUBJECTS(
            "The files state no cluster and no group, so there is nothing to test. List clusters under `clusters`, or in a table's column Cluster, and servers that back each other up under `neverTogether`.",
            "Die Dateien nennen weder Cluster noch Gruppen, daher gibt es nichts zu testen. Nennen Sie Cluster unter `clusters` oder in der Spalte Cluster einer Tabelle, und Server, die einander vertreten, unter `neverTogether`."),
    STRESS_PATCHING_STOPS(
            "Patching alone stops {0}, without any failure.", "Schon das Patchen ohne jeden Ausfall stoppt {0}."),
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
    STRESS_ARE_DOWN("{0} are down with their host", "{0} mit dem Host aus sind"),
    STRESS_RESYNCHRONISES("{0} resynchronises", "{0} synchronisiert"),
    STRESS_FIRST_MINUTE("{0} (first minute)", "{0} (erste Minute)"),
    STRESS_REMEDY("Remedy: {0}.", "Abhilfe: {0}."),
    STRESS_NO_SOAK_HELPS(
            "No soak or gate that was tried helps.", "Keine der erprobten Einstellungen der Richtlinie hilft."),
    STRESS_REMAINS("It then still stops {0}.", "Ein Ausfall bleibt möglich, {0}."),
    STRESS_SOAK("set clusterSoak: {0}", "clusterSoak: {0} setzen"),
    STRESS_DYNAMIC_QUORUM("switch dynamic quorum on", "das dynamische Quorum einschalten"),
    STRESS_ADD_WITNESS("add a cloud witness", "einen Cloudzeugen hinzufügen"),
    STRESS_MOVE_WITNESS(
            "move the witness to an independent place, such as the cloud",
            "den Zeugen an einen unabhängigen Ort wie die Cloud verlegen"),
    STRESS_ADD_NODES("add {0} {0|node|nodes}", "{0} Knoten hinzufügen"),
    STRESS_ADD_MEMBERS("add {0} {0|member|members}", "{0} {0|Mitglied|Mitglieder} hinzufügen"),
    STRESS_ADD_REPLICAS(
            "add {0} synchronous {0|replica|replicas}", "{0} {0|synchrones Replikat|synchrone Replikate} hinzufügen"),
    STRESS_ELSEWHERE("{0} in another place", "{0}, an einem anderen Ort"),
    STRESS_TOO_LARGE("it depends on more than {0} machines", "es hängt von mehr als {0} Computern ab"),
    STRESS_NO_TIME_LEFT("the time ran out before its turn", "die Zeit war vorher abgelaufen"),
    STRESS_OUT_OF_TIME(
            "The time ran out, so this result is incomplete. {0} The command hotfleet stress has no time limit.",
            "Die Zeit ist abgelaufen, daher ist dieses Ergebnis unvollständig. {0} Der Befehl hotfleet stress hat kein Zeitlimit."),
    STRESS_LACKS_VERDICTS(
            "Some services were not tested, and neither were remedies and faulty updates.",
            "Einige Dienste wurden nicht getestet, ebenso wenig Abhilfen und fehlerhafte Updates."),
    STRESS_LACKS_REMEDIES(
            "Remedies and faulty updates were not tested.", "Abhilfen und fehlerhafte Updates wurden nicht getestet."),
    STRESS_LACKS_FAULTY(
            "Not all faulty updates and further machines were tested, and the risk of a year is unknown.",
            "Nicht alle fehlerhaften Updates und zusätzlichen Computer wurden getestet, und das Risiko eines Jahres ist unbekannt."),
    STRESS_LACKS_EVIDENCE(
            "Some pictures and scenarios with remedies are missing.",
            "Einige Bilder und Szenarien mit Abhilfen fehlen."),
    STRESS_FAULTY_UNTRIED("Not tested: {0}", "Nicht getestet: {0}"),
    STRESS_ONLY_CONTROLLER(
            "{0} is the only known controller of its domain, so each restart stops that domain",
            "{0} ist der einzige bekannte Controller seiner Domäne, daher legt jeder Neustart diese Domäne still"),
    STRESS_ONE_NODE(
            "a cluster of one node stops with every restart",
            "ein Cluster mit einem Knoten fällt bei jedem Neustart aus"),
    STRESS_NO_UPDATE("the catalogue has no update of {0} for {1}", "der Katalog hat für {1} kein Update von {0}"),
    STRESS_NOT_UPDATED("{0} cannot be updated: {1}", "{0} lässt sich nicht aktualisieren: {1}"),
    STRESS_NOT_OFFERED("no update is offered", "es wird kein Update angeboten"),
    STRESS_FAULTY("Faulty updates", "Fehlerhafte Updates"),
    STRESS_FAULTY_CASE("if {0} causes {1}", "wenn {0} {1} verursacht"),
    STRESS_A_HOTPATCH("a hotpatch", "ein Hotpatch"),
    STRESS_A_BASELINE("an update with a restart", "ein Update mit Neustart"),
    STRESS_STOP_ERROR("a stop error", "einen Stoppfehler"),
    STRESS_BOOT_LOOP("a boot loop", "eine Startschleife"),
    STRESS_CLUSTER_SERVICE("the Cluster service to stop", "das Ende des Clusterdienstes"),
    STRESS_OWN_SERVICE("its service to stop", "das Ende des Dienstes"),
    STRESS_YEAR("A year of patching", "Ein Jahr Patchen"),
    STRESS_YEAR_MINUTES(
            "Minutes at risk in a year: {0} with hotpatching, {1} without.",
            "Gefährdete Minuten im Jahr: {0} mit Hotpatching, {1} ohne."),
    STRESS_YEAR_OMITS(
            "The minutes omit what was not tested, or what one node stops at any time: {0}.",
            "Die Minuten enthalten nicht, was ungetestet ist oder jederzeit durch einen Knoten ausfällt: {0}."),
    STRESS_YEAR_ALWAYS(
            "The minutes count only the risk that patching adds. Apart from them, one failure stops {0} at any time.",
            "Die Minuten zählen nur das zusätzliche Risiko des Patchens. Unabhängig davon stoppt ein Ausfall jederzeit {0}."),
    STRESS_IF("If …", "Wenn …"),
    STRESS_CELL_STOPS("stops", "Ausfall"),
    STRESS_CELL_SERVES("serves", "läuft"),
    STRESS_WORST("Worst case: it stops {0}.", "Schlimmster Fall: Ausfall, {0}."),
    STRESS_SUMMARY("{0} {0|service|services}: {1}.", "{0} {0|Dienst|Dienste}: {1}."),
    STRESS_COUNT_ENDANGERED(
            "{0} can be stopped by one failure", "{0} {0|kann|können} durch einen einzigen Fehler ausfallen"),
    STRESS_COUNT_BY_TIME(
            "{0} ({1} at any time, {2} only during patching)", "{0} ({1} jederzeit, {2} nur während des Patchens)"),
    STRESS_COUNT_UNTESTED("{0} could not be tested", "{0} {0|ließ|ließen} sich nicht testen"),
    STRESS_COUNT_PAIRS(
            "{0} {0|is a pair|are pairs}, which one failure stops only during a restart",
            "{0} {0|ist als Paar|sind als Paare} nur während eines Neustarts gefährdet"),
    STRESS_COUNT_SAFE("{0} {0|survives|survive} any one failure", "{0} {0|übersteht|überstehen} jeden Einzelausfall"),
    STRESS_FAILURES("One failure on patch night", "Ein Ausfall in der Patchnacht"),
    STRESS_SERVICE("Service", "Dienst"),
    STRESS_WHAT_STOPS("What stops it", "Was ihn stoppt"),
    STRESS_FREE_REMEDY("Free remedy", "Kostenlose Abhilfe"),
    STRESS_RISK_LEFT("Risk that remains", "Restrisiko"),
    STRESS_IS_OUTAGE("Certain outage", "Sicherer Ausfall"),
    STRESS_IS_SINGLE_POINT("In danger", "Ständig gefährdet"),
    STRESS_IS_AT_RISK("At risk", "Gefährdet"),
    STRESS_IS_NOT_TESTED("Not tested", "Nicht getestet"),
    STRESS_IS_PAIR("Pair", "Paar"),
    STRESS_IS_SAFE("Survives", "Hält stand"),
    STRESS_SENTENCE("{0}.", "{0}."),
    STRESS_STOPS("It stops {0}.", "Er fällt aus, {0}."),
    STRESS_STOPS_FOR("It stops for {0} {0|minute|minutes} {1}.", "Er fällt {0} {0|Minute|Minuten} aus, {1}."),
    STRESS_AS_PAIR(
            "It stops only if something fails while a member, or what it depends on, is patched.",
            "Er fällt nur aus, wenn etwas versagt, während ein Mitglied oder ein von ihm benötigter Computer gepatcht wird."),
    STRESS_NOT_NEEDED("not needed", "nicht nötig"),
    STRESS_NONE_FOUND("none found", "keine gefunden"),
    STRESS_NO_RISK("none", "keines"),
    STRESS_UNKNOWN("unknown", "unbekannt"),
    STRESS_ALWAYS("at all times", "jederzeit"),
    STRESS_OUTAGE_STAYS("the outage is certain", "der Ausfall ist sicher"),
    STRESS_MINUTES("{0} {0|minute|minutes} of the month", "{0} {0|Minute|Minuten} des Monats"),
    STRESS_INSTEAD_OF("{0}, instead of {1}", "{0} statt {1}"),
    STRESS_THEN_PAIR("{0}, as a pair", "{0}, als Paar"),
    STRESS_STILL("it still stops {0}", "er fällt noch aus, {0}"),
    STRESS_ASSUMES("Assumes {0}.", "Annahme: {0}."),
    STRESS_SEPARATE_HOSTS("separate hosts", "getrennte Hosts"),
    STRESS_OWN_HOSTS("{1|a separate host|separate hosts} for {0}", "{1|ein eigener Host|eigene Hosts} für {0}"),
    STRESS_ANTI_AFFINITY("anti-affinity when a host is drained", "Antiaffinität beim Leeren eines Hosts"),
    STRESS_WITNESS_UNKNOWN("no witness for {0}, because none is stated", "kein Zeuge für {0}, da keiner angegeben ist"),
    STRESS_WITNESS_FAILED("no witness for {0}, because it has failed", "kein Zeuge für {0}, da er ausgefallen ist"),
    STRESS_INDEPENDENT_WITNESS("an independent witness for {0}", "ein unabhängiger Zeuge für {0}"),
    STRESS_LOCATION_STAYS_UP(
            "no failure of {0}, where all its members are", "kein Ausfall von {0}, wo alle Mitglieder stehen"),
    STRESS_ONE_DOMAIN("that the controllers are of one domain", "Die Controller gehören zu einer Domäne"),
    STRESS_ONE_DOMAIN_DESPITE_COLUMN(
            "that the controllers are of one domain, although the unread column \"{0}\" has {1}",
            "Die Controller gehören zu einer Domäne, obwohl die nicht gelesene Spalte „{0}“ {1} enthält"),
    STRESS_UNSEEN_RUN("that machines without an agent are up", "Computer ohne Agent laufen"),
    STRESS_IS_DRAINED("{0} is drained", "{0} geleert ist"),
    STRESS_MAY_OVERLAP("{0}, which nothing keeps apart", "{0}, was zugleich geschehen kann"),
    STRESS_DURING_RESTART("during a restart", "während eines Neustarts"),
    STRESS_ALREADY_DOWN(
            "{0} {1|is|are} down, so the service cannot be patched",
            "{0} {1|ist|sind} ausgefallen, daher lässt sich der Dienst nicht patchen"),
    STRESS_GIVE_VOTES("give {0} a vote", "{0} eine Stimme geben"),
    STRESS_ALREADY_STOPPED(
            "{0} {1|is|are} down, which has stopped the service",
            "{0} {1|ist|sind} ausgefallen, und damit auch der Dienst"),
    STRESS_IS_STOPPED("Down now", "Ausgefallen"),
    STRESS_COUNT_STOPPED("{0} {0|is|are} down now", "{0} {0|ist|sind} ausgefallen"),
    STRESS_HOST_HELD(
            "For that reason, {0} cannot restart for updates.", "Deshalb kann {0} nicht für Updates neu starten."),
    STRESS_HOTPATCH_MONTH(
            "In this hotpatch month, servers that may be eligible do not restart. A baseline month has more risks.",
            "In diesem Hotpatch-Monat starten möglicherweise berechtigte Server nicht neu. Ein Baseline-Monat birgt mehr Risiken."),
    STRESS_BRING_BACK("bring {0} back", "{0} wieder in Betrieb nehmen"),
    STRESS_MOVE_TO("move {0} to {1}", "{0} auf {1} verschieben"),
    STRESS_MOVE_TO_LOCATION("move {0} to {1}, which is in {2}", "{0} auf {1} in {2} verschieben"),
    STRESS_MOVE_OUT("move {0} out of {1}", "{0} von {1} wegverschieben"),
    STRESS_MOVE_APART(
            "move {0} out of {1}, and away from the other members",
            "{0} von {1} wegverschieben, getrennt von den anderen Mitgliedern"),
    STRESS_ORDER("add an order with {0} first, and then {1}", "eine Reihenfolge festlegen: erst {0}, dann {1}"),
    STRESS_ADD_HOSTS("add {0} {0|host|hosts} for {1}", "{0} {0|Host|Hosts} für {1} hinzufügen"),
    STRESS_ADD_HOST_NODE("add a node to {0}", "einen Knoten zu {0} hinzufügen"),
    STRESS_MORE_MACHINES("With more machines", "Mit weiteren Computern"),
    STRESS_ALSO("after the free remedy, {0}", "nach der kostenlosen Abhilfe {0}"),
    STRESS_THEN_SURVIVES("{0} to survive any one failure.", "{0}, um jeden Einzelausfall zu überstehen."),
    STRESS_FAULTY_LINE("stops {0}. {1}", "fällt aus, {0}. {1}"),
    STRESS_FAULTY_LIMIT(
            "survives a crash that shows within {0}.",
            "übersteht einen Absturz, der sich früh genug zeigt (Grenze: {0})."),
    STRESS_FAULTY_NO_TIME(
            "survives a crash only if it shows on another machine first.",
            "übersteht einen Absturz nur, wenn er sich zuerst auf einem anderen Computer zeigt."),
    STRESS_FAULTY_BUT("{0} As it is, it {1}", "{0} Unverändert gilt: Er {1}"),
    STRESS_FAULTY_COVERS(
            "These limits cover only stop errors and boot loops. A service that stops while Windows runs was tried with a delay of {0}. A longer soak can cost a window, so check it with a plan.",
            "Diese Grenzen gelten nur für Stoppfehler und Startschleifen. Ein Dienst, der bei laufendem Windows endet, wurde mit einer festen Verzögerung erprobt ({0}). Eine längere Wartezeit kann ein Fenster kosten; prüfen Sie sie mit einem Plan."),
    STRESS_YEAR_FAULTY(
            "A faulty update that passed the pilots and shows after 15 minutes could stop {0} {0|service|services} with hotpatching, and {1} without.",
            "Ein fehlerhaftes Update, das die Piloten passiert hat und sich nach 15 Minuten zeigt, könnte mit Hotpatching {0} und ohne {1} der Dienste stoppen."),
    STRESS_HOSTS("Where the services run", "Wo die Dienste laufen"),
    STRESS_A_HOST("host", "Host"),
    STRESS_A_PLACE("place", "Ort"),
    STRESS_A_WITNESS("witness", "Zeuge"),
    STRESS_STOPS_WITH_IT("{0} {1|stops|stop} with it", "{0} {1|fällt|fallen} mit aus"),
    STRESS_CASES("Cases and timelines", "Fälle und Zeitleisten"),
    STRESS_CASES_MEAN(
            "Each failure is tried as if the update had already passed the earlier rings, so your plan can have later dates.",
            "Jeder Ausfall wird so erprobt, als hätte das Update die früheren Ringe schon passiert; Ihr Plan kann daher spätere Termine haben."),
    STRESS_FAILED_CASES("It stops in {0} of {1} {1|case|cases}.", "Er fällt in {0} von {1} {1|Fall|Fällen} aus."),
    STRESS_LIMITS(
            "Not simulated: forced quorum, quarantine, capacity, asynchronous replicas, storage pools that know about racks, two independent failures, cuts between running sites.",
            "Nicht simuliert: erzwungenes Quorum, Quarantäne, Kapazität, asynchrone Replikate, Speicherpools mit Rack-Fehlerdomänen, zwei unabhängige Ausfälle, Trennung laufender Standorte."),
    STRESS_DOUBTFUL(
            "it is unknown whether these servers are a cluster", "ob diese Server ein Cluster sind, ist unbekannt"),
    STRESS_AT_MINIMUM(
            "it needs {0} members, so none of its {1} can restart",
            "er braucht {0} Mitglieder, daher kann keines der {1} neu starten"),
    STRESS_ONE_MEMBER("that one member is enough", "ein Mitglied genügt"),
    STRESS_RULE_IF_VSPHERE(
            "an anti-affinity rule, if the hosts are in one vSphere cluster",
            "eine Antiaffinitätsregel, falls die Hosts in einem vSphere-Cluster sind"),
    STRESS_RULE_NOT_SHOWN(
            "an anti-affinity rule in the vSphere cluster {0}, which the export does not show",
            "eine Antiaffinitätsregel im vSphere-Cluster {0}, die der Export nicht zeigt"),
    STRESS_WITH_RULE("{0}; add an anti-affinity rule", "{0}; eine Antiaffinitätsregel anlegen"),
    STRESS_FEWER_AT_ONCE("set maxUnavailable: {0}", "maxUnavailable: {0} setzen"),
    STRESS_WITHOUT_SERVICE(
            "{0} {0|server belongs|servers belong} to no cluster or group, so each restart interrupts what {0|it does|they do}.",
            "{0} Server {0|gehört|gehören} zu keinem Cluster und keiner Gruppe, daher unterbricht jeder Neustart {0|seine|ihre} Arbeit."),
    STRESS_MOVES("All moves", "Alle Verschiebungen"),
    STRESS_MOVE_FOR("{0}, for {1}", "{0}, für {1}"),
    STRESS_MOVES_TESTED(
            "These moves were tested together, and with the other free remedies.",
            "Diese Verschiebungen wurden gemeinsam und mit den übrigen kostenlosen Abhilfen getestet."),
    STRESS_MOVES_SUFFICE(
            "Afterwards, every tested service survives or is a pair.",
            "Danach hält jeder getestete Dienst stand oder ist ein Paar."),
    STRESS_MOVES_LEAVE("Afterwards, {0} can still be stopped.", "Danach bleibt ein Ausfall von {0} möglich."),
    STRESS_MOVES_RULES(
            "Add an anti-affinity rule for {0}, or a cluster of hosts may put the members together again.",
            "Legen Sie für {0} je eine Antiaffinitätsregel an, sonst kann ein Hostcluster die Mitglieder wieder zusammenlegen."),
    STRESS_PROPOSED("Proposed groups", "Vorgeschlagene Gruppen"),
    STRESS_PROPOSED_STOPS("{0} would stop if {1} failed.", "{0} fiele mit {1} aus."),
    STRESS_PROPOSED_UNTESTED(
            "Hotfleet guessed {0} {0|group|groups}: {1}. A group gets a verdict once you confirm it with `proposed: false`.",
            "Hotfleet hat {0} {0|Gruppe|Gruppen} vermutet: {1}. Eine Gruppe wird bewertet, sobald Sie sie mit `proposed: false` bestätigen."),
    STRESS_ONLY_GUESSES(
            "No cluster and no confirmed group is known, so there is nothing to test.",
            "Es ist weder ein Cluster noch eine bestätigte Gruppe bekannt, daher gibt es nichts zu testen."),
    STRESS_OR(" or ", " oder "),
    STRESS_GRID_PART("The grid shows {0} of these {1} cases.", "Das Raster zeigt {0} dieser {1} Fälle.");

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
