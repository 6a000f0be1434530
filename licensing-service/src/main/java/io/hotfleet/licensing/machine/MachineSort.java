package io.hotfleet.licensing.machine;

import io.hotfleet.domain.eligibility.Eligibility;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.eligibility.Facts;
import java.util.regex.Pattern;

/// What a list of machines is in the order of; equal ones follow their names.
enum MachineSort {
    NAME,
    STATUS,
    CLUSTER,
    PRODUCT,
    EDITION,
    BUILD,
    VBS,
    CORES;

    private static final Pattern NUMBER = Pattern.compile("\\d+");
    private static final int DIGITS = 10;

    /// A text that sorts as the value does; empty where it is unknown, or no fact.
    String key(Facts facts) {
        return switch (this) {
            case NAME, CLUSTER -> "";
            case STATUS -> Eligibility.decide(facts).status().name();
            case PRODUCT -> key(facts, Fact.PRODUCT);
            case EDITION -> key(facts, Fact.EDITION);
            case BUILD -> key(facts, Fact.BUILD);
            case VBS -> key(facts, Fact.VBS);
            case CORES -> key(facts, Fact.CORES);
        };
    }

    private static String key(Facts facts, Fact fact) {
        return NUMBER.matcher(facts.values().getOrDefault(fact, ""))
                .replaceAll(
                        number -> "0".repeat(Math.max(0, DIGITS - number.group().length())) + number.group());
    }
}
