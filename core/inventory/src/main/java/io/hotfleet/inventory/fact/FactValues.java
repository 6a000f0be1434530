package io.hotfleet.inventory.fact;

import io.hotfleet.domain.Kb;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.inventory.DefaultPolicy;
import io.hotfleet.inventory.document.PlainText;
import io.hotfleet.inventory.document.Value;
import io.hotfleet.windows.HostName;
import io.hotfleet.windows.MachineRole;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Reads the value of a [Fact] from a fleet file or a table. Files may be more lenient than request bodies: they
/// may use the [ValueSpellings], KB numbers in any case, builds with the prefix `10.0.`, Windows feature names as
/// roles, and `policy: default`.
@NullMarked
public final class FactValues {
    /// The keys of all facts that files may contain, in their order.
    public static final List<String> KEYS =
            Fact.WRITTEN.stream().map(Fact::json).toList();

    private static final String BUILD_PREFIX = "10.0.";
    private static final Pattern KB = Pattern.compile("(?i:" + Kb.PATTERN + ")|" + FactSheet.UNKNOWN);
    /// Without the prefix, a spreadsheet may have added thousands separators.
    private static final Pattern KB_NUMBER = Pattern.compile("(?i)(?:KB[ -]?)?([0-9][.,' ]?[0-9]{3}[.,' ]?[0-9]{3})");
    private static final Pattern BUILD = Pattern.compile("(" + Pattern.quote(BUILD_PREFIX) + ")?" + Fact.BUILD_NUMBER);

    private static final Pattern DOMAIN = Pattern.compile(HostName.SPELLING);

    private static final int LONG_PART_WORDS = 4;
    private static final int LONG_CELL_WORDS = 8;
    private static final Pattern CONJUNCTION = Pattern.compile(" (and|und|et|&|\\+) ");
    private static final Pattern PREPOSITION =
            Pattern.compile(" (for|of|the|with|für|von|der|mit|à|de|du|des|pour|avec) ");

    private static final Map<Fact, List<String>> WORDS = new EnumMap<>(Fact.class);

    static {
        Fact.ALL.forEach(fact -> WORDS.put(fact, words(fact)));
    }

    private FactValues() {}

    /// The value as a [FactSheet] holds it.
    ///
    /// @throws io.hotfleet.inventory.FleetInvalid if the fact cannot have this value
    public static Object read(Fact fact, Value value) {
        String text = value instanceof Value.Scalar scalar && scalar.content() != null
                ? PlainText.of(scalar.content().toString())
                : "";
        boolean mayBeUnknown = fact != Fact.PRODUCT && fact != Fact.ROLES && fact != Fact.BUILD && fact != Fact.CORES;
        if (mayBeUnknown ? ValueSpellings.isUnknown(text) : fact == Fact.CORES && text.equals(FactSheet.UNKNOWN)) {
            return FactSheet.UNKNOWN;
        }
        return switch (fact.kind()) {
            case WORD -> word(fact, value, text);
            case FLAG -> flag(value, text);
            case COUNT -> count(value, text);
            case KB -> kb(value, text);
            case WORDS -> roles(value, text);
            case BUILD -> build(value);
            case NAME -> value.text(DOMAIN, "a domain such as corp.example");
        };
    }

    private static String word(Fact fact, Value value, String text) {
        if (fact == Fact.PRODUCT && SystemName.of(text) instanceof SystemName.Supported supported) {
            return String.valueOf(supported.facts().get(Fact.PRODUCT));
        }
        String spelled = ValueSpellings.word(fact, text);
        if (spelled == null && fact == Fact.VBS && Boolean.TRUE.equals(ValueSpellings.flag(text))) {
            throw value.notAccepted("write running or configured, because VBS can be enabled without running");
        }
        return spelled == null ? value.choice(WORDS.getOrDefault(fact, List.of())) : spelled;
    }

    private static int count(Value value, String text) {
        Integer number = PlainText.number(text.replaceFirst("(?i) ?(cores|kerne)$", ""));
        return (number == null ? value : new Value.Scalar(value.place(), number.longValue()))
                .integer(1, Fact.CORES_MAX);
    }

    /// Null if no machine has this number of cores.
    public static @Nullable Integer plausibleCores(int cores) {
        return cores > 0 && cores <= Fact.CORES_MAX ? cores : null;
    }

    private static List<String> words(Fact fact) {
        List<String> words = new ArrayList<>(fact.accepted());
        if (fact == Fact.POLICY) {
            words.add(DefaultPolicy.DEFAULT);
        }
        if (fact != Fact.PRODUCT) {
            words.add(FactSheet.UNKNOWN);
        }
        return List.copyOf(words);
    }

