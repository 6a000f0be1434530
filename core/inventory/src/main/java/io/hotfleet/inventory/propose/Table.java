package io.hotfleet.inventory.propose;

import io.hotfleet.domain.ShellCommand;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.message.ColumnText;
import io.hotfleet.domain.message.InputText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.inventory.document.Cells.Line;
import io.hotfleet.inventory.document.Headings;
import io.hotfleet.inventory.document.Location;
import io.hotfleet.inventory.document.Row;
import io.hotfleet.inventory.document.Value;
import io.hotfleet.inventory.grid.FileKind;
import io.hotfleet.inventory.grid.Grid;
import io.hotfleet.inventory.mapping.Column;
import io.hotfleet.inventory.mapping.Mapping;
import io.hotfleet.inventory.merge.InventoryFile;
import io.hotfleet.inventory.read.NameCell;
import io.hotfleet.inventory.read.OtherRows;
import io.hotfleet.inventory.read.UpdateResults;
import io.hotfleet.inventory.windows.FileName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A grid under the user's answers: finds its header and its kind, and proposes its mapping.
public final class Table implements AutoCloseable {
    private static final int HEADINGS_SHOWN_MAX = 5;
    private static final int TOP_ROWS = 10;

    private final String name;
    private final Grid grid;
    private final ColumnChoices choices;
    private final List<Line> head = new ArrayList<>();
    private final Optional<Header> header;

    /// The row that the user has named as the header.
    private final Optional<Line> namedRow;

    Table(String name, Grid grid, ColumnChoices choices) {
        this.name = name;
        this.grid = grid;
        this.choices = choices;
        grid.head().forEach(line -> head.add(HeaderRow.ofRvTools(line, choices).orElse(line)));
        Optional<Header> found = Header.find(head, choices);
        this.namedRow = found.filter(Header::isOfKnownExport).isPresent() ? Optional.empty() : namedRow(found);
        this.header = head.isEmpty() ? found : header(found).or(this::ofOneMachine);
    }

    /// The answer covers all tables, so it does not apply to one that has data in that row.
    private Optional<Line> namedRow(Optional<Header> found) {
        int number = choices.headerRow().orElse(-1);
        if (number == 0) {
            return Optional.of(HeaderRow.none(head))
                    .filter(unused ->
                            found.filter(one -> one.layout().size() > 1).isEmpty());
        }
        return IntStream.range(0, head.size())
                .filter(i -> head.get(i).number() == number && !HeaderRow.isData(head, i))
                .mapToObj(head::get)
                .findFirst();
    }

    /// The user's answers can name another row, and columns that have no heading.
    private Optional<Header> header(Optional<Header> found) {
        Line line = namedRow.or(() -> found.map(Header::line)).orElseGet(() -> HeaderRow.byShape(head));
        Line named =
                found.filter(Header::isOfKnownExport).isPresent() ? HeaderRow.named(line, choices) : completed(line);
        return namedRow.isEmpty() && named.cells().equals(line.cells())
                ? found
                : Header.in(named, below(line), choices);
    }

    /// A separator without quotes in every row also makes the header seem short. So where shifted cells could go
    /// unnoticed, it gets further columns only if the user has named its row.
    private Line completed(Line line) {
        Line wide = grid.canShift() ? HeaderRow.widened(line, below(line)) : line;
        boolean mayBeShifted = !wide.equals(line)
                && namedRow.isEmpty()
                && new Layout(line.cells(), below(line), choices).hasFreeText();
        return HeaderRow.named(mayBeShifted ? line : wide, choices);
    }

    /// The header's row, also if its headings give no names.
    private Line headings() {
        return header.map(Header::line).orElseGet(() -> completed(namedRow.orElseGet(this::byShape)));
    }

    private Line byShape() {
        return head.size() > 1 ? HeaderRow.byShape(head) : firstLine();
    }

    /// Whether it seems to list servers, although no heading says where their names are.
    boolean showsSystems() {
        return !head.isEmpty() && new Layout(headings().cells(), below(headings()), choices).showsSystems();
    }

