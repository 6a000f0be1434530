package io.hotfleet.inventory.read;

import io.hotfleet.domain.Names;
import io.hotfleet.inventory.document.PlainText;
import io.hotfleet.inventory.fact.PairSides;
import io.hotfleet.inventory.fact.ValueSpellings;
import io.hotfleet.windows.HostName;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds the servers that back each other up: in a column of labels such as "HA pair", or in free text.
public final class PartnerCells {
    private static final String KIND =
            "(?:(?<failover>(?:failover.?)?cluster(?:knoten)?|wsfc|mscs|fci)|availability group|a?ag|dag|nlb|farm|pair)";
    /// With a digit or a hyphen, or in capitals, which tells it from the next word of the sentence.
    private static final String NAME =
            "(?!node|knoten)(?<name>\\p{L}[\\w-]{0,60}[0-9][\\w-]{0,60}|(?-i:[A-Z][A-Z_-]{3,60}))";
    private static final List<Pattern> NAMED = List.of(
            Pattern.compile("(?i)\\b" + KIND + "(?: (?:node|member|name|of|in|von|[0-9ab])\\b){0,3}[ :=(\"'-]{1,4}"
                    + NAME + "\\b"),
            Pattern.compile("(?i)(?<![\\w-])(?!s2d|hyper-v)" + NAME + " " + KIND + "\\b"),
            Pattern.compile("(?i)\\b(?<failover>node|knoten)(?: [0-9ab])? (?:of|in|von) " + NAME + "\\b"),
            Pattern.compile(
                    "(?i)^" + NAME + " (?:a[ck]tive?r?|passive?r?|primary|secondary) (?<failover>node|knoten)\\b"));
    private static final Pattern UNNAMED = Pattern.compile(
            "(?i)^(?:(?:a[ck]tive?|passive?|primary|secondary)[,;] )?(?<name>[^,;.]{0,60}?\\b(?:cluster(?:ed|knoten)?|wsfc|fci|always ?on|availability group|sql a?ag|dag|nlb|farm|pair|load.?balanced)[0-9]*)\\b");
    private static final Pattern NOT_A_MEMBER = Pattern.compile(
            "(?i)\\b(vmware|vsphere|esxi?|vsan|nutanix|proxmox|(runs|hosted|vm|guest|läuft) (on|auf)|witness|zeuge|former(ly)?|ehemal\\w*"
                    + "|not|non|no|nicht|kein|uses|manages|monitors)\\b[^,;.]{0,25}cluster|cluster[^,;.]{0,25}witness");
    private static final Pattern BALANCED = Pattern.compile("(?i)nlb|balanc");
    private static final Pattern SEPARATOR = Pattern.compile("[^\\p{L}\\p{N}_-]+");

    /// @param label empty for a server and the partner that it names
    /// @param failover whether the label is the name of a failover cluster
    public record Partners(String label, boolean failover, Set<String> machines) {
        @Override
        public String toString() {
            String names = DistinctCells.listed(machines.stream(), " + ");
            return label.isEmpty() ? names : "%s (%s)".formatted(DistinctCells.shortened(label), names);
        }
    }

    private final Supplier<Stream<String>> machines;
    private @Nullable Map<String, Set<String>> byShortName;

    /// @param machines the names of all rows
    public PartnerCells(Supplier<Stream<String>> machines) {
        this.machines = machines;
    }

    /// @param ofClusters whether the labels may be the names of failover clusters
    public List<Partners> ofLabels(DistinctCells column, boolean ofClusters) {
        Map<String, Partners> found = new LinkedHashMap<>();
        for (String cell : column.values()) {
            if (isLabel(cell) && !addPairs(found, column, cell)) {
                boolean failover = ofClusters && HostName.isValid(cell) && ValueSpellings.flag(cell) == null;
                // Nothing says which primary belongs to which secondary, so all of them take turns.
                add(
                        found,
                        PairSides.isSide(cell) ? column.heading() : cell,
                        failover && !PairSides.isSide(cell),
                        column.machines(cell));
            }
        }
        return List.copyOf(found.values());
    }

    public List<Partners> ofText(DistinctCells column) {
        Map<String, Partners> found = new LinkedHashMap<>();
        for (String cell : column.values()) {
            if (!Remarks.relates(cell)) {
                continue;
            }
            boolean paired = addPairs(found, column, cell);
            String text = PlainText.unwrapped(cell);
            if (NOT_A_MEMBER.matcher(text).find()) {
                continue;
            }
            Optional<Matcher> named = NAMED.stream()
                    .map(pattern -> pattern.matcher(text))
                    .filter(match ->
                            match.find() && servers(match.group("name")).isEmpty())
                    .findFirst();
            Matcher unnamed = UNNAMED.matcher(text);
            if (named.isPresent()) {
                boolean failover = named.get().group("failover") != null
                        && !BALANCED.matcher(text).find();
                add(found, named.get().group("name"), failover, column.machines(cell));
            } else if (!paired && unnamed.find()) {
                add(
                        found,
                        unnamed.group("name")
                                .replaceAll(
                                        "(?i)\\b(a[ck]tive?|passive?|primary|secondary|(node|knoten) \\w( of)?) ", ""),
                        false,
                        column.machines(cell));
            }
        }
        return List.copyOf(found.values());
    }

    public boolean namesServer(String text) {
        return !serversIn(text).isEmpty();
    }

    List<String> serversIn(String text) {
        return SEPARATOR
                .splitAsStream(text)
                .flatMap(word -> servers(word).stream())
                .distinct()
                .toList();
    }

    public static boolean isLabel(String cell) {
        return !MachineRows.namesNoCluster(cell)
                && !Boolean.FALSE.equals(ValueSpellings.flag(cell))
                && !ValueSpellings.isUnknown(cell);
    }

    /// Returns whether the cell names the server of another row.
    private boolean addPairs(Map<String, Partners> found, DistinctCells column, String cell) {
        List<String> named = serversIn(cell);
        boolean any = false;
        for (String machine : named.isEmpty() ? List.<String>of() : column.machines(cell)) {
            Set<String> members = new TreeSet<>(named);
            members.add(machine);
            if (members.size() > 1) {
                found.putIfAbsent(members.toString(), new Partners("", false, members));
                any = true;
            }
        }
        return any;
    }

    private static void add(Map<String, Partners> found, String label, boolean failover, List<String> members) {
        found.computeIfAbsent(Names.key(label), unused -> new Partners(label, failover, new TreeSet<>()))
                .machines()
                .addAll(members);
    }

    /// People omit the prefix of a name, so `DC02` means `NF-DC02`, unless a server is called just that.
    private Set<String> servers(String word) {
        if (byShortName == null) {
            Map<String, Set<String>> index = new HashMap<>();
            machines.get().forEach(machine -> shortNames(machine)
                    .forEach(name -> index.computeIfAbsent(name, unused -> new TreeSet<>())
                            .add(machine)));
            byShortName = index;
        }
        Set<String> found = byShortName.getOrDefault(word.toLowerCase(Locale.ROOT), Set.of());
        Set<String> exact = new TreeSet<>(found);
        exact.removeIf(machine -> !HostName.label(machine).equalsIgnoreCase(word));
        return exact.isEmpty() ? found : exact;
    }

    private static Stream<String> shortNames(String machine) {
        String name = HostName.label(machine);
        String rest = name.substring(name.indexOf('-') + 1);
        boolean telling = !rest.isEmpty()
                && Character.isLetter(rest.charAt(0))
                && rest.chars().anyMatch(Character::isDigit);
        return telling ? Stream.of(name, rest) : Stream.of(name);
    }
}
