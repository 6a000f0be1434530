package io.hotfleet.domain.message;

/// The sentences of `check`, `explain` and `compliance`.
public enum CheckText implements MessageCode {
    // Verdicts
    ELIGIBLE(
            "{0} can be hotpatched: it passes all gates.", "{0} ist hotpatchfähig: Alle Voraussetzungen sind erfüllt."),
    ELIGIBLE_IF_ON_TRACK(
            "{0} can be hotpatched: it passes all gates. Its installed update is not specified, and is assumed to be on the hotpatch track.",
            "{0} ist hotpatchfähig: Alle Voraussetzungen sind erfüllt. Das installierte Update ist nicht angegeben; es wird angenommen, dass es zum Hotpatch-Zyklus gehört."),
    GATE_UNKNOWN(
            "It is unknown whether {0} can be hotpatched: {1} (gate {2}).",
            "Ob {0} hotpatchfähig ist, ist unbekannt: {1} (Voraussetzung {2})."),
    GATE_FAILS("{0} cannot be hotpatched: {1} (gate {2}).", "{0} ist nicht hotpatchfähig: {1} (Voraussetzung {2})."),
    GATE_FAILS_WITH_VALUES(
            "{0} cannot be hotpatched: {1} (gate {2}; found: {3}; required: {4}).",
            "{0} ist nicht hotpatchfähig: {1} (Voraussetzung {2}; gefunden: {3}; erforderlich: {4})."),
    CUMULATIVE_ONLY(
            "{0} cannot be hotpatched, because its version of Windows has no hotpatches (gate EDITION). It gets the cumulative update each month, with a restart.",
            "{0} ist nicht hotpatchfähig, weil es für diese Windows-Version keine Hotpatches gibt (Voraussetzung EDITION). Der Computer erhält jeden Monat das kumulative Update mit einem Neustart."),
    OTHER_GATES("Other gates not passed: {0}.", "Außerdem nicht erfüllt: {0}."),
    FILES_DO_NOT_SHOW("the files do not show {0}", "aus den Dateien geht nicht hervor, {0}"),
    // What a gate requires, and what its remedy costs
    HOTPATCH_PRODUCT("a product that supports hotpatching", "ein Produkt, das Hotpatching unterstützt"),
    ONLY_X64("x64, the only architecture of Windows Server", "x64, die einzige Architektur von Windows Server"),
    SERVICED_EDITION("an edition that is still serviced", "eine Edition, die noch gewartet wird"),
    SERVICED_VERSION("a version that is still serviced", "eine Version, die noch gewartet wird"),
    FROM_REVISION("{0} from {0}.{1} on", "{0} ab {0}.{1}"),
    FROM_REVISIONS("{0} from {0}.{1} (x64) or {0}.{2} (arm64) on", "{0} ab {0}.{1} (x64) oder {0}.{2} (arm64)"),
    NO_CHANGE("no change to the machine", "keine Änderung am Computer"),
    RESTART_WITH_EACH_UPDATE(
            "a restart for each cumulative update until then", "bis dahin ein Neustart je kumulativem Update"),
    ONE_RESTART("one restart", "ein Neustart"),
    NO_RESTART("no restart", "kein Neustart"),
    MANUAL_WORK("manual work", "manuelle Arbeit"),
    // The source of a fact
    FROM_UPDATES_AND_BUILD("derived from the updates and the build", "aus Updates und Build abgeleitet"),
    FROM_BUILD("derived from the build", "aus dem Build abgeleitet"),
    FROM_DOMAIN_SOURCES(
            "from a column of domains, an export of the controllers, or the DNS name",
            "aus einer Spalte mit Domänen, einem Export der Domänencontroller oder dem DNS-Namen"),
    FROM_DEFAULTS("defaults of the fleet files", "Standardwerte der Flottendateien"),
    FROM_EDITION_AND_BUILD(
            "no file; it follows from edition and build", "keine Datei; aus Edition und Build abgeleitet"),
    ASSUMED("no file; it is assumed", "keine Datei; angenommen"),
    FROM_PATCHING("patch-service", "patch-service"),
    FROM_LICENSING("licensing-service, since {0}", "licensing-service, seit {0}"),
    ONLY_SUGGESTED("{0} (only suggested by {1})", "{0} (nur ein Hinweis aus {1})"),
    // Compliance
    NO_EVIDENCE(
            "the files contradict each other or contain neither the build nor an installed KB that is in the catalogue",
            "die Dateien widersprechen sich oder enthalten weder den Build noch ein installiertes KB aus dem Katalog"),
    DEPENDS_ON_PRODUCT(
            "the result depends on the product, which the files do not show",
            "das Ergebnis hängt vom Produkt ab, das die Dateien nicht zeigen"),
    NO_RELEASE_YET(
            "the catalogue has no release of {0} up to that day",
            "der Katalog enthält bis zu diesem Tag kein Release für {0}"),
    MAYBE_NOT_IN_EFFECT(
            "{0} awaits a restart, has no installation date or was also uninstalled, so it may not be in effect",
            "{0} wartet auf einen Neustart, hat kein Installationsdatum oder wurde auch deinstalliert und ist daher möglicherweise nicht wirksam"),
    INSTALLED_LATE(
            "its updates are sufficient, but were installed after {0}",
            "die Updates genügen, wurden aber nach dem {0} installiert"),
    KB_AND_BUILD_DISAGREE(
            "{0} and build {1} disagree: a restart is pending, or one of the exports is outdated",
            "{0} und Build {1} widersprechen sich: Ein Neustart steht aus, oder einer der Exporte ist veraltet"),
    CATALOGUE_OVERTAKEN(
            "the catalogue ends with {0}, and a later month has been released",
            "der Katalog endet mit {0}, und ein späterer Monat ist bereits erschienen"),
    COMPONENT_PATCH(
            "{0} has no build in the catalogue, so it counts as a patch for one component only",
            "{0} hat im Katalog keinen Build und gilt daher nur als Patch für eine einzelne Komponente"),
    UNDATED_RELEASE("{0} has no release date in the catalogue", "{0} hat im Katalog kein Veröffentlichungsdatum"),
    UNLISTED_BUILD("{0} is not a release in the catalogue", "{0} ist kein Release aus dem Katalog"),
    UNLISTED_UPDATES("installed but not in the catalogue: {0}", "installiert, aber nicht im Katalog: {0}"),
    BUILD_FAR_TOO_HIGH(
            "{0} is far above the highest known build, {1}; check it for a typing error, or update the catalogue",
            "{0} liegt weit über dem höchsten bekannten Build, {1}; prüfen Sie die Angabe auf Tippfehler, oder aktualisieren Sie den Katalog"),
    UPDATE_OF_OTHER_PRODUCT(
            "{0} is an update of {1}, not of {2}; check the product and the KB",
            "{0} ist ein Update für {1}, nicht für {2}; prüfen Sie das Produkt und die KB-Nummer"),
    LACKS_MONTH_OR_MANY(
            "it lacks the security updates of {0}, and many earlier ones unless a spreadsheet shortened {1}0 to {1}",
            "die Sicherheitsupdates für {0} fehlen, und viele frühere, sofern nicht eine Tabellenkalkulation {1}0 zu {1} gekürzt hat"),
    LACKS_MONTHS(
            "it lacks the security updates of at least {0} months, {1} to {2}",
            "die Sicherheitsupdates für mindestens {0} Monate fehlen, {1} bis {2}"),
    UPDATES_FAR_OLDER(
            "its newest update, {0}, is far older than the required one",
            "das neueste Update, {0}, ist weit älter als das erforderliche"),
    FIX_NOT_NAMED(
            "Microsoft lists the product as affected, but names no update that can be checked",
            "Microsoft führt das Produkt als betroffen, nennt aber kein prüfbares Update"),
    FIX_OF_OTHER_PRODUCT(
            "Microsoft names {0} as the fix, but that is an update of {1}",
            "Microsoft nennt {0} als Korrektur, aber das ist ein Update für {1}"),
    FIX_WITHOUT_BUILD(
            "the fix {0} is not in the catalogue, and the imported document gives no usable build for it",
            "die Korrektur {0} ist nicht im Katalog, und das importierte Dokument nennt dafür keinen verwendbaren Build"),
    NO_REVISION("build {0} has no revision", "Build {0} hat keine Revision"),
    HAS_MONTH("it has the security updates of {0}", "die Sicherheitsupdates für {0} sind installiert"),
    LACKS_MONTH("it lacks the security updates of {0}", "die Sicherheitsupdates für {0} fehlen");

    @SuppressWarnings("ImmutableEnumChecker") // A record of strings.
    private final Wording wording;

    CheckText(String english, String german) {
        wording = new Wording(english, german);
    }

    @Override
    public Wording wording() {
        return wording;
    }
}
