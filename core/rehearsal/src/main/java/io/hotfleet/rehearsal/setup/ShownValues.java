package io.hotfleet.rehearsal.setup;

import static io.hotfleet.domain.fleet.TableAnswers.KEEP;
import static io.hotfleet.domain.fleet.TableAnswers.LEAVE_OUT;

import io.hotfleet.domain.Product;
import io.hotfleet.domain.apply.TableMapping.Origin;
import io.hotfleet.domain.apply.TableMapping.Value;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.fleet.ColumnUse;
import io.hotfleet.domain.fleet.TableAnswers;
import io.hotfleet.domain.fleet.TableSubject;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.inventory.fact.SystemName;
import io.hotfleet.inventory.mapping.Column;
import io.hotfleet.inventory.mapping.MappedValue;
import io.hotfleet.inventory.mapping.MappedValue.Effect;
import io.hotfleet.inventory.mapping.StateCells;
import io.hotfleet.inventory.merge.RingCells;
import io.hotfleet.inventory.propose.PatchGroups;
import io.hotfleet.inventory.propose.SurveyedTable;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Puts the values of a table's mapping into the words that the user can answer with.
record ShownValues(SurveyedTable table) {
    private static final List<String> SYSTEMS = List.of(
            "Windows Server 2025 Standard",
            "Windows Server 2025 Datacenter",
            "Windows Server 2022 Standard",
            "Windows Server 2022 Datacenter",
            "Windows Server 2022 Datacenter Azure Edition",
            "Windows Server 2019",
            "Windows Server 2016",
            "Windows 11");
    static final String SERVER_2016_OR_LATER = "Windows Server 2016 or later";

    /// The kinds of columns whose values the mapping lists.
    enum Kind {
        SYSTEM(Column.PRODUCT.label()),
        STATE(ColumnUse.STATE.label()),
        ENVIRONMENT(ColumnUse.ENVIRONMENT.label()),
        GROUP(Column.Other.RING.label()),
        WINDOW(Column.Other.WINDOW.label());

        private final String meaning;

        Kind(String meaning) {
            this.meaning = meaning;
        }

        static Optional<Kind> of(String meaning) {
            return Stream.of(values())
                    .filter(kind -> kind.meaning.equals(meaning))
                    .findAny();
        }
    }

    /// A value that is not understood is not yet doubtful, because another column may say enough about its rows.
    Value of(Kind kind, int column, String cell) {
        int rows = table.values(column).getOrDefault(cell, 0);
        MappedValue value = table.mapping().values().of(column, cell);
        if (value.effect() == Effect.LEFT_OUT) {
            // A state that is known to mean out of service is no doubt, even if its column was guessed.
            boolean unknown = !value.isEdited() && kind == Kind.STATE && !StateCells.isOutOfService(value.text());
            return new Value(cell, rows, LEAVE_OUT, unknown ? Origin.GUESS : value.origin(), unknown);
        }
        boolean kept = value.effect() == Effect.KEPT;
        String meaning = kept && kind == Kind.STATE ? KEEP : meaning(kind, value.text());
        if (meaning.isEmpty()) {
            return new Value(cell, rows, "", Origin.NONE, kind == Kind.ENVIRONMENT);
        }
        if (value.isEdited() && (!kept || kind == Kind.STATE)) {
            return new Value(
                    cell, rows, meaning, value.origin(), value.origin() == Origin.GUESS && !meaning.equals(LEAVE_OUT));
        }
        boolean isGuess = kind == Kind.SYSTEM
                && (restsOnGuess(meaning)
                        || (SystemName.isClientWithoutVersion(cell)
                                && !table.hasVersions()
                                && table.mapping().tool().isEmpty()));
        return new Value(cell, rows, meaning, isGuess ? Origin.GUESS : Origin.KNOWN, isGuess);
    }

    private boolean restsOnGuess(String system) {
        return (system.equals(SERVER_2016_OR_LATER) && isGuessed(TableSubject.SUGGESTED_PRODUCTS))
                || (system.equals(system(Product.SERVER_2022.id(), null)) && isGuessed(TableSubject.PLAIN_2022));
    }

    private boolean isGuessed(TableSubject reading) {
        return table.mapping().values().accepts(reading).equals(Optional.of(Origin.GUESS));
    }

    /// Empty if the text is not understood.
    private String meaning(Kind kind, String text) {
        return switch (kind) {
            case SYSTEM -> system(text);
            case STATE -> StateCells.passes(text) ? KEEP : "";
            case ENVIRONMENT -> environment(text);
            case GROUP -> RingCells.isUnknown(text) ? "" : text;
            case WINDOW -> window(text);
        };
    }

    private String system(String text) {
        return switch (SystemName.of(text)) {
            case SystemName.Supported supported ->
                system(String.valueOf(supported.facts().get(Fact.PRODUCT)), (String)
                        supported.facts().get(Fact.EDITION));
            case SystemName.Vague unused ->
                SystemName.isServer2016OrLater(text)
                                && table.mapping()
                                        .values()
                                        .accepts(TableSubject.SUGGESTED_PRODUCTS)
                                        .isPresent()
                        ? SERVER_2016_OR_LATER
                        : "";
            case SystemName.Unrecognised unused -> "";
            default -> LEAVE_OUT;
        };
    }

    /// Such as "Windows Server 2019 Standard".
    static String system(String product, @Nullable String edition) {
        String id = Product.isClient(product) ? "windows-11" : product.replace("-azure-edition", "");
        String azure = Product.SERVER_2022_AZURE_EDITION.is(product) ? "-datacenter-azure-edition" : "";
        return Stream.of((id + (edition == null ? azure : "-" + edition)).split("-", -1))
                .map(word -> word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1))
                .collect(Collectors.joining(" "));
    }

    private static String environment(String text) {
        if (PatchGroups.isPilot(text)) {
            return TableAnswers.TEST;
        }
        return PatchGroups.isProduction(text) ? TableAnswers.PRODUCTION : "";
    }

    /// A word may be the name of a schedule, which only the reading knows.
    private static String window(String text) {
        try {
            Window window = Window.parse(text);
            return window.name() == null ? window.text() : "";
        } catch (IllegalArgumentException notAWholeWindow) {
            return "";
        }
    }

    /// What to offer as the meaning of a value.
    static List<String> offered(Kind kind, List<Value> values) {
        Stream<String> own =
                switch (kind) {
                    case SYSTEM -> SYSTEMS.stream();
                    case STATE -> Stream.of(KEEP);
                    case ENVIRONMENT -> Stream.of(TableAnswers.TEST, TableAnswers.PRODUCTION);
                    case GROUP, WINDOW ->
                        values.stream().map(Value::meaning).filter(text -> !text.isEmpty() && !text.equals(LEAVE_OUT));
                };
        boolean hasExemptGroup = kind == Kind.GROUP
                && values.stream().anyMatch(value -> value.meaning().equals(LEAVE_OUT));
        return Stream.concat(own, hasExemptGroup ? Stream.of(KEEP, LEAVE_OUT) : Stream.of(LEAVE_OUT))
                .distinct()
                .toList();
    }
}
