package io.hotfleet.domain.fleet;

import io.hotfleet.domain.ShellCommand;
import io.hotfleet.domain.eligibility.HotpatchAnswer;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// One correction of a table's mapping. The command's options, a request's `columns`, the section `tables` and the
/// answers that a fleet remembers are all spellings of these edits, and only this type reads them.
///
/// An edit names a column by its heading, because a later table may order its columns differently.
@NullMarked
public sealed interface TableEdit {
    /// As a request's `columns` lists it.
    String text();

    /// As an option of the command.
    default String option() {
        String text = text();
        int equals = text.indexOf('=');
        return "--column "
                + ShellCommand.local().assignment(text.substring(0, Math.max(equals, 0)), text.substring(equals + 1));
    }

    /// @param row counted from 1; 0 for a table without a header
    record OfHeader(int row) implements TableEdit {
        @Override
        public String text() {
            return TableAnswers.HEADER + row;
        }

        @Override
        public String option() {
            return "--header-row " + row;
        }
    }

    /// @param meaning as it is written, such as `name`, `ring` or a [ColumnUse]
    /// @param heading empty if no column is to have the meaning
    record OfColumn(String meaning, String heading) implements TableEdit {
        public Optional<ColumnUse> use() {
            return ColumnUse.named(meaning);
        }

        public boolean is(ColumnUse use) {
            return use.label().equalsIgnoreCase(meaning);
        }

        public boolean switchesOff() {
            return heading.isEmpty();
        }

        /// Whether a heading can have both meanings, like a column of roles that also mentions clusters.
        public boolean combinesWith(OfColumn other) {
            return ColumnUse.canCombine(
                    Stream.concat(use().stream(), other.use().stream()).toList());
        }

        /// Whether the column is still read as before.
        public boolean addsTo(OfColumn earlier) {
            boolean describes =
                    Stream.concat(use().stream(), earlier.use().stream()).anyMatch(ColumnUse::onlyDescribes);
            return !describes && use().isPresent() && combinesWith(earlier);
        }

        @Override
        public String text() {
            return meaning + "=" + heading;
        }
    }

    /// A cell is read as another text. To keep its rows or leave them out is an edit [OfRows].
    ///
    /// @param cell after its heading, as [TableAnswers#cell] writes it
    record OfValue(String cell, String meaning) implements TableEdit {
        /// As the section `tables` lists it.
        public String entry() {
            return cell + "=" + meaning;
        }

        /// Whether the cell names a doubtful cluster, and stays as it is.
        public boolean keepsApart() {
            return meaning.equals(TableAnswers.KEEP_APART);
        }

        @Override
        public String text() {
            return TableAnswers.VALUE + entry();
        }

        @Override
        public String option() {
            return "--value " + ShellCommand.local().word(entry());
        }
    }

    record OfRows(TableSubject subject, boolean leftOut) implements TableEdit {
        @Override
        public String text() {
            return (leftOut ? TableChoices.LEAVE_OUT : TableChoices.KEEP) + subject.text();
        }

        @Override
        public String option() {
            return subject.kind() == TableSubject.Kind.CELL
                    ? new OfValue(subject.name(), leftOut ? TableAnswers.LEAVE_OUT : TableAnswers.KEEP).option()
                    : (leftOut ? "--leave-out " : "--keep ")
                            + ShellCommand.local().word(subject.text());
        }
    }

    record OfProposal(String group, boolean accepted) implements TableEdit {
        @Override
        public String text() {
            return (accepted ? GroupAnswers.ACCEPT : GroupAnswers.DECLINE) + group;
        }
    }

    /// An answer of one request, which no fleet remembers.
    ///
    /// @param machine empty for all
    record OfHotpatching(HotpatchAnswer answer, String machine) implements TableEdit {
        @Override
        public String text() {
            return machine.isEmpty() ? answer.choice() : answer.choiceFor(machine);
        }
    }

    /// How the other edits of a request apply.
    enum Scope implements TableEdit {
        /// They were made for an earlier upload, so it is no error if one matches nothing.
        OPTIONAL(TableChoices.OPTIONAL),
        /// The table was made by a program. Nothing that the fleet remembers applies to it, and nothing is remembered.
        ONLY(TableChoices.ONLY);

        private final String text;

        Scope(String text) {
            this.text = text;
        }

        @Override
        public String text() {
            return text;
        }
    }