    /// A single row of facts describes the machine that the file is named after.
    private Optional<Header> ofOneMachine() {
        if (head.size() != 2 || FileName.machine(name) == null) {
            return Optional.empty();
        }
        Layout layout = new Layout(head.getFirst().cells(), head.subList(1, 2), choices);
        return layout.hasFacts()
                ? Optional.of(new Header(head.getFirst(), layout, new Header.Objects(false)))
                : Optional.empty();
    }

    /// Whether the table says more about its machines than their names.
    boolean hasFacts() {
        return header.filter(found -> !(found.kind() instanceof Header.Machines)
                        || (found.layout().size() > 1 && !listsPeople(found)))
                .isPresent();
    }

    private boolean listsPeople(Header found) {
        int names = found.layout().index(Column.Other.NAME);
        return found.layout().fitsContacts()
                && Headings.key(found.line().cell(names)).equals("name")
                && below(found.line()).stream()
                        .allMatch(line -> line.cell(names).chars().noneMatch(Character::isDigit));
    }

    /// The rows after the header that have been read so far.
    private List<Line> below(Line headings) {
        return head.stream().filter(line -> line.number() > headings.number()).toList();
    }

    boolean hasNames() {
        return header.isPresent() || isList();
    }

    /// The rows as objects, whatever kind of table it is.
    public void rows(Consumer<Row> rows) {
        objects(header.map(Header::line).orElseGet(this::firstLine), rows, (kind, line) -> {});
    }

    /// Also true of a table without a column of names, so that one can be proposed or chosen.
    boolean mayListMachines() {
        return header.map(Header::listsMachines).orElseGet(() -> !isList());
    }

    private Line firstLine() {
        if (head.isEmpty()) {
            throw new FleetInvalid(name + ": is empty");
        }
        return head.getFirst();
    }

    /// Beside `VMName`, `ComputerName` is the host in Hyper-V and the guest in Azure. Only a host has several guests.
    private void requireGuestNames(Line headings, Layout layout) {
        int guests = layout.unreadVirtualMachines();
        if (guests < 0 || choices.indexIn(headings.cells(), Column.Other.NAME) >= 0) {
            return;
        }
        int names = layout.index(Column.Other.NAME);
        Map<String, String> guestByName = new HashMap<>();
        for (Line line : below(headings)) {
            String guest = line.cell(guests);
            if (NameCell.isValid(line.cell(names))
                    && !guest.isEmpty()
                    && !guestByName
                            .computeIfAbsent(line.cell(names), unused -> guest)
                            .equals(guest)) {
                throw new Location(name, line.number(), "")
                        .invalid(withOption(
                                ColumnText.NAMES_MAY_BE_HOSTS.of(line.cell(names), headings.cell(names)),
                                ": choose the machines with --column "
                                        + ShellCommand.local().assignment("name", headings.cell(guests)),
                                ""));
            }
        }
    }

    /// A file with the name of one machine in its own name is the output of a command, such as an error message.
    private boolean isList() {
        List<Line> lines =
                head.stream().filter(line -> !line.cell(0).startsWith("#")).toList();
        long names = lines.stream()
                .filter(line -> line.filledCells() == 1 && NameCell.isValid(NameCell.of(line.cell(0))))
                .count();
        return names > 0 && names * 2 >= lines.size() && FileName.machine(name) == null;
    }

    private static boolean hasDigit(Line line) {
        return line.cell(0).chars().anyMatch(Character::isDigit);
    }

    FleetInvalid withoutNames() {
        Line widest = firstLine();
        for (Line line : head) {
            widest = line.filledCells() > widest.filledCells() ? line : widest;
        }
        Location place = new Location(name, widest.number(), "");

        String searched =
                head.size() < Grid.HEAD_ROWS ? "" : "; the header must be within the first " + Grid.HEAD_ROWS + " rows";
        if (widest.filledCells() == 1) {
            return place.invalid(FileKind.NOT_RECOGNISED + searched);
        }
        if (widest.cells().stream().anyMatch(cell -> Headings.key(cell).equals("name"))) {
            return place.invalid(withOption(
                    ColumnText.NAMES_ARE_NO_MACHINES.of(), "; if it does, pass --column name=Name", searched));
        }
        List<String> headings = widest.cells().stream()
                .filter(cell -> !cell.isEmpty())
                .limit(HEADINGS_SHOWN_MAX)
                .map(cell -> new Value.Scalar(place, cell).shown())
                .toList();
        String found = String.join(", ", headings) + (widest.filledCells() > headings.size() ? " and more" : "");
        return place.invalid(
                withOption(ColumnText.NAMES_NOT_FOUND.of(found), ", or pass --column name=HEADING", searched));
    }

