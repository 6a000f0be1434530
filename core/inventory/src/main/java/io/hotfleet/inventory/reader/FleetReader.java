package io.hotfleet.inventory.reader;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.fleet.DeclaredPolicy;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.TableChoices;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.vendor.ImageList;
import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.inventory.AzureFleet;
import io.hotfleet.inventory.Evidence;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.document.ListText;
import io.hotfleet.inventory.document.Row;
import io.hotfleet.inventory.document.TextFile;
import io.hotfleet.inventory.fleetfile.FleetFile;
import io.hotfleet.inventory.grid.FileKind;
import io.hotfleet.inventory.grid.GridFile;
import io.hotfleet.inventory.merge.ColumnFindings;
import io.hotfleet.inventory.merge.InventoryFile;
import io.hotfleet.inventory.merge.Merge;
import io.hotfleet.inventory.merge.Namesakes;
import io.hotfleet.inventory.merge.OmittedFacts;
import io.hotfleet.inventory.merge.ReadOptions;
import io.hotfleet.inventory.merge.TableSelection;
import io.hotfleet.inventory.merge.Unread;
import io.hotfleet.inventory.propose.ColumnChoices;
import io.hotfleet.inventory.propose.Sheets;
import io.hotfleet.inventory.vendor.VendorFiles;
import io.hotfleet.inventory.windows.FileName;
import io.hotfleet.inventory.windows.SecureBootFile;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Reads the files that describe a fleet, each by its content, and merges them by machine name: later files win.
public final class FleetReader {
    static final int SOURCES_MAX = 100_000;

    private FleetReader() {}

    /// Reads leniently, with the shipped vendor data. Commands and services pass the imported data instead.
    public static Fleet read(List<Source> sources) {
        return read(sources, false, VendorFiles.shipped().images());
    }

    /// @param strict whether a file, a row or a cell that cannot be read fails the call instead of being reported
    /// @throws FleetInvalid with one line for the first thing that cannot be accepted
    public static Fleet read(List<Source> sources, boolean strict, ImageList images) {
        return merge(sources, new ReadOptions(images, VendorFiles.shipped().catalogue(), strict, List.of()))
                .fleet();
    }

    /// The fleet, and the source of each fact of some machines.
    ///
    /// @param machines their names, with or without domain
    public static Evidence evidence(
            List<Source> sources, boolean strict, VendorData vendor, List<String> machines, OmittedFacts omitted) {
        return merge(sources, new ReadOptions(vendor.images(), vendor.catalogue(), strict, machines).with(omitted))
                .evidence();
    }

    /// Reads strictly. Windows may use the zone and the named schedules of the live fleet, and tables are read as that
    /// fleet remembers.
    ///
    /// @param live returns that fleet's policy, given the name in the files
    /// @param prunes whether the machines that the files omit leave the fleet
    public static Fleet forLiveFleet(
            List<Source> sources,
            VendorData vendor,
            Function<String, Policy> live,
            boolean prunes,
            OmittedFacts omitted) {
        Map<String, Policy> known = new HashMap<>();
        Function<String, Policy> once = name -> known.computeIfAbsent(name, live);
        return keepingApart(sources, strict(vendor).with(omitted), once).fleet(once, prunes);
    }

    /// The same without pruning, for the set-up, which answers all questions itself.
    public static Fleet withAllQuestions(List<Source> sources, VendorData vendor, Function<String, Policy> live) {
        Map<String, Policy> known = new HashMap<>();
        Function<String, Policy> once = name -> known.computeIfAbsent(name, live);
        return merge(sources, strict(vendor), once).fleet(once, false);
    }

    private static ReadOptions strict(VendorData vendor) {
        return new ReadOptions(vendor.images(), vendor.catalogue(), true, List.of());
    }

    /// For a simulated fleet, without pruning.
    public static Fleet forLiveFleet(List<Source> sources, VendorData vendor, Function<String, Policy> live) {
        return forLiveFleet(sources, vendor, live, false, OmittedFacts.PASS);
    }

    /// How [#forLiveFleet] would read the tables.
    public static TableSelection selection(List<Source> sources, VendorData vendor, Function<String, Policy> live) {
        ReadOptions options = strict(vendor);
        return selection(
                sources,
                Source.shortlyNamed(sources).stream()
                        .filter(GridFile::isFleetFile)
                        .flatMap(source -> read(source, options, ColumnChoices.of(sources)).stream())
                        .toList(),
                live);
    }

    private static TableSelection selection(
            List<Source> sources, List<InventoryFile> fleetFiles, Function<String, Policy> live) {
        return new TableSelection(
                TableSelection.valid(Source.choices(sources)),
                fleetFiles.stream()
                        .map(file -> file.settings().policy())
                        .reduce(DeclaredPolicy::and)
                        .orElse(null),
                live.apply(Merge.name(fleetFiles)));
    }

    /// The fleet, and the ids of its machines in Azure.
    public static AzureFleet azureFleet(List<Source> sources, boolean strict, VendorData vendor) {
        return merge(sources, new ReadOptions(vendor.images(), vendor.catalogue(), strict, List.of()))
                .azureFleet();
    }

    /// The rows of an export or a table, for callers that read something other than a fleet.
    ///
    /// @param notes receives a diagnostic if the export is incomplete
    public static void rows(Source source, ColumnChoices choices, Consumer<Row> rows, Consumer<Diagnostic> notes) {
        GridFile.read(
                source,
                choices,
                grids -> {
                    new Sheets(source.name(), grids, choices, TableSelection.none())
                            .eachTable(table -> table.rows(rows));
                    return true;
                },
                (file, kind, remarks) -> {
                    switch (kind) {
                        case LIST -> new ListText(file).read(row -> rows.accept(choices.named(row)), line -> {});
                        case FLEET_YAML, FLEET_JSON ->
                            refuse(file.name() + ": is a fleet file, but an export is needed");
                        default -> ImportedFile.rows(file, row -> rows.accept(choices.named(row)), notes);
                    }
                    return true;
                });
    }