    /// A text that is no edit. A form passes it on, so that the reading refuses it.
    record Malformed(String text, String fault) implements TableEdit {}

    static List<TableEdit> parse(List<String> texts) {
        return texts.stream().map(TableEdit::parse).toList();
    }

    static TableEdit parse(String text) {
        int equals = text.indexOf('=');
        String rest = text.substring(equals + 1);
        return switch (text.substring(0, equals + 1)) {
            case TableChoices.LEAVE_OUT -> ofRows(text, rest, TableSubject::leftOut);
            case TableChoices.KEEP -> ofRows(text, rest, TableSubject::kept);
            case TableAnswers.VALUE -> ofValue(rest);
            case GroupAnswers.ACCEPT -> new OfProposal(rest, /* accepted= */ true);
            case GroupAnswers.DECLINE -> new OfProposal(rest, /* accepted= */ false);
            default -> ofRequest(text).orElseGet(() -> ofColumn(text));
        };
    }

    /// An entry of `columns` in the section `tables`, which may also name the header.
    static TableEdit ofColumn(String entry) {
        int equals = entry.indexOf('=');
        if (equals < 0) {
            return new Malformed(
                    entry, "\"%s\" must have the form COLUMN=HEADING, such as name=\"Server ID\"".formatted(entry));
        }
        String heading = entry.substring(equals + 1).strip();
        if (!entry.startsWith(TableAnswers.HEADER)) {
            return new OfColumn(entry.substring(0, equals), heading);
        }
        return heading.matches("[0-9]{1,9}")
                ? new OfHeader(Integer.parseInt(heading))
                : new Malformed(
                        entry,
                        "\"%s\" is not the number of a row, or 0 for a table without a header".formatted(heading));
    }

    private static TableEdit ofRows(String text, String entry, Function<TableSubject, TableEdit> edit) {
        return TableSubject.parse(entry)
                .map(edit)
                .orElseGet(() -> new Malformed(text, isNot(entry, TableChoices.ENTRY_ACCEPTED)));
    }

    private static TableEdit ofValue(String entry) {
        int equals = entry.lastIndexOf('=');
        if (equals < 0) {
            return new Malformed(TableAnswers.VALUE + entry, isNot(entry, TableAnswers.VALUE_ACCEPTED));
        }
        String cell = entry.substring(0, equals).strip();
        String meaning = entry.substring(equals + 1).strip();
        return switch (meaning) {
            case TableAnswers.KEEP -> TableSubject.Kind.CELL.of(cell).kept();
            case TableAnswers.LEAVE_OUT -> TableSubject.Kind.CELL.of(cell).leftOut();
            default -> new OfValue(cell, meaning);
        };
    }

    private static Optional<TableEdit> ofRequest(String text) {
        for (HotpatchAnswer answer : HotpatchAnswer.values()) {
            if (text.equals(answer.choice())) {
                return Optional.of(new OfHotpatching(answer, ""));
            }
            if (text.startsWith(answer.choiceFor(""))) {
                return Optional.of(new OfHotpatching(
                        answer, text.substring(answer.choiceFor("").length())));
            }
        }
        return Stream.<TableEdit>of(Scope.values())
                .filter(scope -> scope.text().equals(text))
                .findAny();
    }

    /// Why a reading refuses the edit, whatever its tables are.
    default Optional<String> refusal() {
        return switch (this) {
            case Malformed malformed -> Optional.of(malformed.fault());
            case OfRows rows -> unless(TableChoices.ENTRY, rows.subject().text(), TableChoices.ENTRY_ACCEPTED);
            case OfValue value -> unless(TableAnswers.VALUE_FORM, value.entry(), TableAnswers.VALUE_ACCEPTED);
            case OfProposal proposal -> unless(GroupAnswers.NAME, proposal.group(), GroupAnswers.NAME_ACCEPTED);
            default -> Optional.empty();
        };
    }

    private static Optional<String> unless(Pattern form, String entry, String accepted) {
        return form.matcher(entry).matches() ? Optional.empty() : Optional.of(isNot(entry, accepted));
    }

    private static String isNot(String entry, String accepted) {
        return "\"%s\" is not %s".formatted(entry, accepted);
    }

    static <T extends TableEdit> List<T> among(List<? extends TableEdit> edits, Class<T> kind) {
        return edits.stream().filter(kind::isInstance).map(kind::cast).toList();
    }
}
