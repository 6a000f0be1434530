package io.hotfleet.domain.eligibility;

import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.Product;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// A user's answer to "Is hotpatching enabled in Azure?", which neither a table of servers nor an agent can give.
@NullMarked
public enum HotpatchAnswer {
    YES,
    NO;

    /// The gates that are set in Azure, and that no agent reports.
    public static final Set<Gate> SET_IN_AZURE =
            Set.of(Gate.IMAGE, Gate.LICENCE, Gate.OPT_IN, Gate.PATCH_MODE, Gate.EXTENSION);

    private static final Set<String> PRODUCTS =
            Set.of(Product.SERVER_2025.id(), Product.SERVER_2022_AZURE_EDITION.id());

    public static HotpatchAnswer parse(String answer) {
        return switch (answer) {
            case "yes" -> YES;
            case "no" -> NO;
            default -> throw new InvalidInput("/hotpatching", "must be yes or no");
        };
    }

    /// As a request sends it among the mappings of its columns.
    public String choice() {
        return "hotpatching=" + word();
    }

    /// The same for one machine, which leaves the answers of a fleet's other machines as they are.
    public String choiceFor(String machine) {
        return choice() + ":" + machine;
    }

    /// Whether only the machine's update source can show that it takes hotpatches, for lack of this answer.
    public static boolean isMissing(Facts facts) {
        Verdict verdict = Eligibility.decide(facts);
        return PRODUCTS.contains(facts.product())
                && verdict.gates().stream().noneMatch(gate -> gate.answer() == Answer.FAIL)
                && verdict.gates().stream()
                        .anyMatch(gate -> gate.answer() == Answer.UNKNOWN && SET_IN_AZURE.contains(gate.gate()));
    }

    /// As a fleet file states it under `defaults`.
    public String word() {
        return this == YES ? "enabled" : "disabled";
    }

    /// The facts that the answer stands for where nothing else states them. A server on which hotpatching is enabled
    /// is taken to meet the prerequisites; its agent measures them before the server gets any command.
    ///
    /// @param azureEdition whether its edition or platform shows that the server runs that edition
    public Map<Fact, String> facts(String product, boolean azureEdition) {
        Map<Fact, String> facts = new EnumMap<>(Fact.class);
        if (!PRODUCTS.contains(product)) {
            return facts;
        }
        if (this == NO) {
            // As Azure's status Disabled, which decides even if edition and platform are unknown.
            facts.putAll(Map.of(Fact.LICENCE, "disabled", Fact.OPT_IN, "false", Fact.POLICY, "off"));
            return facts;
        }
        Set<Gate> gates = EnumSet.range(Gate.EDITION, Gate.EXTENSION);
        if (Product.SERVER_2025.is(product)) {
            gates.remove(Gate.INSTALL_OPTION);
        }
        gates.add(Gate.UPDATE_SOURCE);
        gates.forEach(gate -> facts.put(gate.fact(), gate.passing()));
        if (azureEdition) {
            facts.putAll(Map.of(Fact.EDITION, "datacenter-azure-edition", Fact.PLATFORM, "azure"));
        }
        return facts;
    }
}