    private static boolean flag(Value value, String text) {
        Boolean flag = ValueSpellings.flag(text);
        if (flag == null) {
            throw value.notAccepted("true, false, unknown");
        }
        return flag;
    }

    private static String kb(Value value, String text) {
        Matcher number = KB_NUMBER.matcher(text);
        return number.matches()
                ? "KB" + number.group(1).replaceAll("[.,' ]", "")
                : value.text(KB, "a KB number such as KB5048794, unknown").toUpperCase(Locale.ROOT);
    }

    private static String build(Value value) {
        String text = value.text(BUILD, "a build in quotes such as \"26100.6899\"");
        return text.startsWith(BUILD_PREFIX) ? text.substring(BUILD_PREFIX.length()) : text;
    }

    private static List<String> roles(Value value, String text) {
        Value list = text.isEmpty() ? value : new Value.Sequence(value.place(), rolesOfText(value, text));
        TreeSet<String> roles = new TreeSet<>();
        for (Value role : list.list(Fact.ROLES_MAX, "a list of roles such as [wsus, domain-controller]")) {
            MachineRole.withImplied(role.text(MachineRole.SPELLING, MachineRole.ACCEPTED))
                    .forEach(roles::add);
        }
        return List.copyOf(roles);
    }

    private static List<Value> rolesOfText(Value value, String text) {
        List<String> parts = Stream.of(text.replaceAll("(?iu)dom(ä|ae)nen-?controller", "domain-controller")
                        .split("[|,;/、，；]+", -1))
                .map(PlainText::of)
                .toList();
        Stream<String> listed = parts.stream().flatMap(part -> rolesOfPart(part, text.matches("(?s).*[|,;、，；].*")));
        Stream<String> written = isDescription(parts)
                ? Stream.concat(rolesOfDescription(parts), listed.filter(MachineRole::isKnown))
                : listed;
        Stream<String> implied =
                ControllerWords.nameController(text) ? Stream.of(MachineRole.DOMAIN_CONTROLLER) : Stream.empty();
        return Stream.concat(written, implied)
                .filter(role -> !role.isEmpty())
                .distinct()
                .<Value>map(role -> new Value.Scalar(value.place(), role))
                .toList();
    }

    /// Whether the separators punctuate free text: one is within brackets, or a long cell has a long part.
    private static boolean isDescription(List<String> parts) {
        List<Integer> words = parts.stream()
                .filter(part -> !MachineRole.isKnown(part))
                .map(part -> part.split(" ", -1).length)
                .toList();
        boolean isLong = words.stream().anyMatch(count -> count >= LONG_PART_WORDS)
                && words.stream().mapToInt(Integer::intValue).sum() >= LONG_CELL_WORDS;
        return parts.size() > 1
                && (isLong || parts.stream().anyMatch(part -> part.contains(" (") && !part.contains(")")));
    }

    /// Its first phrase, and the later ones that are single words or known roles.
    private static Stream<String> rolesOfDescription(List<String> parts) {
        List<String> phrases = parts.stream()
                .flatMap(part -> Stream.of(part.split("[()]", -1)))
                .map(String::strip)
                .toList();
        Stream<String> later = phrases.stream().skip(1).filter(one -> !one.contains(" ") || MachineRole.isKnown(one));
        return Stream.concat(Stream.of(phrases.getFirst()), later).filter(MachineRole.SPELLING.asMatchPredicate());
    }

    /// Spaces separate roles in `erp crm` and `Legacy WSUS`, but not in `Domain Controller`, `Legacy app` or `tier 1`,
    /// nor before a bracket, nor in a cell that has commas for that. Prose such as `WSUS for clients` or `SQL 2022`
    /// is one role, besides the known ones that it mentions.
    private static Stream<String> rolesOfPart(String part, boolean inList) {
        List<String> words = List.of(part.split(" ", -1));
        boolean phrase = (inList || words.stream().anyMatch(word -> word.matches("\\p{Lu}\\p{Ll}.*|[0-9.]+")))
                && words.stream().noneMatch(MachineRole::isKnown);
        if (phrase || part.contains(" (") || MachineRole.isKnown(part)) {
            return Stream.of(part);
        }
        List<String> joined = List.of(CONJUNCTION.split(part, -1));
        if (joined.stream().allMatch(MachineRole::isKnown)) {
            return joined.stream();
        }
        Stream<String> roles = Stream.of(CONJUNCTION
                .matcher(part)
                .replaceAll(" ")
                .replaceAll("(?i)(failover )?cluster (node|member)", "failover-cluster")
                .split(" ", -1));
        return PREPOSITION.matcher(part).find() || words.stream().anyMatch(word -> word.matches("[0-9.]+"))
                ? Stream.concat(Stream.of(part), roles.filter(MachineRole::isKnown))
                : roles;
    }
}
