package io.hotfleet.licensing.eligibility;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.domain.Kb;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.rest.Faults;
import io.hotfleet.rest.JsonFaults;
import io.hotfleet.windows.HostName;
import io.hotfleet.windows.MachineRole;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Reads facts from bodies. A value that is not accepted is a fault that names those that are.
public final class FactsIn {

    private FactsIn() {}

    /// Tells what is wrong with all facts of a machine: its product is the one that has to be there. None are no
    /// fault of theirs.
    public static void checkAll(ObjectNode facts, Faults faults) {
        checkChanges(facts, faults);
        if (facts != null && !facts.hasNonNull(Fact.PRODUCT.json())) {
            faults.add("/" + Fact.PRODUCT.json(), "is missing; expected one of " + list(Fact.PRODUCT.accepted()) + ".");
        }
    }

    /// Tells what is wrong with the facts that a body names.
    public static void checkChanges(ObjectNode facts, Faults faults) {
        if (facts != null) {
            facts.properties().forEach(fact -> check(fact.getKey(), fact.getValue(), faults));
        }
    }

    /// The facts of a machine, once they were checked: of a body, or of the database.
    public static Facts all(JsonNode facts) {
        return new Facts(changes(facts));
    }

    /// The facts that a body names, once they were checked; `unknown` is a value here, it says that a fact is no longer
    /// known.
    public static Map<Fact, String> changes(JsonNode facts) {
        Map<Fact, String> changes = new EnumMap<>(Fact.class);
        facts.properties().forEach(told -> {
            Fact fact = Fact.named(told.getKey());
            JsonNode value = told.getValue();
            if (fact != null && !value.isNull()) {
                changes.put(fact, value.isArray() ? joined(value) : value.asText());
            }
        });
        return changes;
    }

    private static void check(String name, JsonNode value, Faults faults) {
        Fact fact = Fact.named(name);
        if (fact == null) {
            faults.add("/" + JsonFaults.escaped(name), "is not a known fact; expected one of " + known() + ".");
        } else if (!value.isNull() && !isAccepted(fact, value)) {
            faults.add("/" + name, value + " is not a valid value; expected " + expected(fact) + ".");
        }
    }

    private static boolean isAccepted(Fact fact, JsonNode value) {
        if (value.isTextual() && value.textValue().equals(Facts.UNKNOWN)) {
            return fact != Fact.PRODUCT;
        }
        return switch (fact.kind()) {
            case WORD -> value.isTextual() && fact.accepted().contains(value.textValue());
            case FLAG -> value.isBoolean();
            case COUNT -> value.isInt() && value.intValue() >= 1 && value.intValue() <= Fact.CORES_MAX;
            case KB ->
                value.isTextual() && Kb.PATTERN.matcher(value.textValue()).matches();
            case WORDS -> words(value);
            case NAME -> value.isTextual() && HostName.isValid(value.textValue());
            case BUILD ->
                value.isTextual()
                        && Fact.BUILD_NUMBER.matcher(value.textValue()).matches();
        };
    }

    private static boolean words(JsonNode value) {
        return value.isArray()
                && value.size() <= Fact.ROLES_MAX
                && value.valueStream()
                        .allMatch(role -> role.isTextual()
                                && MachineRole.SPELLING
                                        .matcher(role.textValue())
                                        .matches());
    }

    /// No roles at all are the same as roles not told: no gate reads them.
    private static String joined(JsonNode roles) {
        return roles.isEmpty()
                ? Facts.UNKNOWN
                : roles.valueStream().map(JsonNode::textValue).collect(Collectors.joining(","));
    }

    private static String expected(Fact fact) {
        return switch (fact.kind()) {
            case WORD -> fact == Fact.PRODUCT ? list(fact.accepted()) : list(fact.accepted()) + ", unknown";
            case FLAG -> "true, false, \"unknown\"";
            case COUNT -> "a whole number from 1 to " + Fact.CORES_MAX + ", null";
            case KB -> "a number such as KB5048794, null";
            case BUILD -> "a build such as \"26100.6899\" or \"26100\", null";
            case NAME -> "a domain such as corp.example, null";
            case WORDS -> "an array of up to " + Fact.ROLES_MAX + " role names such as wsus";
        };
    }

    private static String known() {
        return Fact.WRITTEN.stream().map(Fact::json).collect(Collectors.joining(", "));
    }

    private static String list(List<String> values) {
        return String.join(", ", values);
    }
}
