package io.hotfleet.inventory.fact;

import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.eligibility.Facts;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/// The facts that one place tells of a machine: told, told as unknown, or not told.
public final class FactSheet {
    public static final String UNKNOWN = Facts.UNKNOWN;
    public static final Set<Fact> OF_A_PRODUCT = Set.of(Fact.EDITION, Fact.PLATFORM, Fact.KB, Fact.BUILD);
    public static final FactSheet EMPTY = new FactSheet(new Object[Fact.ALL.size()]);

    private final Object[] values;
    private final int hash;

    private FactSheet(Object[] values) {
        this.values = values;
        this.hash = Arrays.hashCode(values);
    }

    public static FactSheet of(Map<Fact, Object> told) {
        Object[] values = new Object[Fact.ALL.size()];
        told.forEach((fact, value) -> values[fact.ordinal()] = value);
        if (statesGuess(told.get(Fact.PRODUCT), told.get(Fact.PRODUCT_GUESSED))) {
            values[Fact.PRODUCT.ordinal()] = Hint.SERVER_2016_OR_LATER;
        }
        return new FactSheet(values);
    }

    /// Whether it calls its product a guess, as the export of a live fleet does.
    public boolean statesGuess() {
        return statesGuess(get(Fact.PRODUCT), get(Fact.PRODUCT_GUESSED));
    }

    private static boolean statesGuess(Object product, Object guessed) {
        return Hint.SERVER_2016_OR_LATER.value().equals(product) && "true".equals(String.valueOf(guessed));
    }

    /// The value, whether it is proved or only suggested; null if the sheet has none.
    public Object get(Fact fact) {
        Object evidence = evidence(fact);
        return evidence instanceof Hint hint ? hint.value() : evidence;
    }

    /// Like [#get], but a value that is only suggested comes as a [Hint]. Use this to copy a value.
    public Object evidence(Fact fact) {
        return values[fact.ordinal()];
    }

    public boolean hasHints() {
        return Arrays.stream(values).anyMatch(Hint.class::isInstance);
    }

    public boolean isEmpty() {
        return equals(EMPTY);
    }

    /// These facts, and those of `wider` that are not told here.
    ///
    /// Edition, platform, build and KB belong to a product: where this sheet tells another product, they are not
    /// taken over.
    public FactSheet over(FactSheet wider) {
        Object widerProduct = Objects.requireNonNullElse(wider.get(Fact.PRODUCT), Passing.PRODUCT);
        boolean sameProduct = get(Fact.PRODUCT) == null || get(Fact.PRODUCT).equals(widerProduct);
        Map<Fact, Object> both = new EnumMap<>(Fact.class);
        for (Fact fact : Fact.ALL) {
            boolean inherits = sameProduct || !OF_A_PRODUCT.contains(fact);
            Object value = get(fact) == null && inherits ? wider.evidence(fact) : evidence(fact);
            if (value != null) {
                both.put(fact, value);
            }
        }
        return of(both);
    }

    /// These facts but those that the other sheet tells; installed updates add up, so they stay.
    public FactSheet without(FactSheet other) {
        Map<Fact, Object> left = new EnumMap<>(Fact.class);
        for (Fact fact : Fact.ALL) {
            if (get(fact) != null && (other.get(fact) == null || fact == Fact.UPDATES)) {
                left.put(fact, evidence(fact));
            }
        }
        return of(left);
    }

    /// The facts of both sheets; those in which they differ are unknown. Product, build and roles have no unknown
    /// value, so they are omitted, and what follows from the product or the build is unknown instead.
    public FactSheet agreeingWith(FactSheet other) {
        Map<Fact, Object> both = new EnumMap<>(Fact.class);
        Set<Fact> unknown = EnumSet.noneOf(Fact.class);
        for (Fact fact : Fact.WRITTEN) {
            Object value = get(fact) == null ? other.get(fact) : get(fact);
            if (other.get(fact) == null || other.get(fact).equals(value)) {
                both.put(fact, value);
            } else if (fact == Fact.PRODUCT || fact == Fact.BUILD) {
                unknown.addAll(List.of(Fact.KB, Fact.OS_BUILD));
            } else if (fact != Fact.ROLES) {
                unknown.add(fact);
            }
        }
        unknown.forEach(fact -> both.put(fact, UNKNOWN));
        return of(both);
    }

    @Override
    public boolean equals(Object other) {
        return this == other || other instanceof FactSheet sheet && Arrays.equals(values, sheet.values);
    }

    @Override
    public int hashCode() {
        return hash;
    }
}
