package io.hotfleet.domain.message;

import org.jspecify.annotations.NullMarked;

/// What is left out of a fleet's tables, and where the set-up departs from them.
@NullMarked
public enum SetupText implements MessageCode {
    GROUP_LEFT_OUT("The patch group \"{0}\" is left out", "Die Patchgruppe „{0}“ wird ausgelassen"),
    SHEET_LEFT_OUT("The sheet \"{0}\" is left out", "Das Blatt „{0}“ wird ausgelassen"),
    CELL_LEFT_OUT("Rows with \"{0}\" are left out", "Zeilen mit „{0}“ werden ausgelassen"),
    MACHINES_LEFT_OUT("These rows are left out", "Diese Zeilen werden ausgelassen"),
    NAMELESS_ROWS_LEFT_OUT("Rows without a name are left out", "Zeilen ohne Namen werden ausgelassen"),
    LEFT_OUT_BUT_REGISTERED(
            "These machines are left out of the tables, but are already in the fleet. They get updates until you retire or prune them",
            "Diese Computer werden in den Tabellen ausgelassen, sind aber bereits in der Flotte. Sie erhalten Updates, bis Sie sie ausmustern oder entfernen"),
    EXEMPT_GROUP_UPDATED(
            "The patch group \"{0}\" seems to be exempt from updates, but its machines get them unless you pass --leave-out auto",
            "Die Patchgruppe „{0}“ scheint von Updates ausgenommen zu sein, aber ihre Computer erhalten sie, wenn Sie nicht --leave-out auto angeben"),
    EXEMPT_CELL_UPDATED(
            "Rows with \"{0}\" seem to be exempt from updates, but their machines get them unless you pass --leave-out auto",
            "Zeilen mit „{0}“ scheinen von Updates ausgenommen zu sein, aber ihre Computer erhalten sie, wenn Sie nicht --leave-out auto angeben"),
    EDITION_2022_OPEN(
            "The edition of Windows Server 2022 is missing, and only Azure Edition has hotpatches",
            "Die Edition von Windows Server 2022 fehlt, und nur die Azure Edition hat Hotpatches"),
    GROUP_NAMES_DAY(
            "The name of the patch group {0} mentions a day, but is not read as a window. Check the window of its ring.",
            "Der Name der Patchgruppe {0} nennt einen Tag, wird aber nicht als Wartungsfenster gelesen. Prüfen Sie das Wartungsfenster ihres Rings."),
    PRODUCT_OPEN(
            "{0}: the files do not show its product or edition, so the wrong update could be installed",
            "{0}: Die Dateien nennen sein Produkt oder seine Edition nicht, sodass das falsche Update installiert werden könnte"),
    NODE_WINDOW_DIFFERS(
            "{0} has the window {1}, but its cluster {2} has {3}; the nodes take turns in one window, so give them the same",
            "{0} hat das Wartungsfenster {1}, sein Cluster {2} aber {3}; die Knoten wechseln sich in einem Wartungsfenster ab, geben Sie ihnen daher dasselbe"),
    NODE_RING_DIFFERS(
            "{0} has the patch group {1}, but its cluster {2} has {3}; the nodes take turns in one ring, so give them the same",
            "{0} hat die Patchgruppe {1}, sein Cluster {2} aber {3}; die Knoten wechseln sich in einem Ring ab, geben Sie ihnen daher dieselbe"),
    CORRECT_OR_LEAVE_OUT(
            "correct these rows, or leave them out with --leave-out machine=NAME",
            "korrigieren Sie diese Zeilen, oder lassen Sie sie mit --leave-out machine=NAME aus"),
    TOO_MANY_DOUBTS(
            "{0} rows cannot be used, but a fleet can leave out at most {1} by name. Answer any open questions, or correct or delete these rows. The first: {2}",
            "{0} Zeilen sind nicht verwendbar, aber eine Flotte kann höchstens {1} namentlich auslassen. Beantworten Sie offene Fragen, oder korrigieren oder löschen Sie diese Zeilen. Die erste: {2}"),
    ADD_RING_OR_LEAVE_OUT(
            "add a ring for such a group to the policy, or leave it out with --leave-out group=NAME",
            "fügen Sie der Richtlinie einen Ring für eine solche Gruppe hinzu, oder lassen Sie sie mit --leave-out group=NAME aus"),
    PILOTS_ARE(
            "The pilots are the servers of {0}. The others wait until these have run an update for {1}, unless that costs them the month.",
            "Die Piloten sind die Server von {0}. Die übrigen warten, bis ein Update dort {1} gelaufen ist, sofern sie das nicht den Monat kostet."),
    PILOTS_BY_WINDOW(
            "These servers get an update first, because they have the earliest window: {0}. If they are no test servers, name others",
            "Diese Server erhalten ein Update zuerst, weil sie das früheste Wartungsfenster haben: {0}. Wenn sie keine Testserver sind, nennen Sie andere"),
    UNGROUPED_JOIN(
            "Servers without a patch group join the ring {0}: {1}",
            "Server ohne Patchgruppe kommen in den Ring {0}: {1}"),
    GROUPS_SHARE_RING(
            "The patch groups {0} share the ring {1}, because one would otherwise delay the other beyond its window.",
            "Die Patchgruppen {0} teilen sich den Ring {1}, weil sonst eine Gruppe die andere über ihr Wartungsfenster hinaus verzögert."),
    OWN_RINGS_COST(
            "With a ring for each group (--rings {0}), each would wait for those before it, also after a delay. Servers that would miss their first window for that: {1} next month, and possibly more in other months or if updates are slow. Servers that could lose an update: {2} instead of {3}.",
            "Mit einem Ring für jede Gruppe (--rings {0}) würde jede auf die vorherigen warten, auch nach einer Verzögerung. Server, die dadurch ihr erstes Wartungsfenster verpassen würden: {1} im nächsten Monat, in anderen Monaten oder bei langsamen Updates möglicherweise mehr. Server, die ein Update verlieren könnten: {2} statt {3}."),
    OWN_RINGS_DELAY(
            "A ring for each group costs servers their first window. To keep the windows, use --group-order {0} in place of --rings; groups may then share a ring.",
            "Ein Ring für jede Gruppe kostet Server ihr erstes Wartungsfenster. Um die Wartungsfenster einzuhalten, verwenden Sie --group-order {0} statt --rings; Gruppen können sich dann einen Ring teilen."),
    OWN_ORDER_DELAYS(
            "Your order of the patch groups costs servers their first window. To keep the windows, use the suggested order: {0}",
            "Ihre Reihenfolge der Patchgruppen kostet Server ihr erstes Wartungsfenster. Um die Wartungsfenster einzuhalten, verwenden Sie die vorgeschlagene Reihenfolge: {0}"),
    CONTROLLERS_ARE_PILOTS(
            "Your first patch groups or test servers include every controller of a domain, so a bad update reaches them untested. Move at least one to a later group: {0}",
            "Ihre ersten Patchgruppen oder Testserver enthalten alle Controller einer Domäne, sodass ein fehlerhaftes Update sie ungetestet erreicht. Verschieben Sie mindestens einen in eine spätere Gruppe: {0}"),
    NO_SERVER_IS_PILOT(
            "No server is among the pilots, and workstations do not test the servers' updates. Add a server to the first patch group or the test servers.",
            "Unter den Piloten ist kein Server, und Arbeitsstationen testen die Updates der Server nicht. Nehmen Sie einen Server in die erste Patchgruppe oder unter die Testserver auf."),
    NAMED_LIKE_CONTROLLERS(
            "These servers are only named like domain controllers, so they restart apart from them, but do not count as their stand-ins. If one is a domain controller, give it that role: {0}",
            "Diese Server heißen nur wie Domänencontroller. Sie starten daher getrennt von diesen neu, gelten aber nicht als deren Ersatz. Wenn einer ein Domänencontroller ist, geben Sie ihm diese Rolle: {0}"),
    WINDOW_IN_OTHER_RING(
            "Servers with the window {0} join the ring {1}, because in their own ring they would miss it or delay others: {2}",
            "Server mit dem Wartungsfenster {0} kommen in den Ring {1}, weil sie es in ihrem eigenen Ring verpassen oder andere verzögern würden: {2}"),
    WINDOW_OF_RING(
            "Servers without a window get that of their ring {0}, {1}: {2}",
            "Server ohne Wartungsfenster erhalten das ihres Rings {0}, {1}: {2}"),
    BATCHES_ADDED(
            "Batches were added, so that a bad update reaches fewer servers: {0}",
            "Es wurden Batches hinzugefügt, damit ein fehlerhaftes Update weniger Server erreicht: {0}"),
    RING_IN_BATCHES("{1} in the ring {0}", "{1} im Ring {0}"),
    RING_IN_SOAKING_BATCHES("{1} in the ring {0}, {2} apart", "{1} im Ring {0}, Abstand: {2}"),
    SCHEDULE_KEPT(
            "In the twelve months from the Patch Tuesday of {0}, no server misses its first window, even with a restart and an update of .NET, if updates take their usual time.",
            "In den zwölf Monaten ab dem Patchday am {0} verpasst kein Server sein erstes Wartungsfenster, auch nicht mit einem Neustart und einem Update für .NET, sofern die Updates die übliche Zeit brauchen."),
    MONTHS_WITH_DELAYS(
            "With a restart and an update of .NET, servers miss their first window in {0} of the next twelve months. Each is listed with the first such month.",
            "Mit einem Neustart und einem Update für .NET verpassen Server in {0} der nächsten zwölf Monate ihr erstes Wartungsfenster. Jeder ist mit dem ersten solchen Monat aufgeführt."),
    SCHEDULE_NOT_COMPARED(
            "The plan was not compared with the windows, because the fleet has more than {0} machines. Read the plan before you resume the fleet.",
            "Der Plan wurde nicht mit den Wartungsfenstern verglichen, weil die Flotte mehr als {0} Computer hat. Lesen Sie den Plan, bevor Sie die Flotte fortsetzen."),
    LATER_THAN_FIRST_WINDOW(
            "Updated on {0} instead of {1}, {2} later, because {3}: {4}",
            "Aktualisiert am {0} statt am {1}, {2} später, weil {3}: {4}"),
    BECAUSE_OF_PILOTS(
            "the pilots and their soak come first", "zuerst die Piloten und ihre Wartezeit an der Reihe sind"),
    BECAUSE_OF_ORDER("the rings have the order that you chose", "die Ringe die von Ihnen gewählte Reihenfolge haben"),
    BECAUSE_OF_TURNS(
            "the machines of a cluster or group take turns, and the window is too short for all",
            "die Computer eines Clusters oder einer Gruppe nacheinander an der Reihe sind und das Wartungsfenster nicht für alle reicht"),
    BECAUSE_OF_HOSTS(
            "a host takes turns with its guests and their partners, and the window is too short for all",
            "ein Host sich mit seinen Gästen und deren Partnern abwechselt und das Wartungsfenster nicht für alle reicht"),
    BECAUSE_OF_WAITS(
            "other servers must be updated first, and the window is too short for all",
            "zuerst andere Server aktualisiert werden müssen und das Wartungsfenster nicht für alle reicht"),
    LONGER_WINDOW_HELPS(
            "To make room for its late servers, let the window {0} end {1} later.",
            "Um Platz für seine verspäteten Server zu schaffen, lassen Sie das Wartungsfenster {0} {1} später enden."),
    LONGER_WINDOW_CLOSES_GAP(
            "The window {0} has a gap, which stays free. Let its last part end later, or give its late servers a window on a following day.",
            "Das Wartungsfenster {0} hat eine Lücke, die frei bleibt. Lassen Sie seinen letzten Teil später enden, oder geben Sie seinen verspäteten Servern ein Wartungsfenster an einem der folgenden Tage."),
    ORDER_COSTS_WINDOW(
            "The order is the cause: if they did not wait for other servers, these would keep their window: {0}. Remove a wait that is not needed, such as one for a cluster, which keeps serving.",
            "Die Reihenfolge ist die Ursache: Wenn sie nicht auf andere Server warten würden, behielten diese ihr Wartungsfenster: {0}. Entfernen Sie eine unnötige Abhängigkeit, etwa die von einem Cluster, der weiterarbeitet."),
    LONGER_WINDOW_FAILS(
            "The window {0} would be too short even with {1} more. Give its late servers a window on a following day.",
            "Das Wartungsfenster {0} wäre selbst dann zu kurz, wenn es {1} länger wäre. Geben Sie seinen verspäteten Servern ein Wartungsfenster an einem der folgenden Tage."),
    EARLIER_PILOTS_HELP(
            "To avoid the wait for the pilots, give the ring {0} an earlier window. In that month, it must be done by {1}.",
            "Um das Warten auf die Piloten zu vermeiden, geben Sie dem Ring {0} ein früheres Wartungsfenster. In diesem Monat muss er bis {1} fertig sein."),
    LATER_WINDOW_HELPS(
            "The window of these servers follows Patch Tuesday too closely for any pilots. To shorten their wait, move it to after the pilots' soak, which in that month ends on {0}: {1}",
            "Das Wartungsfenster dieser Server folgt zu dicht auf den Patchday, als dass Piloten vorangehen könnten. Damit sie kürzer warten, legen Sie es hinter die Wartezeit der Piloten, die in diesem Monat am {0} endet: {1}"),
    NOT_PLANNED("No update can be planned ({0}): {1}", "Es kann kein Update geplant werden ({0}): {1}"),
    GROUP_OF_POOL("pool {0}", "Pool {0}"),
    GROUP_OF_APPLICATION("application {0}, role {1}", "Anwendung {0}, Rolle {1}"),
    GROUP_OF_NAMES("similar names", "ähnliche Namen"),
    GROUP_OF_SERIES("a series of {0} names", "eine Reihe von {0} Namen"),
    GROUP_COSTS_WINDOW(
            "{0}, but taking turns costs a server its window",
            "{0}, aber nacheinander verpasst ein Server sein Wartungsfenster"),
    SIDE_WITHOUT_PARTNER(
            "The roles of these servers suggest a partner, but the tables show none. Which server must stay up while each restarts? Put both into a cluster or a group (neverTogether): {0}",
            "Die Rollen dieser Server deuten auf einen Partner hin, aber die Tabellen zeigen keinen. Welcher Server muss jeweils während des Neustarts verfügbar bleiben? Nehmen Sie beide in einen Cluster oder eine Gruppe (neverTogether) auf: {0}");

    @SuppressWarnings("ImmutableEnumChecker") // A record of strings.
    private final Wording wording;

    SetupText(String english, String german) {
        this.wording = new Wording(english, german);
    }

    @Override
    public Wording wording() {
        return wording;
    }
}