    private static Merge merge(List<Source> sources, ReadOptions options) {
        return keepingApart(sources, options, name -> Policy.DEFAULT);
    }

    /// Reads again with the proposed answer to each question that only keeps servers apart. One answer can settle or
    /// raise other questions, so they are given one at a time.
    private static Merge keepingApart(List<Source> sources, ReadOptions options, Function<String, Policy> live) {
        Merge merge = merge(sources, options, live);
        for (ColumnQuestion asked : merge.questions()) {
            ColumnQuestion question = asked.forLiveFleet();
            if (question.onlyKeepsApart() && !Source.choices(sources).containsAll(question.yes())) {
                List<Source> answered = sources.stream()
                        .map(source -> source.with(question.yes()))
                        .toList();
                return keepingApart(answered, options, live).noting(question.assumption());
            }
        }
        return merge;
    }

    /// Each file is opened once, unless the tables have [Namesakes]. YAML files are read first, because a fleet file
    /// says how to read the others.
    private static Merge merge(List<Source> sources, ReadOptions given, Function<String, Policy> live) {
        if (sources.isEmpty() || sources.size() > SOURCES_MAX) {
            throw new FleetInvalid(sources.size() + " files were given; expected 1 to " + SOURCES_MAX);
        }
        List<Source> named = Source.shortlyNamed(sources);
        Map<Integer, List<InventoryFile>> parts = new TreeMap<>();
        List<InventoryFile> fleetFiles = new ArrayList<>();
        List<Unread> unread = new ArrayList<>();
        ReadOptions options = given.with(selection(sources, List.of(), name -> Policy.DEFAULT));
        ColumnChoices choices = ColumnChoices.of(options.selection());
        boolean tableRead = false;
        FleetInvalid first = null;
        for (int index : IntStream.range(0, named.size())
                .boxed()
                .sorted(Comparator.comparing(i -> !isYaml(named.get(i))))
                .toList()) {
            Source source = named.get(index);
            if (!tableRead && !isYaml(source)) {
                options = given.with(selection(sources, fleetFiles, live));
                choices = ColumnChoices.of(options.selection());
            }
            try {
                parts.put(index, read(source, options, choices));
            } catch (FleetInvalid e) {
                first = first == null ? e : first;
                unread.add(new Unread(source.name(), e.reason(), FileName.machine(source.name())));
                if (options.strict() || unread.size() == sources.size()) {
                    throw first;
                }
                continue;
            }
            InventoryFile file = parts.get(index).getFirst();
            if (tableRead && file.settings().policy().tables() != null) {
                refuse(source.name() + ": has the section tables, so it must come before the tables");
            }
            tableRead |= !file.isFleetFile();
            if (file.isFleetFile()) {
                fleetFiles.add(file);
            }
        }
        List<InventoryFile> files =
                parts.values().stream().flatMap(List::stream).toList();
        Set<String> namesakes = Namesakes.among(files);
        if (given.namesakes().isEmpty() && !namesakes.isEmpty()) {
            return merge(sources, given.withNamesakes(namesakes), live);
        }
        TableSelection selection = tableRead ? options.selection() : selection(sources, fleetFiles, live);
        if (options.strict()) {
            requireAllRows(files, selection(sources, fleetFiles, live));
        }
        if (unread.isEmpty()) {
            choices.requireAllUsed();
            options.selection().requireAllUsed();
        }
        return new Merge(
                files,
                unread,
                options.with(selection),
                selection.with(
                        Stream.concat(ColumnChoices.of(selection).edits().stream(), choices.kindsOfTables().stream())
                                .toList()));
    }

    private static boolean isYaml(Source source) {
        return source.name().toLowerCase(Locale.ROOT).matches("(?s).*\\.ya?ml");
    }

    private static void requireAllRows(List<InventoryFile> files, TableSelection selection) {
        List<ColumnQuestion> questions = ColumnFindings.questions(files);
        files.stream()
                .flatMap(file -> file.columns().refusal().stream())
                .findFirst()
                .ifPresent(refusal -> {
                    throw refusal.asking(questions);
                });
        Map<String, Message> doubts = new LinkedHashMap<>();
        files.forEach(file -> file.rowErrors(selection.policy())
                .forEach((machine, error) -> doubts.putIfAbsent(TableChoices.MACHINE + machine, error)));
        if (!doubts.isEmpty()) {
            throw FleetInvalid.ofRows(doubts, selection.advice()).asking(questions);
        }
    }

    private static void refuse(String why) {
        throw new FleetInvalid(why);
    }

    private static List<InventoryFile> read(Source source, ReadOptions options, ColumnChoices choices) {
        return GridFile.read(
                source,
                choices,
                grids -> TableReader.read(source.name(), grids, options, choices),
                (file, kind, remarks) -> {
                    InventoryFile inventory = text(file, kind, options, choices);
                    remarks.get().forEach(inventory.tally()::remark);
                    return List.of(inventory);
                });
    }

    private static InventoryFile text(TextFile file, FileKind kind, ReadOptions options, ColumnChoices choices) {
        return switch (kind) {
            case FLEET_YAML -> FleetFile.yaml(file, options);
            case FLEET_JSON -> FleetFile.json(file, options);
            case SECURE_BOOT -> SecureBootFile.read(file, options);
            case LIST -> ImportedFile.list(file, options, choices);
            case ROWS -> ImportedFile.json(file, options, choices);
            case TABLE -> throw new IllegalArgumentException(file.name() + " is a table");
        };
    }
}
