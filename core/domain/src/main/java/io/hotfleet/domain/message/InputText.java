package io.hotfleet.domain.message;

/// What became of an input file and its rows.
public enum InputText implements MessageCode {
    ROWS_READ("{0} {0|row|rows} read: {1}", "{0} {0|Zeile|Zeilen} gelesen: {1}"),
    MACHINES_READ("{0} {0|machine|machines}", "{0} Computer"),
    TABLE_READ("table of {0} {0|machine|machines}", "Tabelle mit {0} {0|Computer|Computern}"),
    FLEET_FILE_READ("fleet file of {0} {0|machine|machines}", "Flottendatei mit {0} {0|Computer|Computern}"),
    FILE_SKIPPED(
            "{0} (the file is skipped; with --strict the command fails)",
            "{0} (die Datei wird übersprungen; mit --strict schlägt der Befehl fehl)"),
    ROWS_JOINED("{0} joined to their machine", "{0} ihrem Computer zugeordnet"),
    ROWS_SKIPPED("{0} skipped ({1})", "{0} übersprungen ({1})"),
    ROWS_REJECTED("{0} rejected ({1})", "{0} abgelehnt ({1})"),
    LINES_SKIPPED("skipped: {0}", "übersprungen: {0}"),
    TITLE_LINE("title in line {0}", "Titel in Zeile {0}"),
    TOTAL_LINE("total in line {0}", "Summe in Zeile {0}"),
    NOTE_LINE("note in line {0}", "Anmerkung in Zeile {0}"),
    NAMELESS_LINE("row without a name in line {0}", "Eintrag ohne Namen in Zeile {0}"),
    OTHER_SYSTEM_LINE("unsupported system in line {0}", "nicht unterstütztes System in Zeile {0}"),
    FIELDS_NOT_READ("fields not read: {0}", "nicht gelesene Felder: {0}"),
    COLUMNS_NOT_READ("columns not read: {0}", "nicht gelesene Spalten: {0}"),
    SHEETS_NOT_READ("sheets not read: {0}", "nicht gelesene Blätter: {0}"),
    READ_AS_CHARSET("read as {0}, so accents may be wrong", "als {0} gelesen, Umlaute können falsch sein"),
    READ_AS_EXPORT("read as an export of {0}", "gelesen als Export von {0}"),
    TEXT_AROUND_IGNORED("the text around the data is ignored", "der Text um die Daten wird ignoriert"),
    // Kinds of skipped rows
    UPDATES_OF_OTHER_PRODUCTS("updates of other products", "Updates anderer Produkte"),
    UPDATES_NOT_INSTALLED("updates that were not installed", "nicht installierte Updates"),
    RESOURCES_NOT_INSTALLED("{0} that are not installed", "nicht installierte {0}"),
    UPDATES_WITHOUT_ID("updates without HotFixID", "Updates ohne HotFixID"),
    UPDATES_WITHOUT_KB("updates without a KB number", "Updates ohne KB-Nummer"),
    NOT_WINDOWS("not Windows", "ohne Windows"),
    TEMPLATE("template or placeholder", "Vorlage oder Platzhalter"),
    BUILT_IN_DEVICE("built-in device", "integriertes Gerät"),
    CLUSTER_ACCOUNT("cluster name account", "Clusternamenkonto"),
    ENTRA_ACCOUNT("Microsoft Entra account", "Microsoft Entra-Konto"),
    OTHER_ACCOUNT("other account", "sonstiges Konto"),
    DISABLED_ACCOUNT("disabled account", "deaktiviertes Konto"),
    // Errors
    NOT_ACCEPTED("{0} is not accepted: {1}", "{0} ist nicht zulässig; zulässig: {1}"),
    WHOLE_NUMBER("a whole number from {0} to {1}", "eine ganze Zahl von {0} bis {1}"),
    MALFORMED("not {0}: {1}", "kein gültiges {0}: {1}"),
    LIST_INCOMPLETE(
            "{0} does not contain the whole list; export it with {1}",
            "{0} enthält nicht die ganze Liste; exportieren Sie sie mit {1}"),
    LONE_NODE(
            "{0}:{1}: cluster {2} has no other node, because line {3} is not used",
            "{0}:{1}: Cluster {2} hat keinen weiteren Knoten, weil Zeile {3} nicht verwendet wird"),
    // Azure resources
    RESOURCE("{0} ({1}, {2})", "{0} ({1}, {2})"),
    CONNECTED("connected", "verbunden"),
    NOT_CONNECTED("not connected", "nicht verbunden"),
    STATE_SINCE("{0} since {1}", "{0} seit {1}");

    @SuppressWarnings("ImmutableEnumChecker") // A record of strings.
    private final Wording wording;

    InputText(String english, String german) {
        wording = new Wording(english, german);
    }

    @Override
    public Wording wording() {
        return wording;
    }
}
