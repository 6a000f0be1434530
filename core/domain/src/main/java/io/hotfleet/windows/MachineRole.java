package io.hotfleet.windows;

import io.hotfleet.domain.Names;
import io.hotfleet.domain.Spelling;
import java.text.Normalizer;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// What machines serve as, under the one name that releases and their known issues use. People write `Hyper-V`,
/// `hyperv` or the name of a Windows feature; all of these mean the same.
public final class MachineRole {
    public static final String DOMAIN_CONTROLLER = "domain-controller";
    /// A machine with this role has [#DOMAIN_CONTROLLER] too.
    public static final String READ_ONLY_CONTROLLER = "read-only-controller";

    public static final String HYPER_V = "hyper-v";

    /// Those that decide something: whether a release restarts the machine, or whom a known issue concerns.
    public static final List<String> DECIDING =
            List.of("wsus", "domain-controller", "hyper-v", "rds", "exchange", "ipv6-router-advertisement");

    /// A machine's role. Commas and other punctuation separate the roles in a cell.
    public static final Pattern SPELLING =
            Pattern.compile("\\.?[\\p{L}\\p{N}][\\p{L}\\p{M}\\p{N}\\p{Cf} .:_#+&'’()-]{0,254}");

    public static final String ACCEPTED =
            "a role such as wsus, domain-controller or Hyper-V: up to 255 letters, digits, spaces and . : _ # + & ' ( ) -";

    private static final Set<String> OF_CONTROLLERS = Set.of(DOMAIN_CONTROLLER, READ_ONLY_CONTROLLER);
    private static final Pattern SPACING = Pattern.compile("[^\\p{L}\\p{M}\\p{N}#+&]+");

    /// Letters and digits alone, in lower case.
    private static final Map<String, String> SPELLINGS = spellings();

    private MachineRole() {}

    private static Map<String, String> spellings() {
        Map<String, String> all = new LinkedHashMap<>();
        add(all, "wsus", "updateservices", "updateservicesservices", "windowsserverupdateservices");
        add(all, "domain-controller", "dc", "adds", "addomainservices", "activedirectorydomainservices");
        add(all, "domain-controller", "primarydomaincontroller", "backupdomaincontroller");
        add(all, READ_ONLY_CONTROLLER, "rodc", "readonlydc", "readonlydomaincontroller");
        add(all, "hyper-v", "microsofthyperv", "hypervhost", "hypervserver");
        add(all, "rds", "rdsh", "remotedesktop", "remotedesktopservices", "remotedesktopsessionhost", "terminalserver");
        add(all, "rds", "rdsrdserver", "rdsconnectionbroker", "rdsgateway", "rdslicensing", "rdsvirtualization");
        add(all, "rds", "rdswebaccess", "sessionhost", "rdssessionhost", "rdsessionhost", "rdshost");
        add(all, "exchange", "exchangeserver", "microsoftexchange", "microsoftexchangeserver");
        add(all, "ipv6-router-advertisement");
        add(all, "dns", "dnsserver");
        add(all, "dhcp", "dhcpserver");
        add(all, "file-server", "fileandstorageservices", "fileservices", "fsfileserver");
        add(all, "web-server", "iis", "webserveriis");
        add(all, "print-server", "printservices", "printserver");
        add(all, "sql-server", "sql", "mssql", "microsoftsqlserver");
        add(all, "certificate-authority", "ca", "adcs", "adcertificate", "activedirectorycertificateservices");
        add(all, "federation", "adfs", "adfsfederation", "activedirectoryfederationservices");
        add(all, "network-policy", "npas", "nps", "networkpolicyandaccessservices");
        add(all, "remote-access", "remoteaccess", "rras", "directaccess");
        add(all, "deployment", "wds", "windowsdeploymentservices");
        add(all, "failover-cluster", "failoverclustering");
        add(all, "app-server", "applicationserver");
        return Map.copyOf(all);
    }

    private static void add(Map<String, String> all, String role, String... spellings) {
        all.put(letters(role), role);
        for (String spelling : spellings) {
            all.put(spelling, role);
        }
    }

    private static String letters(String told) {
        return SPACING.matcher(told.toLowerCase(Locale.ROOT)).replaceAll("");
    }

    /// The name under which the role counts. A role of the user's own is in lower case, with `-` between its words.
    public static String named(String told) {
        String known = DECIDING.contains(told) ? told : SPELLINGS.get(letters(told));
        if (known != null) {
            return known;
        }
        String lower = Normalizer.normalize(told.replace('İ', 'i').toLowerCase(Locale.ROOT), Normalizer.Form.NFC);
        return SPACING.matcher(lower).replaceAll("-").replaceAll("^-|-$", "");
    }

    /// The [#named] role, and any that it implies.
    public static Stream<String> withImplied(String told) {
        String role = named(told);
        return role.equals(READ_ONLY_CONTROLLER) ? Stream.of(DOMAIN_CONTROLLER, role) : Stream.of(role);
    }

    /// [Names#key] of a [#named] role, whose hyphens stand for spacing.
    public static String key(String named) {
        return Names.key(named.replace('-', ' '));
    }

    /// @param role [#named], like the roles of the machine
    public static boolean isAmong(String role, Collection<String> roles) {
        return roles.contains(role) || roles.stream().map(MachineRole::key).anyMatch(key(role)::equals);
    }

    /// Whether it is close to a role that decides something, whose known issues it would hide. Any other role is the
    /// user's own. Too many words are one letter away from the shortest names.
    public static boolean isMisspelt(String told) {
        return !isKnown(told)
                && letters(told).length() > 3
                && Spelling.nearest(named(told), DECIDING).isPresent();
    }

    public static boolean isKnown(String told) {
        return SPELLINGS.containsKey(letters(told));
    }

    /// The roles of a machine after tables and exports have stated some, or none. An export shows only that a machine
    /// is a domain controller, and a table need not repeat that, so that role is only ever added.
    public static List<String> updated(List<String> before, List<String> stated) {
        boolean replaces = !stated.stream().allMatch(OF_CONTROLLERS::contains);
        Set<String> roles = new TreeSet<>(stated);
        before.stream()
                .filter(role -> !replaces || OF_CONTROLLERS.contains(role))
                .forEach(roles::add);
        return roles.equals(Set.copyOf(before)) ? before : List.copyOf(roles);
    }
}
