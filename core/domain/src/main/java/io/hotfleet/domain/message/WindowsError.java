package io.hotfleet.domain.message;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The cause, remedy and outcome of common error codes of Windows Update and servicing. The agent's `ErrorCodes.ps1` is
/// generated from this table.
///
/// Of Microsoft's "Windows Update error codes by component", every code is deferred whose description names a passing
/// state: something is busy, cancelled, shutting down or unreachable, or has to be repeated. An installer's timeout is
/// not, because an update can cause it.
///
/// A stored error is a text whose last code is its error code. The errors of agents that send no such field are
/// therefore diagnosed too.
@NullMarked
public enum WindowsError implements MessageCode {
    WINDOWS_DISK_FULL(
            Outcome.DISK_FULL,
            "0x80070070 0x80070027",
            "A disk is full. Free space on the system drive, and check the system partition.",
            "Ein Datenträger ist voll. Geben Sie Platz auf dem Systemlaufwerk frei, und prüfen Sie die Systempartition."),
    WINDOWS_NO_EXTENDED_UPDATES(
            Outcome.FAILED,
            WindowsError.NO_EXTENDED_UPDATES,
            "Windows does not support this update. After the end of servicing, that means that the server lacks a licence for Extended Security Updates.",
            "Windows unterstützt dieses Update nicht. Nach dem Ende der Wartung bedeutet das, dass dem Server eine Lizenz für erweiterte Sicherheitsupdates (ESU) fehlt."),
    WINDOWS_NO_MEMORY(
            Outcome.FAILED,
            "0x8007000E 0x80070008",
            "Windows ran out of memory. Add memory, or enlarge the page file.",
            "Der Arbeitsspeicher reichte nicht aus. Erweitern Sie ihn, oder vergrößern Sie die Auslagerungsdatei."),
    WINDOWS_SERVICE_DISABLED(
            Outcome.PREPARATION_FAILED,
            "0x80070422",
            "A service that updates need is disabled. Enable wuauserv, BITS and TrustedInstaller, and check whether a policy disables them.",
            "Ein für Updates nötiger Dienst ist deaktiviert. Aktivieren Sie wuauserv, BITS und TrustedInstaller, und prüfen Sie, ob eine Richtlinie sie deaktiviert."),
    WINDOWS_SERVICE_STOPPED(
            Outcome.PREPARATION_FAILED,
            "0x8024001E 0x8024A10A 0x80248000 0x8007045B",
            "The Windows Update service stopped during the work. If this recurs, look in the System log for what stops it.",
            "Der Dienst Windows Update wurde während des Vorgangs beendet. Suchen Sie im Wiederholungsfall im Systemprotokoll nach dem Auslöser."),
    WINDOWS_INTERRUPTED(
            Outcome.PREPARATION_FAILED,
            "0x8024000B 0x80242008 0x8024801C 0x8024A004",
            "The operation was cancelled, paused or reset. If this recurs, check whether a person or a second tool controls Windows Update.",
            "Der Vorgang wurde abgebrochen, angehalten oder zurückgesetzt. Prüfen Sie im Wiederholungsfall, ob eine Person oder ein zweites Tool Windows Update steuert."),
    WINDOWS_NO_TRANSFER(
            Outcome.PREPARATION_FAILED,
            "0x80246008",
            "Windows Update could not reach the service BITS. If this recurs, check that the service can start.",
            "Windows Update hat den Dienst BITS nicht erreicht. Prüfen Sie im Wiederholungsfall, ob der Dienst starten kann."),
    WINDOWS_NO_CONNECTION(
            Outcome.SOURCE_UNREACHABLE,
            "0x80072EE2 0x80072EFD 0x80072EFE 0x80D02002 0x8024001F 0x80240438 0x8024401C 0x80246005",
            "The connection to the update source failed or timed out. Check the firewall and the WinHTTP proxy.",
            "Die Verbindung zur Updatequelle ist fehlgeschlagen oder abgelaufen. Prüfen Sie die Firewall und den WinHTTP-Proxy."),
    WINDOWS_NAME_UNKNOWN(
            Outcome.SOURCE_UNREACHABLE,
            "0x8024402C 0x80072EE7",
            "The name of the update source or proxy cannot be resolved. Check DNS and the WSUS address in Group Policy.",
            "Der Name der Updatequelle oder des Proxys lässt sich nicht auflösen. Prüfen Sie DNS und die WSUS-Adresse in der Gruppenrichtlinie."),
    WINDOWS_REFUSED(
            Outcome.SOURCE_UNREACHABLE,
            "0x80244017 0x80244018 0x8024401B",
            "The update source or a proxy refused access. Let the machine through without a user sign-in.",
            "Die Updatequelle oder ein Proxy hat den Zugriff verweigert. Lassen Sie den Computer ohne Benutzeranmeldung zu."),
    WINDOWS_WRONG_ADDRESS(
            Outcome.SOURCE_UNREACHABLE,
            "0x80244011 0x80244019",
            "The WSUS address is missing or wrong, or WSUS lacks a file. Check the address and port in Group Policy, and the downloads in WSUS.",
            "Die WSUS-Adresse fehlt oder ist falsch, oder in WSUS fehlt eine Datei. Prüfen Sie Adresse und Port in der Gruppenrichtlinie sowie die Downloads in WSUS."),
    WINDOWS_SOURCE_DOWN(
            Outcome.SOURCE_UNREACHABLE,
            "0x80244022 0x8024401F 0x8024F004",
            "The update source is overloaded or failing. On WSUS, check that the application pool WsusPool runs and has enough memory.",
            "Die Updatequelle ist überlastet oder gestört. Prüfen Sie bei WSUS, ob der Anwendungspool WsusPool läuft und genug Arbeitsspeicher hat."),
    WINDOWS_LONG_SEARCH(
            Outcome.SOURCE_UNREACHABLE,
            "0x80244010",
            "The search needed too many requests. If this recurs, decline superseded updates in WSUS.",
            "Die Suche brauchte zu viele Anfragen. Lehnen Sie im Wiederholungsfall ersetzte Updates in WSUS ab."),
    WINDOWS_TLS(
            Outcome.SOURCE_UNREACHABLE,
            "0x80072F8F",
            "No secure connection to the update source was possible. Check the clock, the trusted root certificates, and that TLS 1.2 is enabled.",
            "Eine sichere Verbindung zur Updatequelle kam nicht zustande. Prüfen Sie Uhrzeit, Stammzertifikate und ob TLS 1.2 aktiviert ist."),
    WINDOWS_DOWNLOAD(
            Outcome.SOURCE_UNREACHABLE,
            "0x80240034 0x80200053 0x8024402F 0x80242006",
            "The download failed, or its data is damaged. Exempt updates from web filters. If this recurs, stop wuauserv and rename the folder SoftwareDistribution.",
            "Der Download ist fehlgeschlagen oder beschädigt. Nehmen Sie Updates von Webfiltern aus. Beenden Sie im Wiederholungsfall wuauserv, und benennen Sie den Ordner SoftwareDistribution um."),
    WINDOWS_DOWNLOAD_AGAIN(
            Outcome.PREPARATION_FAILED,
            "0x8024200D 0x80246007 0x8024200C 0x80246004 0x8024600A 0x8024600B",
            "Windows needs to download the update again, which the next attempt does. If this recurs, stop wuauserv and rename the folder SoftwareDistribution.",
            "Windows muss das Update erneut herunterladen, was beim nächsten Versuch geschieht. Beenden Sie im Wiederholungsfall wuauserv, und benennen Sie den Ordner SoftwareDistribution um."),
    WINDOWS_SOURCE_FAULT(
            Outcome.SOURCE_UNREACHABLE,
            "0x80244007",
            "The update source rejected the request. On WSUS, look for the cause in SoftwareDistribution.log, and check the limit maxInstalledPrerequisites.",
            "Die Updatequelle hat die Anfrage abgelehnt. Suchen Sie bei WSUS die Ursache in SoftwareDistribution.log, und prüfen Sie den Grenzwert maxInstalledPrerequisites."),
    WINDOWS_ACCESS_DISABLED(
            Outcome.SOURCE_UNREACHABLE,
            "0x8024002E",
            "A policy turns off access to Windows Update. Check DisableWindowsUpdateAccess and the WSUS settings in Group Policy.",
            "Eine Richtlinie sperrt den Zugriff auf Windows Update. Prüfen Sie DisableWindowsUpdateAccess und die WSUS-Einstellungen in der Gruppenrichtlinie."),
    WINDOWS_BUSY(
            Outcome.INSTALLER_BUSY,
            "0x80240016 0x80240009 0x8024001B 0x80240041 0x80242003 0x80248001 0x8024800C 0x8024800F 0x8024D00D"
                    + " 0x80070652 0x800F0902",
            "Another installation is running, or a restart is pending. Let it finish, and check whether a second tool installs updates.",
            "Eine andere Installation läuft, oder ein Neustart steht aus. Warten Sie das Ende ab, und prüfen Sie, ob ein zweites Tool Updates installiert."),
    WINDOWS_UNFINISHED(
            Outcome.PREPARATION_FAILED,
            "0x80070BC9 0x80242014 0x8024D00C 0x8024D00E",
            "An earlier change is unfinished. Restart the machine, and make sure that no policy sets the start type of TrustedInstaller.",
            "Eine frühere Änderung ist nicht abgeschlossen. Starten Sie den Computer neu, und stellen Sie sicher, dass keine Richtlinie den Starttyp von TrustedInstaller festlegt."),
    WINDOWS_STORE_DAMAGED(
            Outcome.FAILED,
            "0x800F081F 0x800F0831 0x80073701 0x80073712 0x8007371B 0x80070570 0x800736CC 0x800705B9 0x80070246"
                    + " 0x8007370A 0x8007370B 0x8007370D 0x800F0982 0x800F0984 0x800F0986",
            "Files of the component store are missing or damaged. Run 'DISM /Online /Cleanup-Image /RestoreHealth', and then 'sfc /scannow'.",
            "Dateien des Komponentenspeichers fehlen oder sind beschädigt. Führen Sie „DISM /Online /Cleanup-Image /RestoreHealth“ und dann „sfc /scannow“ aus."),
    WINDOWS_CALL_FAILED(
            Outcome.FAILED,
            "0x800706BE",
            "A call to the installer failed, often because the package of an earlier update is damaged. Look for that package in CBS.log.",
            "Ein Aufruf des Installationsprogramms ist fehlgeschlagen, oft weil das Paket eines früheren Updates beschädigt ist. Suchen Sie dieses Paket in CBS.log."),
    WINDOWS_INVALID_DATA(
            Outcome.FAILED,
            "0x8007000D 0x80070057 0x80092003",
            "Windows could not read or use some data, often because the component store or the download is damaged. Run 'DISM /Online /Cleanup-Image /RestoreHealth'; CBS.log names the object.",
            "Windows konnte Daten nicht lesen oder verwenden, oft weil der Komponentenspeicher oder der Download beschädigt ist. Führen Sie „DISM /Online /Cleanup-Image /RestoreHealth“ aus; CBS.log nennt das Objekt."),
    WINDOWS_SIGNATURE(
            Outcome.FAILED,
            "0x800B0100 0x800B0101",
            "A signature is missing, or its certificate is not valid at this time. Check the clock, and then run 'DISM /Online /Cleanup-Image /RestoreHealth'.",
            "Eine Signatur fehlt, oder ihr Zertifikat ist derzeit nicht gültig. Prüfen Sie die Uhrzeit, und führen Sie dann „DISM /Online /Cleanup-Image /RestoreHealth“ aus."),
    WINDOWS_OLD_STACK(
            Outcome.FAILED,
            "0x800F0823 0x80242017",
            "The servicing stack is too old. Approve or install the latest servicing stack update.",
            "Der Wartungsstapel ist zu alt. Genehmigen oder installieren Sie das neueste Wartungsstapelupdate."),
    WINDOWS_NOT_APPLICABLE(
            Outcome.FAILED,
            "0x80240017 0x800F081E",
            "The update does not apply to this machine. Compare its product and build with what the fleet declares.",
            "Das Update passt nicht zu diesem Computer. Vergleichen Sie Produkt und Build mit den Angaben der Flotte."),
    WINDOWS_TOO_SLOW(
            Outcome.FAILED,
            "0x800F0821 0x800F0920 0x80242007",
            "Servicing took so long that Windows gave up. Reduce the load, or give the machine more processors and memory.",
            "Die Wartung dauerte so lange, dass Windows sie abbrach. Senken Sie die Last, oder geben Sie dem Computer mehr Prozessoren und Arbeitsspeicher."),
    WINDOWS_INSTALLER(
            Outcome.FAILED,
            "0x800F0922 0x80070643 0x80240022",
            "A part of the installation failed; the code does not say which. Look for the first error at that time in CBS.log.",
            "Ein Teil der Installation ist fehlgeschlagen; der Code sagt nicht, welcher. Suchen Sie in CBS.log den ersten Fehler zu dieser Zeit."),
    WINDOWS_PERMANENT(
            Outcome.FAILED,
            "0x800F0825",
            "The package is permanent or only partly installed, so Windows cannot remove it. Check the component store with DISM; a permanent package needs a later update or a backup.",
            "Das Paket ist dauerhaft oder nur teilweise installiert und lässt sich nicht entfernen. Prüfen Sie den Komponentenspeicher mit DISM; bei einem dauerhaften Paket hilft ein späteres Update oder eine Sicherung."),
    WINDOWS_LOCKED(
            Outcome.FAILED,
            "0x80070005 0x80070020",
            "Access was denied, or a file is in use. Check permissions and the virus scanner; after an installation, CBS.log names the object.",
            "Der Zugriff wurde verweigert, oder eine Datei wird verwendet. Prüfen Sie Berechtigungen und Virenscanner; nach einer Installation nennt CBS.log das Objekt."),
    WINDOWS_MISSING(
            Outcome.FAILED,
            "0x80070002 0x80070003 0x80070490",
            "A file, folder or registry entry is missing. Restore it; after an installation, CBS.log names it.",
            "Eine Datei, ein Ordner oder ein Registrierungseintrag fehlt. Stellen Sie das Objekt wieder her; nach einer Installation steht es in CBS.log.");

