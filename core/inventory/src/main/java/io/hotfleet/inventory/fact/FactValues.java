package io.hotfleet.inventory.fact;

import io.hotfleet.domain.Kb;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.inventory.DefaultPolicy;
import io.hotfleet.inventory.document.Value;
import io.hotfleet.windows.MachineRole;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Reads the value of a [Fact] from a fleet file or a table. Files may be more lenient than request bodies: KB numbers
/// in any case, builds with the prefix `10.0.`, Windows feature names as roles, and `policy: default`.
@NullMarked
public final class FactValues {
    /// The keys of all facts that files may contain, in their order.
    public static final List<String> KEYS =
            Fact.WRITTEN.stream().map(Fact::json).toList();

    private static final String BUILD_PREFIX = "10.0.";
    private static final Pattern KB = Pattern.compile("(?i:" + Kb.PATTERN + ")|" + FactSheet.UNKNOWN);
    private static final Pattern BUILD = Pattern.compile("(" + Pattern.quote(BUILD_PREFIX) + ")?" + Fact.BUILD_NUMBER);
    private static final Pattern ROLE = Pattern.compile("[A-Za-z0-9][A-Za-z0-9 ._-]{0,63}");
    private static final Map<Fact, List<String>> WORDS = new EnumMap<>(Fact.class);

    static {
        Fact.ALL.forEach(fact -> WORDS.put(fact, words(fact)));
    }

    private FactValues() {}

    /// The value as a [FactSheet] holds it.
    ///
    /// @throws io.hotfleet.inventory.FleetInvalid if the fact cannot have this value
    public static Object read(Fact fact, Value value) {
        return switch (fact.kind()) {
            case WORD -> value.choice(WORDS.get(fact));
            case FLAG -> flag(value);
            case COUNT -> value.integer(1, Fact.CORES_MAX);
            case KB -> kb(value);
            case WORDS -> roles(value);
            case BUILD -> build(value);
        };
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

    private static Object flag(Value value) {
        if (value instanceof Value.Scalar scalar) {
            if (scalar.content() instanceof Boolean flag) {
                return flag;
            }
            if (FactSheet.UNKNOWN.equals(scalar.content())) {
                return FactSheet.UNKNOWN;
            }
        }
        throw value.notAccepted("true, false, unknown");
    }

    private static String kb(Value value) {
        String text = value.text(KB, "a KB number such as KB5048794, unknown");
        return text.equals(FactSheet.UNKNOWN) ? text : text.toUpperCase(Locale.ROOT);
    }

    private static String build(Value value) {
        String text = value.text(BUILD, "a build in quotes such as \"26100.6899\"");
        return text.startsWith(BUILD_PREFIX) ? text.substring(BUILD_PREFIX.length()) : text;
    }

    private static List<String> roles(Value value) {
        TreeSet<String> roles = new TreeSet<>();
        for (Value role : value.list(Fact.ROLES_MAX, "a list of roles such as [wsus, domain-controller]")) {
            roles.add(MachineRole.named(role.text(ROLE, "a role such as wsus, domain-controller or Hyper-V")));
        }
        return List.copyOf(roles);
    }
}
