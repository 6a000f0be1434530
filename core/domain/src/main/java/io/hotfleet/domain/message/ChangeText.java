package io.hotfleet.domain.message;

import java.util.stream.Stream;

/// The preview of a change. A field or a value finds its constant by its name.
public enum ChangeText implements MessageCode {
    SETTING_BECOMES("{0}: {2} instead of {1}", "{0}: {2} statt {1}"),
    VALUE_NONE("none", "keine Angabe"),
    VALUE_TRUE("yes", "ja"),
    VALUE_FALSE("no", "nein"),
    VALUE_AUTO("automatic", "automatisch"),
    VALUE_ALL("all", "alle"),
    VALUE_HOTPATCH_ONLY("hotpatches only", "nur Hotpatches"),
    VALUE_FALL_BACK("install the cumulative update", "kumulatives Update installieren"),
    VALUE_BY_ROLE("by role", "nach Rolle"),
    VALUE_HOLD("hold", "zurückhalten"),
    VALUE_WARN("warn", "warnen"),
    VALUE_REPORT("only list them", "nur auflisten"),
    VALUE_WITH_RESTART("install with the next restart", "beim nächsten Neustart installieren"),
    VALUE_INSTALL("install", "installieren"),
    VALUE_STOP("stop", "stoppen"),
    VALUE_UNDO("stop and uninstall", "stoppen und deinstallieren"),
    VALUE_KEEP("wait for the window", "auf das Wartungsfenster warten"),
    VALUE_IGNORE("at any time", "jederzeit"),
    VALUE_WAIT("later rings wait", "spätere Ringe warten"),
    VALUE_CONTINUE("later rings keep their last window", "spätere Ringe behalten ihr letztes Wartungsfenster"),
    VALUE_EXTERNAL("another tool", "ein anderes Werkzeug"),
    VALUE_DECLARED("only declared ones", "nur deklarierte"),
    VALUE_OUT_OF_BAND_NONE("none", "keine"),
    VALUE_FILE_SHARE("file share", "Dateifreigabe"),
    VALUE_DISK("disk", "Datenträger"),
    FIELD_WINDOW("Maintenance window", "Wartungsfenster"),
    FIELD_RING("Ring", "Ring"),
    FIELD_HOLD("Hold", "Sperre"),
    FIELD_CLUSTER("Cluster", "Cluster"),
    FIELD_PRODUCT("Product", "Produkt"),
    FIELD_ROLES("Roles", "Rollen"),
    FIELD_KB("Installed update", "Installiertes Update"),
    FIELD_WITNESS("Witness", "Zeuge"),
    FIELD_RUNS_ON("Host", "Host"),
    FIELD_MIGRATES("Moves to another node", "Wechselt auf einen anderen Knoten"),
    FIELD_APPLICATION("Application", "Anwendung"),
    FIELD_NEEDS("Needs", "Benötigt"),
    FIELD_SITE("Site", "Standort"),
    FIELD_RACK("Rack", "Rack"),
    FIELD_FAILS_TOGETHER("Fails together with", "Fällt aus mit"),
    FIELD_WITNESS_PLACE("Place of the witness", "Ort des Zeugen"),
    FIELD_WITNESS_HOST("Host of the witness", "Server des Zeugen"),
    FIELD_CLUSTERED_ROLES("Clustered roles", "Clusterrollen"),
    FIELD_WITHOUT_VOTE("Nodes without a vote", "Knoten ohne Stimme"),
    FIELD_STORAGE_SPACES_DIRECT("Storage Spaces Direct", "Direkte Speicherplätze"),
    FIELD_DYNAMIC_QUORUM("Dynamic quorum", "Dynamisches Quorum"),
    FIELD_MACHINES("Members", "Mitglieder"),
    FIELD_MAX_UNAVAILABLE("Members unavailable at once", "Gleichzeitig nicht verfügbare Mitglieder"),
    FIELD_MIN_AVAILABLE("Members that the service needs", "Mitglieder, die der Dienst braucht"),
    FIELD_PROPOSED("Only proposed", "Nur vorgeschlagen"),
    ONE_BEFORE_OTHER("{0} before {1}", "{0} vor {1}"),
    RING_SHARE("up to {0}% of the rest", "bis {0} % der übrigen"),
    RING_SOAK_SETTING("soak {0}", "Wartezeit {0}"),
    RING_PER_ROLE("{0} of each role", "{0} je Rolle"),
    RING_ASSIGNED_ONLY("only assigned machines", "nur zugeordnete Rechner"),
    RING_NO_PILOTS("no pilots", "keine Piloten"),
    RING_BATCH("{0}% at a time, {1} apart", "jeweils {0} %, Abstand {1}"),
    VALUE_UP_TO("up to {0}", "bis zu {0}"),
    VALUE_UNCHANGED_ITEMS("{0} unchanged {0|entry|entries}", "{0} {0|unveränderter Eintrag|unveränderte Einträge}"),
    VALUE_ANY_TIME("any time", "jederzeit"),
    VALUE_WINDOW_OF_RING("that of its ring", "das seines Rings"),
    VALUE_OF_RING("{0}, from its ring", "{0}, von seinem Ring"),
    VALUE_IN_FLEET("in the fleet", "in der Flotte"),
    VALUE_RETIRED("retired", "ausgemustert"),
    FIELD_MACHINE("Machine", "Server"),
    FIELD_UPDATE_SOURCE("Update source", "Updatequelle"),
    FIELD_DOMAIN("Domain", "Domäne"),
    FIELD_KIND("Kind of group", "Art der Gruppe"),
    FIELD_ASSUMPTIONS("Assumptions", "Annahmen"),
    EDIT_AND_FILES("{0}: {1} (the files: {2})", "{0}: {1} (laut Dateien: {2})"),
    OPEN_NOW("The window is open now, until {0}. {1}", "Das Fenster ist gerade geöffnet, bis {0}. {1}"),
    NEXT_THREE_OPENINGS("Next openings: {0}", "Nächste Termine: {0}"),
    LOSES_WINDOW(
            "These machines lose their maintenance window, and may restart at any time: {0}",
            "Diese Server verlieren ihr Wartungsfenster und können jederzeit neu starten: {0}"),
    LOSES_GROUP(
            "These groups no longer keep all their machines apart: {0}",
            "Diese Gruppen halten nicht mehr alle ihre Server auseinander: {0}"),
    LOSES_GROUP_LIMIT(
            "These groups allow more of their members to be unavailable: {0}",
            "Diese Gruppen erlauben, dass mehr ihrer Mitglieder ausfallen: {0}"),
    LOSES_QUORUM_SETTING(
            "These clusters lose their witness, its host, or another setting that protects their quorum: {0}",
            "Diese Cluster verlieren ihren Zeugen, dessen Server oder eine andere Einstellung, die ihr Quorum schützt: {0}"),
    LOSES_MACHINES(
            "These machines leave the fleet, and get no more updates: {0}",
            "Diese Server verlassen die Flotte und erhalten keine Updates mehr: {0}"),
    HOLD_LOSES("{0} no longer holds these machines: {1}", "{0} hält diese Server nicht mehr zurück: {1}"),
    LOSES_PEERS(
            "These machines are no longer kept apart from the other nodes of their cluster: {0}",
            "Diese Server werden nicht mehr von den anderen Knoten ihres Clusters ferngehalten: {0}"),
    LOSES_CLUSTER(
            "The quorum of these machines is no longer checked. They restart one at a time while their agents report the cluster: {0}",
            "Das Quorum dieser Server wird nicht mehr geprüft. Sie starten einzeln neu, solange ihre Agenten den Cluster melden: {0}"),
    LOSES_MEMBER("The group {0} loses {1}, and then has {2}", "Die Gruppe {0} verliert {1} und hat danach {2}"),
    LOSES_ALL_MEMBERS("The group {0} loses all its members: {1}", "Die Gruppe {0} verliert alle Mitglieder: {1}"),
    LOSES_MEMBERS_OF_MORE("These groups also lose a member: {0}", "Auch diese Gruppen verlieren ein Mitglied: {0}"),
    LOSES_NEED(
            "These no longer need {0}, so its restart ignores their holds and does not reconnect them: {1}",
            "Diese benötigen {0} nicht mehr; ein Neustart dort beachtet ihre Sperren nicht und verbindet sie nicht neu: {1}"),
    LOSES_NEEDED(
            "{0} leaves the fleet, so Hotfleet no longer knows when these are interrupted: {1}",
            "{0} verlässt die Flotte, sodass Hotfleet nicht mehr weiß, wann diese unterbrochen werden: {1}"),
    LOSES_MORE_NEEDS("These also lose a need: {0}", "Auch diese verlieren eine Abhängigkeit: {0}"),
    LOSES_PLACE(
            "It is no longer known what these go down with ({0}): {1}",
            "Es ist nicht mehr bekannt, womit diese ausfallen ({0}): {1}"),
    NOTE_NEW_RING(
            "Adds the ring {0} after {1}, for a patch group that the fleet does not know. These servers get their updates in it: {2}",
            "Fügt nach {1} den Ring {0} hinzu, für eine Patchgruppe, die die Flotte nicht kennt. Diese Server erhalten darin ihre Updates: {2}"),
    EFFECT_FREEZE_PAST(
            "The freeze {0} ended on {1}, so it holds nothing",
            "Die Sperrzeit {0} endete am {1} und hält daher nichts zurück"),
    NOTE_PROTECTION_REMOVED("Removes a protection", "Entfernt einen Schutz"),
    NOTE_GROUP_TOO_SMALL(
            "Leaves these groups no more members than they need, so that none of them can restart: {0}",
            "Lässt diesen Gruppen nur so viele Mitglieder, wie sie brauchen, sodass keines neu starten kann: {0}"),
    NOTE_HOLD_EMPTIED("Releases held machines", "Gibt zurückgehaltene Server frei"),
    NOTE_EDIT_REVERTED(
            "Overwrites a change made in the console or the API",
            "Überschreibt eine Änderung aus der Konsole oder der API"),
    EFFECT_UPDATES("Updates of {0}", "Updates von {0}"),
    EFFECT_REMOVAL("Removal of {0}", "Entfernen von {0}"),
    EFFECT_FIXES("Fixes", "Korrekturen"),
    EFFECT_WITH_RESTART("{0}, with a restart", "{0}, mit Neustart"),
    EFFECT_MOVED(
            "{0}: {1} {1|machine moves|machines move} from {3} to {4} ({2})",
            "{0}: {1} Server {1|wechselt|wechseln} von {3} auf {4} ({2})"),
    EFFECT_SAME_NIGHT(
            "{0}: {1} {1|machine keeps its|machines keep their} night, with another time or other updates, from {3} ({2})",
            "{0}: {1} Server {1|behält seine|behalten ihre} Nacht, mit anderer Uhrzeit oder anderen Updates, ab {3} ({2})"),
    EFFECT_ADDED(
            "{0}: {1} {1|machine is|machines are} now planned for {3} ({2})",
            "{0}: {1} Server {1|ist|sind} nun für {3} geplant ({2})"),
    EFFECT_DROPPED(
            "{0}: {1} {1|machine is|machines are} no longer planned for {3} ({2})",
            "{0}: {1} Server {1|ist|sind} nicht mehr für {3} geplant ({2})"),
    EFFECT_OMITTED(
            "{0}: {1} {1|machine goes|machines go} without this on {3} ({2})",
            "{0}: entfällt am {3} für {1} Server ({2})"),
    EFFECT_MORE_MOVES(
            "{0} later {0|move is|moves are} not listed here",
            "{0} spätere {0|Verschiebung ist|Verschiebungen sind} hier nicht aufgeführt"),
    EFFECT_NO_MOVES(
            "No machine gets another time or another update, up to the releases of {0}",
            "Bis zu den Updates von {0} ändert sich für keinen Server die Zeit oder das Update"),
    EFFECT_KEPT_IN_LATER(
            "{0} {0|machine keeps|machines keep} the changes of {2}, because {3} builds on it. To remove them, undo {3} too ({1})",
            "{0} Server {0|behält|behalten} die Änderungen von {2}, weil {3} darauf aufbaut. Um sie zu entfernen, nehmen Sie auch {3} zurück ({1})"),
    EFFECT_KEPT(
            "{0} {0|machine does|machines do} not remove {2} ({1}). The first reason: {3}",
            "{0} Server {0|entfernt|entfernen} {2} nicht ({1}). Der erste Grund: {3}"),
    EFFECT_REPLACED(
            "{0} {0|machine keeps|machines keep} {2} until a later update replaces it, at the latest at {3} ({1}). To remove it sooner, undo it without waiting for the maintenance windows",
            "{0} Server {0|behält|behalten} {2}, bis ein späteres Update es ersetzt, spätestens am {3} ({1}). Früher geht es, wenn Sie es ohne Warten auf die Wartungsfenster entfernen"),
    EFFECT_REMOVAL_UNPLANNED(
            "{0} {0|machine restarts|machines restart} to remove {2} as soon as {0|it|they} can, which these figures do not include ({1})",
            "{0} Server {0|startet|starten} neu, um {2} zu entfernen, sobald das möglich ist; diese Zahlen enthalten das nicht ({1})"),
    EFFECT_LATE(
            "{0} {0|machine now misses|machines now miss} the deadline of {2} ({1})",
            "{0} Server {0|versäumt|versäumen} dadurch die Frist am {2} ({1})"),
    EFFECT_RING_CHANGED(
            "{0} {0|machine moves|machines move} to ring {2} ({1})",
            "{0} Server {0|wechselt|wechseln} in den Ring {2} ({1})"),
    EFFECT_WINDOW_CHANGED("{0}, and to its maintenance window", "{0} und in dessen Wartungsfenster"),
    EFFECT_BLOCKED("this change blocks {0}", "diese Änderung blockiert {0}"),
    RISK_MOVED_BY_ORDER(
            "The order also moves these machines into ring {0}: {1}",
            "Die Reihenfolge verschiebt auch diese Server in den Ring {0}: {1}"),
    LOSES_WITNESS_HOST(
            "The witness of these clusters is on a machine that leaves the fleet, so its restarts are no longer kept apart from theirs: {0}",
            "Der Zeuge dieser Cluster liegt auf einem Server, der die Flotte verlässt; seine Neustarts werden nicht mehr von ihren getrennt: {0}"),
    EFFECT_NOTHING_DUE("No update is due", "Kein Update steht an"),
    EFFECT_SAME_SETTINGS("The fleet already has these settings", "Die Flotte hat diese Einstellungen bereits"),
    EFFECT_HARM_STAYS(
            "{0} {1}. Its former partners get no update of {2} until you accept that harm or undo the update: {3}",
            "{0} {1}. Seine früheren Partner erhalten kein Update von {2}, bis Sie diesen Schaden akzeptieren oder das Update zurücknehmen: {3}"),
    EFFECT_HELD_UNTIL("On hold until {0}: {1}.", "Gesperrt bis {0}: {1}."),
    EFFECT_NOT_PAUSED("The fleet is not paused", "Die Flotte ist nicht angehalten"),
    EFFECT_OWN_WINDOW(
            "{0} {0|machine keeps its|machines keep their} own window, which takes precedence over that of the ring ({1})",
            "{0} Server {0|behält sein|behalten ihr} eigenes Wartungsfenster, das dem des Rings vorgeht ({1})"),
    EFFECT_RESTARTS_IN_WINDOWS(
            "Updates that need a restart still wait for the maintenance windows, unless you allow restarts",
            "Updates mit Neustart warten weiter auf die Wartungsfenster, solange Sie keine Neustarts erlauben"),
    EFFECT_INSTALLED_UNKNOWN(
            "The installed update of {0} {0|machine|machines} is unknown ({1}). When an agent reports that one is missing, its machine can be updated and restarted sooner than shown here",
            "Bei {0} {0|Server|Servern} ist das installierte Update unbekannt ({1}). Meldet ein Agent ein fehlendes Update, kann sein Server früher als hier gezeigt aktualisiert und neu gestartet werden"),
    EFFECT_WAITING(
            "{0} {0|machine has|machines have} no time ({1}): {2}",
            "{0} Server {0|hat|haben} keinen Termin ({1}): {2}"),
    EFFECT_THEN_WAITING(
            "After {0|its|their} planned work, {0} {0|machine waits|machines wait} for a further update ({1}): {2}",
            "Nach den geplanten Arbeiten {0|wartet|warten} {0} Server auf ein weiteres Update ({1}): {2}"),
    EFFECT_RESTARTS_SOON(
            "{0} {0|machine restarts|machines restart} within a day ({1})",
            "{0} Server {0|startet|starten} innerhalb eines Tages neu ({1})"),
    EFFECT_NO_RESTART_SOON("No machine restarts within a day", "Kein Server startet innerhalb eines Tages neu"),
    EFFECT_LAST_END("The last planned machine is done at {0}", "Der letzte geplante Server ist am {0} fertig"),
    EFFECT_LAST_END_MOVES(
            "The last planned machine is done at {0}, instead of {1}",
            "Der letzte geplante Server ist am {0} fertig statt am {1}"),
    EFFECT_PAUSED(
            "The fleet is paused, so nothing starts. These times apply if it is resumed now",
            "Die Flotte ist angehalten, daher beginnt nichts. Diese Zeiten gelten, wenn sie jetzt fortgesetzt wird"),
    EFFECT_EXTERNAL(
            "Another tool installs the updates. These are the times that Hotfleet would choose",
            "Ein anderes Werkzeug installiert die Updates. Dies sind die Zeiten, die Hotfleet wählen würde"),
    EFFECT_ASSUMES(
            "This assumes that every rollout is approved, that nothing fails, and that each machine stays as eligible for hotpatches as it is now",
            "Dabei wird angenommen, dass jeder Rollout genehmigt wird, nichts fehlschlägt und die Hotpatch-Eignung jedes Servers gleich bleibt"),
    EFFECT_UNKNOWN(
            "The effect on the plan is unknown, because the fleet is too large, planning took too long, or other plans are being computed. You can still make the change",
            "Die Auswirkung auf den Plan ist unbekannt, weil die Flotte zu groß ist, die Planung zu lange dauerte oder gerade andere Pläne berechnet werden. Sie können die Änderung trotzdem vornehmen"),
    EFFECT_NO_PREVIEW(
            "No preview is available now, so it is unknown which protections are lost and which machines move",
            "Derzeit gibt es keine Vorschau, daher ist unbekannt, welcher Schutz entfällt und welche Server verschoben werden"),
    RISK_ACCEPTED("No longer counts against the update", "Zählt nicht mehr gegen das Update"),
    RISK_SHORT_SOAKS(
            "No soak lasts longer than {0}, and hotpatches do not wait for the maintenance windows",
            "Keine Wartezeit dauert länger als {0}, und Hotpatches warten nicht auf die Wartungsfenster"),
    RISK_RESTARTS_ANY_TIME(
            "For {0}, machines restart outside their maintenance windows",
            "Server starten für die nächste Zeit ({0}) außerhalb ihrer Wartungsfenster neu"),
    RISK_BACKUP_TRUSTED(
            "The state in the backup is assumed for {0}, although it may have changed since",
            "Für {0} gilt der Zustand aus der Sicherung, obwohl er sich seitdem geändert haben kann"),
    RISK_FIXES_REMOVED(
            "Machines lose the security fixes of {0}", "Server verlieren die Sicherheitskorrekturen von {0}");

    @SuppressWarnings("ImmutableEnumChecker") // A record of strings.
    private final Wording wording;

    ChangeText(String english, String german) {
        wording = new Wording(english, german);
    }

    @Override
    public Wording wording() {
        return wording;
    }

    /// @param name such as `clusterSoak`; one without words is shown as it is
    public static Message field(String name) {
        return named("FIELD_", name);
    }

    /// @param word such as `with-restart`; one without words is shown as it is
    public static Message value(String word) {
        return named("VALUE_", word);
    }

    private static Message named(String prefix, String word) {
        String wanted = prefix + word.replaceAll("(?<=[a-z])(?=[A-Z])|-", "_");
        return Stream.of(values())
                .filter(text -> text.name().equalsIgnoreCase(wanted))
                .findAny()
                .map(ChangeText::of)
                .orElseGet(() -> Message.verbatim(word));
    }
}