    /// What the agent reports if the installer returns the error. Every value but `FAILED` is the code of a deferral,
    /// which does not count against the update. An error before the installer has run is always a deferral.
    public enum Outcome {
        FAILED,
        DISK_FULL,
        SOURCE_UNREACHABLE,
        INSTALLER_BUSY,
        PREPARATION_FAILED
    }

    /// Any other code that starts like one of these is `SOURCE_UNREACHABLE`: the errors of Windows Update's
    /// protocol, of WinHTTP, and of HTTP in BITS. All remaining codes are `FAILED`.
    public static final List<String> SOURCE_PREFIXES = List.of("0x80244", "0x80072E", "0x80072F", "0x8019");

    /// Error 1633, with which a server refuses an update that needs Extended Security Updates.
    public static final String NO_EXTENDED_UPDATES = "0x80070661";

    public static final String SYNTAX = "0x[0-9A-Fa-f]{8}";

    /// A failure has the highest bit set.
    private static final Pattern FAILURE = Pattern.compile("(?i)\\b0x([89A-F][0-9A-F]{7})\\b");

    private final Outcome outcome;
    private final String codes;

    @SuppressWarnings("ImmutableEnumChecker") // A record of strings.
    private final Wording wording;

    WindowsError(Outcome outcome, String codes, String english, String german) {
        this.outcome = outcome;
        this.codes = codes;
        wording = new Wording(english, german);
    }