    private static Message withOption(Message error, String option, String remark) {
        return ColumnText.WITH_OPTION.of(
                error, Message.english(option), remark.isEmpty() ? "" : Message.english(remark));
    }

    @FunctionalInterface
    public interface Skipped {
        void line(InputText kind, int number);
    }

    private void objects(Line headings, Consumer<Row> rows, Skipped skipped) {
        int chosen = choices.take(headings.cells(), Column.Other.NAME);
        int names = new Layout(headings.cells(), choices).index(Column.Other.NAME);
        OtherRows otherRows = new OtherRows(
                Math.max(names, 0),
                IntStream.range(0, headings.cells().size()).boxed().toList());
        Header.Kind kind = header.map(Header::kind).orElse(null);
        UpdateResults results = kind instanceof Header.Results(UpdateResults columns) ? columns : null;
        boolean respelled = results != null || new Header.Objects(true).equals(kind);
        int chosenKb = respelled ? choices.take(headings.cells(), Header.KB) : -1;
        int kb = results != null && chosenKb < 0 ? results.kb() : chosenKb;
        List<String> fieldNames = headings.cells().stream()
                .map(heading -> respelled ? Headings.key(heading) : heading.replace(" ", ""))
                .toList();
        eachBelow(headings, 0, line -> {
            Optional<InputText> other = headings.filledCells() > 1 ? otherRows.kind(line) : Optional.empty();
            if (other.isPresent()
                    && (names >= 0 || line.filledCells() == 1 || !line.cell(0).isEmpty())) {
                skipped.line(other.get(), line.number());
                return;
            }
            Map<String, Value> fields = new LinkedHashMap<>();
            for (int i = 0; i < Math.min(line.cells().size(), headings.cells().size()); i++) {
                String heading = headings.cell(i);
                // An empty kind is that of an ordinary machine; every other empty cell states nothing.
                if (!line.cell(i).isEmpty() || heading.equalsIgnoreCase("kind")) {
                    fields.put(
                            i == kb ? "kbid" : fieldNames.get(i),
                            new Value.Scalar(new Location(name, line.number(), heading), line.cell(i)));
                }
            }
            if (results != null) {
                results.states().forEach(index -> fields.remove(fieldNames.get(index)));
                fields.put(
                        "installationstate",
                        new Value.Scalar(new Location(name, line.number(), ""), results.state(line)));
            }
            Row row = new Row(new Value.Mapping(new Location(name, line.number(), ""), fields));
            rows.accept(chosen < 0 || line.cell(chosen).isEmpty() ? row : row.named(line.cell(chosen)));
        });
    }

    /// Files that were joined repeat their header. A different header would give the columns other meanings.
    private void eachBelow(Line headings, int names, Consumer<Line> rows) {
        Consumer<Line> checked = line -> {
            String cell = line.cell(names);
            if (cell.isEmpty() || !cell.equalsIgnoreCase(headings.cell(names))) {
                rows.accept(line);
            } else if (!line.cells().equals(headings.cells()) && line.filledCells() > 1) {
                throw new Location(name, line.number(), "")
                        .invalid(
                                "is the header of a second table: save each table as its own file or sheet; if it is an ordinary row, name the header with --header-row ROW");
            }
        };
        below(headings).forEach(checked);
        grid.eachLaterRow(checked);
    }

    @Override
    public void close() {
        grid.close();
    }

    public String name() {
        return name;
    }

    /// Whether the rows are the objects of Azure or PowerShell, which have readers of their own.
    public boolean listsObjects() {
        return header.filter(found -> !found.listsMachines()).isPresent();
    }

