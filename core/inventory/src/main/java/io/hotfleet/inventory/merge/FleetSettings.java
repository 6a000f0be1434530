package io.hotfleet.inventory.merge;

import io.hotfleet.domain.eligibility.HotpatchAnswer;
import io.hotfleet.domain.fleet.DeclaredPolicy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.inventory.Scenario;
import io.hotfleet.inventory.document.Location;
import io.hotfleet.inventory.document.Value;
import io.hotfleet.inventory.fact.FactSheet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/// What a fleet file says of the fleet as a whole.
public final class FleetSettings {
    final Map<String, Object> assumptions = new HashMap<>();
    DeclaredPolicy policy = DeclaredPolicy.NONE;
    final Map<String, Value.Scalar> ownRings = new LinkedHashMap<>();
    /// The rings that state neither a share nor members.
    final Set<String> bareRings = new HashSet<>();
    /// Where the file states each setting, by its key.
    final Map<String, Location> places = new HashMap<>();
    /// The first use of each schedule's name.
    final Map<String, Value> scheduleNames = new LinkedHashMap<>();

    private final Set<String> inTwoRings = new HashSet<>();
    private final Map<String, Window> windows = new HashMap<>();
    Scenario scenario;
    String name;
    FactSheet defaults = FactSheet.EMPTY;
    Window defaultWindow;
    HotpatchAnswer hotpatching;

    FleetSettings() {}

    public void name(String fleet) {
        name = fleet;
    }

    /// Null unless the file states one.
    public String name() {
        return name;
    }

    public DeclaredPolicy policy() {
        return policy;
    }

    public void scenario(Scenario section) {
        scenario = section;
    }

    public void defaults(FactSheet facts, Window window, HotpatchAnswer answer) {
        hotpatching = answer;
        defaults = facts;
        defaultWindow = window;
    }

    public void assumption(String field, Object value) {
        assumptions.put(field, value);
    }

    public void policy(DeclaredPolicy stated) {
        policy = policy.and(stated);
    }

    public void states(PolicySetting<?> setting, Location place) {
        places.put(setting.key(), place);
    }

    public void awaitsMembers(String ring) {
        bareRings.add(ring);
    }

    /// @param ring as the entry or row of a machine or cluster names it; null if it names none
    public void ring(String unit, Value.Scalar ring) {
        if (ring != null && differ(ownRings.put(unit, ring), ring)) {
            inTwoRings.add(unit);
        }
    }

    /// Whether the rows with these spellings of a machine's name state different rings.
    boolean ringsDiffer(String one, String other) {
        return inTwoRings.contains(one) || inTwoRings.contains(other) || differ(ownRings.get(one), ownRings.get(other));
    }

    private static boolean differ(Value.Scalar one, Value.Scalar other) {
        return one != null
                && other != null
                && !String.valueOf(one.content()).equalsIgnoreCase(String.valueOf(other.content()));
    }

    /// [Window#parse], once for each text.
    public Window window(String text, Value source) {
        Window window = windows.computeIfAbsent(text, Window::parse);
        if (window.name() != null) {
            scheduleNames.putIfAbsent(window.name(), source);
        }
        return window;
    }
}