    @Override
    public Wording wording() {
        return wording;
    }

    public Outcome outcome() {
        return outcome;
    }

    public List<String> codes() {
        return List.of(codes.split(" "));
    }

    public static @Nullable String codeIn(@Nullable String error) {
        return error == null
                ? null
                : FAILURE.matcher(error)
                        .results()
                        .reduce((earlier, later) -> later)
                        .map(last -> "0x" + last.group(1).toUpperCase(Locale.ROOT))
                        .orElse(null);
    }

    /// The text to store, shortened if the code would not fit otherwise.
    public static @Nullable String withCode(@Nullable String error, @Nullable String code, int charactersMax) {
        String spelt = codeIn(code);
        if (spelt == null || spelt.equals(codeIn(error))) {
            return error;
        }
        String suffix = " (" + spelt + ")";
        return error == null
                ? spelt
                : error.substring(0, Math.min(error.length(), charactersMax - suffix.length())) + suffix;
    }

    /// The code with its cause and remedy; null if the error has no code that is listed here.
    public static @Nullable Message diagnosis(@Nullable String error) {
        String code = codeIn(error);
        return code == null
                ? null
                : Stream.of(values())
                        .filter(known -> known.codes.contains(code))
                        .findFirst()
                        .map(known -> CommonText.EXPLAINED.of(code, known.of()))
                        .orElse(null);
    }
}