    /// Whether a person keeps the table, or a tool has exported it.
    public InventoryFile.Kind kind() {
        boolean exported = header.filter(found -> !(found.kind() instanceof Header.Machines))
                .isPresent();
        return exported ? InventoryFile.Kind.IMPORT : InventoryFile.Kind.TABLE;
    }

    /// The lines above the header.
    public List<Line> titles() {
        int first = header.map(found -> found.line().number()).orElse(0);
        return head.stream().filter(line -> line.number() < first).toList();
    }

    /// The rows of a table that [#listsObjects].
    public void objects(Consumer<Row> rows, Skipped skipped) {
        objects(header.orElseThrow().line(), rows, skipped);
    }

    /// The mapping with which to read a table of machines, or a list of names.
    ///
    /// @param inventory receives the remarks about how it was chosen
    /// @throws FleetInvalid if the headings are ambiguous, or give no names
    public ProposedTable propose(InventoryFile inventory) {
        Line headings = header.map(Header::line).orElseGet(() -> headingOfList(inventory));
        Layout layout = header.map(Header::layout).orElseGet(() -> new Layout(headings.cells(), choices));
        Column.all().stream()
                .filter(column -> inventory.isTable() || !(column instanceof Column.OfFact))
                .forEach(column -> choices.take(headings.cells(), column));
        if (layout.remainsExport() && layout.tool().isPresent()) {
            choices.takeExport(headings.cells());
        }
        if (inventory.isTable()) {
            requireGuestNames(headings, layout);
            layout.requireUniqueHeadings(new Location(name, headings.number(), ""));
        }
        if (grid.isOfObjects() && !layout.windowHeadings().hasWindow()) {
            inventory.columns().refuseOnlyWithoutWindow();
        }
        layout.findSystems()
                .ifPresent(heading ->
                        inventory.tally().remark(ColumnText.SYSTEM_FOUND_BY_CELLS.of(ColumnCells.shortened(heading))));
        return proposed(headings, layout);
    }

    /// The same mapping, also of a table that cannot be read yet.
    SurveyedTable surveyed() {
        Layout layout =
                header.map(Header::layout).orElseGet(() -> new Layout(headings().cells(), below(headings()), choices));
        layout.findSystems();
        return new SurveyedTable(
                proposed(headings(), layout), head.stream().limit(TOP_ROWS).toList());
    }

    private ProposedTable proposed(Line headings, Layout layout) {
        Consumer<Consumer<Line>> lines = rows ->
                eachBelow(headings, layout.index(Column.Other.NAME), line -> rows.accept(layout.unwrapped(line)));
        Mapper mapper = new Mapper(layout, choices, name);
        ProposedTable ofNames = new ProposedTable(name, headings.number(), layout, mapper.mapping(), choices, lines);
        NamedRows named = rows -> {
            grid.load();
            ofNames.eachMachine(
                    (machine, line) -> rows.accept(machine, layout.answers().applyTo(line)));
        };
        if (kind() == InventoryFile.Kind.TABLE) {
            mapper.ofPerson(grid.canShift());
        }
        Mapping mapping = mapper.withFurtherSystems(named)
                .withRelations(named, Stream::empty)
                .mapping();
        return new ProposedTable(name, headings.number(), layout, mapping, choices, lines);
    }

    private Line headingOfList(InventoryFile inventory) {
        if (!isList()) {
            throw withoutNames();
        }
        Line first = head.getFirst();
        if (first.cell(0).equals("Length")
                && below(first).stream().allMatch(line -> line.cell(0).matches("[0-9]+"))) {
            throw new Location(name, first.number(), "")
                    .invalid("has only the lengths of the names, which is what Export-Csv writes for strings:"
                            + " use Set-Content instead");
        }
        if (head.size() > 1 && NameCell.isValid(first.cell(0)) && !hasDigit(first) && hasDigit(head.get(1))) {
            inventory.note(Diagnostic.of(DiagnosticCode.HEADING_UNRECOGNISED)
                    .about(first.cell(0))
                    .at(name, first.number()));
        }
        return new Line(0, List.of(Column.Other.NAME.label()));
    }
}
