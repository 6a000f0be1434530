package io.hotfleet.inventory.grid;

import io.hotfleet.domain.message.InputText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.document.AlignedText;
import io.hotfleet.inventory.document.Cells;
import io.hotfleet.inventory.document.CsvReader;
import io.hotfleet.inventory.document.MarkdownCells;
import io.hotfleet.inventory.document.Separators;
import io.hotfleet.inventory.document.TextFile;
import io.hotfleet.inventory.workbook.Workbook;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// The grids of one file: a sheet for each of a workbook's, or one without a name for any other table.
///
/// @param remarks about the file as a whole, which are complete once its rows have been read
public record GridFile(boolean isWorkbook, List<Sheet> sheets, Supplier<List<Message>> remarks) {

    /// @param grid opens it; the caller closes it
    public record Sheet(String name, boolean hidden, Supplier<Grid> grid) {}

    /// What only the headings can say about a file.
    public interface Hints {
        /// Helps to find the separator.
        boolean isHeading(String cell);

        /// Whether flat JSON objects are the output of a known command or tool, which has a reader of its own.
        ///
        /// @param fields each with its first value
        boolean isKnownOutput(String file, Map<String, String> fields);
    }

    /// Receives a text file that is no table.
    @FunctionalInterface
    public interface OtherText<T> {
        /// @param remarks see [GridFile#remarks]
        T read(TextFile file, FileKind kind, Supplier<List<Message>> remarks);
    }

    public static <T> T read(Source source, Hints hints, Function<GridFile, T> asTables, OtherText<T> asText) {

        if (source.opener() instanceof KeptFile kept && kept.tables().isPresent()) {
            return asTables.apply(kept.tables().get());
        }
        return OpenSource.read(source, workbook -> asTables.apply(of(source, workbook)), file -> {
            boolean wrapped = file.unwrap();
            Supplier<List<Message>> remarks = () -> remarks(file, wrapped);
            FileKind kind = FileKind.of(file);
            Map<String, String> fields = kind == FileKind.ROWS ? JsonCells.flatFields(file.head()) : Map.of();
            if (fields.size() > 1 && !hints.isKnownOutput(file.name(), fields)) {
                return asTables.apply(of(source, new JsonCells(file), remarks));
            }
            return kind == FileKind.TABLE
                    ? asTables.apply(of(source, cells(file, hints::isHeading), remarks))
                    : asText.read(file, kind, remarks);
        });
    }

    public static boolean isFleetFile(Source source) {
        if (source.opener() instanceof KeptFile kept && kept.tables().isPresent()) {
            return false;
        }
        return OpenSource.read(source, workbook -> !of(source, workbook).isWorkbook(), file -> {
            file.unwrap();
            return EnumSet.of(FileKind.FLEET_YAML, FileKind.FLEET_JSON).contains(FileKind.of(file));
        });
    }

    private static GridFile of(Source source, Workbook workbook) {
        Map<Workbook.Worksheet, Grid> opened = new HashMap<>();
        Function<Workbook.Worksheet, Grid> open = sheet -> new Grid(source, sheet.open());
        boolean isKept = source.opener() instanceof KeptFile;
        List<Sheet> sheets = workbook.sheets().stream()
                .map(sheet -> new Sheet(
                        sheet.name(),
                        sheet.isHidden(),
                        () -> isKept ? opened.computeIfAbsent(sheet, open) : open.apply(sheet)))
                .toList();
        return remembered(source, new GridFile(true, sheets, List::of));
    }

    private static GridFile of(Source source, Cells cells, Supplier<List<Message>> remarks) {
        Grid grid = new Grid(source, cells);
        if (source.opener() instanceof KeptFile) {
            grid.load();
        }
        return remembered(source, new GridFile(false, List.of(new Sheet("", false, () -> grid)), remarks));
    }

    private static GridFile remembered(Source source, GridFile file) {
        if (source.opener() instanceof KeptFile kept) {
            kept.keep(file);
        }
        return file;
    }

    private static Cells cells(TextFile file, Predicate<String> isHeading) {
        return AlignedText.of(file).orElseGet(() -> {
            char separator = Separators.of(file.head(), isHeading);
            Cells cells = new CsvReader(file, separator);
            return separator == '|' ? new MarkdownCells(cells) : cells;
        });
    }

    private static List<Message> remarks(TextFile file, boolean wrapped) {
        List<Message> remarks = new ArrayList<>();
        if (wrapped) {
            remarks.add(InputText.TEXT_AROUND_IGNORED.of());
        }
        file.codePage().ifPresent(codePage -> remarks.add(InputText.READ_AS_CHARSET.of(codePage.name())));
        return remarks;
    }
}
