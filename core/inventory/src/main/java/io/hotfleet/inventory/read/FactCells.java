package io.hotfleet.inventory.read;

import io.hotfleet.domain.Product;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.fleet.TableSubject;
import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.inventory.document.Cells.Line;
import io.hotfleet.inventory.document.Headings;
import io.hotfleet.inventory.document.Location;
import io.hotfleet.inventory.document.PlainText;
import io.hotfleet.inventory.document.Value;
import io.hotfleet.inventory.fact.FactSheet;
import io.hotfleet.inventory.fact.FactValues;
import io.hotfleet.inventory.fact.Hint;
import io.hotfleet.inventory.fact.HotpatchStatus;
import io.hotfleet.inventory.fact.Passing;
import io.hotfleet.inventory.fact.PrintedUpdates;
import io.hotfleet.inventory.fact.SourceField;
import io.hotfleet.inventory.fact.SystemName;
import io.hotfleet.inventory.fact.ValueSpellings;
import io.hotfleet.inventory.mapping.Column;
import io.hotfleet.inventory.mapping.Detail;
import io.hotfleet.inventory.mapping.Mapping;
import io.hotfleet.inventory.mapping.Notation;
import io.hotfleet.inventory.merge.InventoryFile;
import io.hotfleet.windows.WindowsBuild;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Turns the cells of a row into the facts of its machine.
///
/// An empty cell states nothing, so the defaults of a fleet file may fill it. A placeholder such as `n/a` and a cell
/// that cannot be read make the fact unknown.
public final class FactCells {
    /// Large tables repeat a few combinations of values, and each is then read once.
    private static final int REMEMBERED_MAX = 10_000;

    private static final Pattern MARKETING_VERSION = Pattern.compile("(?i)(?<release>2[0-9]H[12])|10([.,]0)?");

    /// The version of a workstation beside a column that says only "Windows". A bare 10 may be that of any kernel.
    private static final Pattern CLIENT_VERSION =
            Pattern.compile("(?i)11|(7|8|8\\.1|10|11) (pro|ent|edu|home|business|ultimate|iot|ltsc).*");

    private static final Pattern BUILD_OF_WINDOWS_11 = Pattern.compile("(10\\.0\\.)?26[0-9]{3}([. ].*)?");
    private static final String UEFI = "uefi";
    private static final String SECURE_BOOT = "uefi-secure-boot";

    public record Rejected(String heading, String label, int line, Message error) {
        /// The message without its file and line.
        public Message reason(String file) {
            if (error.is(CommonText.EXPLAINED) && error.arguments().getLast() instanceof Message what) {
                return what;
            }
            // An error that had to be cut to one line has no code.
            return Message.english(error.toString().replace(file + ":" + line + ": ", ""));
        }
    }

    /// @param exclusion why the machine is not part of the fleet; null if it is
    public record Result(
            FactSheet facts, @Nullable Diagnostic exclusion, List<Diagnostic> remarks, List<Rejected> rejected) {}

    private final Mapping mapping;
    private final InventoryFile inventory;
    private final UpdateStates updateStates;
    private final Optional<UpdateResults> results;
    private final int otherSystems;
    private final int[] indexes;
    private final Map<List<String>, Result> remembered = new HashMap<>();

    public FactCells(Mapping mapping, InventoryFile inventory) {
        this.results = UpdateResults.of(mapping);
        this.mapping = mapping;
        this.inventory = inventory;
        List<Column> others = List.of(Column.Other.NAME, Column.Other.CLUSTER, Column.Other.WINDOW);
        this.updateStates = new UpdateStates(mapping);
        IntStream ofFacts = mapping.singleColumns().entrySet().stream()
                .filter(entry -> !others.contains(entry.getKey()))
                .mapToInt(Map.Entry::getValue);
        this.otherSystems = mapping.index(Detail.FURTHER_SYSTEM);
        this.indexes = Stream.of(
                        ofFacts,
                        IntStream.of(otherSystems),
                        updateStates.indexes(),
                        results.stream().flatMapToInt(UpdateResults::indexes))
                .flatMapToInt(some -> some)
                .toArray();
    }

    public Result read(Line line) {
        List<String> cells = new ArrayList<>(indexes.length);
        for (int index : indexes) {
            cells.add(line.cell(index));
        }
        Result result = remembered.get(cells);
        if (result == null) {
            result = new Reading(line).result();
            // An error names its own line.
            if (remembered.size() < REMEMBERED_MAX && result.rejected().isEmpty()) {
                remembered.put(cells, result);
            }
        }
        return result;
    }

    private final class Reading {
        private final Line line;
        private final Map<Fact, Object> facts = new EnumMap<>(Fact.class);
        private final List<Diagnostic> remarks = new ArrayList<>();
        private final List<Rejected> rejected = new ArrayList<>();

        Reading(Line line) {
            this.line = line;
        }

        Result result() {
            Diagnostic exclusion = product();
            if (exclusion != null) {
                return new Result(FactSheet.EMPTY, exclusion, List.of(), List.of());
            }
            for (Fact fact : Fact.OF_COLUMNS) {
                boolean special = fact == Fact.PRODUCT || fact == Fact.FIRMWARE || isBuild(fact);
                if (!special && !text(fact).isEmpty()) {
                    put(fact, value(fact));
                }
            }
            firmware();
            hotpatchStatus();
            updates();
            dropKbUnlessInstalled();
            results.ifPresent(
                    columns -> facts.put(Fact.KB, columns.installed(line).orElse(FactSheet.UNKNOWN)));
            boolean buildAsked = build();
            // Without a KB the newest release is assumed, which is wrong if the table was meant to say which it is.
            if (mapping.index(column(Fact.KB)) >= 0 || (buildAsked && !facts.containsKey(Fact.BUILD))) {
                facts.putIfAbsent(Fact.KB, FactSheet.UNKNOWN);
            }
            return new Result(FactSheet.of(facts), null, List.copyOf(remarks), List.copyOf(rejected));
        }

        private void hotpatchStatus() {
            Column column = Column.Other.HOTPATCH_STATUS;
            if (isOpen(text(column))) {
                return;
            }
            Map<Fact, Object> shown = HotpatchStatus.facts(text(column), false);
            shown.forEach(facts::putIfAbsent);
            if (shown.isEmpty()) {
                facts.putIfAbsent(Fact.OPT_IN, FactSheet.UNKNOWN);
                remarks.add(Diagnostic.of(
                        DiagnosticCode.STATUS_UNRECOGNISED,
                        heading(column),
                        cell(column).shown(),
                        Fact.OPT_IN.json()));
            }
        }

        private void updates() {
            Column column = Column.Other.UPDATES;
            if (text(column).contains("KB")) {
                PrintedUpdates.of(text(column)).ifPresentOrElse(updates -> facts.put(Fact.UPDATES, updates), () -> {
                    reject(column, cell(column).notAccepted("a complete list of KB numbers"));
                    facts.putIfAbsent(Fact.KB, FactSheet.UNKNOWN);
                });
            }
        }

        private void dropKbUnlessInstalled() {
            if (FactSheet.UNKNOWN.equals(facts.getOrDefault(Fact.KB, FactSheet.UNKNOWN))) {
                return;
            }
            updateStates.doubt(line).ifPresent(doubt -> {
                Column kb = column(Fact.KB);
                reject(kb, cell(kb).notAccepted(doubt + "; if it is, use the heading \"Installed KB\""));
                facts.put(Fact.KB, FactSheet.UNKNOWN);
            });
        }

        /// The name of the system may also be in a column such as "OS version".
        private @Nullable Diagnostic product() {
            Fact source = isOpen(text(Fact.PRODUCT)) || isVague(text(Fact.PRODUCT)) ? Fact.BUILD : Fact.PRODUCT;
            boolean named = source == Fact.PRODUCT || isSystemName(text(source));
            String system = named && source == Fact.BUILD ? withWindows(text(source)) : text(Fact.PRODUCT);
            if (SystemName.isOpenLabel(system)) {
                if (!SystemCells.namesVersion(line.cell(otherSystems))) {
                    labelOfVSphere(system);
                    return null;
                }
                system = line.cell(otherSystems);
            } else if (!named) {
                return null;
            }
            Matcher marketing = MARKETING_VERSION.matcher(text(Fact.BUILD));
            String version = marketing.matches() && marketing.group("release") != null ? " " + marketing.group() : "";
            return switch (SystemName.of(corrected(system) + version)) {
                case SystemName.Supported supported -> {
                    facts.putAll(supported.facts());
                    yield null;
                }
                case SystemName.Unsupported unsupported ->
                    Diagnostic.of(DiagnosticCode.PRODUCT_UNSUPPORTED, unsupported.version());
                case SystemName.AzureLocal unused -> Diagnostic.of(DiagnosticCode.AZURE_LOCAL_HOST);
                case SystemName.NotWindows unused -> Diagnostic.of(DiagnosticCode.NOT_WINDOWS);
                case SystemName.Vague unused -> null;
                case SystemName.Unrecognised unused -> {
                    reject(column(source), cell(column(source)).notOneOf(Fact.PRODUCT.accepted()));
                    facts.put(Fact.PRODUCT, FactSheet.UNKNOWN);
                    yield null;
                }
            };
        }

        /// Such a label proves no product, so it counts only once the user has accepted it.
        private void labelOfVSphere(String label) {
            boolean accepted = inventory.selection().keeps(TableSubject.SUGGESTED_PRODUCTS);
            if (SystemName.isServer2016OrLater(label)) {
                if (accepted) {
                    facts.put(Fact.PRODUCT, Hint.SERVER_2016_OR_LATER);
                }
            } else if (accepted || inventory.selection().keeps(TableSubject.PLAIN_2022)) {
                facts.put(Fact.PRODUCT, new Hint(Product.SERVER_2022.id(), SourceField.RVTOOLS_GUEST));
            } else {
                remarks.add(Diagnostic.of(DiagnosticCode.PRODUCT_ONLY_SUGGESTED, "vSphere", label));
                facts.put(Fact.PRODUCT, FactSheet.UNKNOWN);
            }
        }

        /// The registry of Windows 11 says Windows 10, and so do the tools that copy it.
        private String corrected(String system) {
            boolean eleven =
                    Stream.of(text(Fact.BUILD), text(Fact.OS_BUILD)).anyMatch(BUILD_OF_WINDOWS_11.asMatchPredicate());
            return eleven ? system.replace("Windows 10", "Windows 11") : system;
        }

        /// "OS build" is what Windows calls the build number, and also the name of the fact `osBuild`.
        private boolean isBuild(Fact fact) {
            return fact == Fact.BUILD || (fact == Fact.OS_BUILD && text(fact).matches("[0-9].*"));
        }

        /// A value that contradicts the name of the system makes the fact unknown.
        private void put(Fact fact, @Nullable Object value) {
            Object named = facts.get(fact);
            if (value == null || (named != null && value.equals(FactSheet.UNKNOWN))) {
                return;
            }
            boolean refines = "datacenter".equals(named) && value.equals("datacenter-azure-edition");
            boolean coarser = value.equals("datacenter") && "datacenter-azure-edition".equals(named);
            if (named == null || refines || SystemName.isLtscOf(value, named)) {
                facts.put(fact, value);
            } else if (!named.equals(value) && !coarser && !SystemName.isLtscOf(named, value)) {
                reject(column(fact), cell(column(fact)).notAccepted("the operating system's name says " + named));
                facts.put(fact, FactSheet.UNKNOWN);
            }
        }

        /// Null for roles that cannot be read: they have no unknown value.
        private @Nullable Object value(Fact fact) {
            Object unknown = fact == Fact.ROLES ? null : FactSheet.UNKNOWN;
            try {
                return isOpen(text(fact)) ? unknown : FactValues.read(fact, cell(column(fact)));
            } catch (FleetInvalid e) {
                reject(column(fact), e);
                return unknown;
            }
        }

        /// UEFI alone means "without Secure Boot" only in Hotfleet's own terms,
        /// and without a column for Secure Boot. In other tools' inventories it is just the type of firmware.
        private void firmware() {
            boolean ownTerm = text(Fact.FIRMWARE).equals(UEFI)
                    && mapping.is(mapping.index(column(Fact.FIRMWARE)), Notation.OWN_TERMS);
            boolean efi = !ownTerm && Headings.key(text(Fact.FIRMWARE)).matches("u?efi");
            Object type = efi ? UEFI : text(Fact.FIRMWARE).isEmpty() ? null : value(Fact.FIRMWARE);
            if (mapping.index(Column.Other.SECURE_BOOT) < 0 && !efi) {
                put(Fact.FIRMWARE, type);
                return;
            }
            String text = text(Column.Other.SECURE_BOOT);
            Boolean secure = ValueSpellings.flag(text);
            if (secure == null && !isOpen(text)) {
                reject(Column.Other.SECURE_BOOT, cell(Column.Other.SECURE_BOOT).notAccepted("yes or no"));
            }
            if (type != null || !text.isEmpty()) {
                // Without Secure Boot, the gate fails on either type of firmware.
                String untold = Boolean.FALSE.equals(secure) ? UEFI : FactSheet.UNKNOWN;
                facts.put(Fact.FIRMWARE, withSecureBoot(Objects.toString(type, untold), secure));
            }
        }

        /// Whether the table has a column for the build.
        private boolean build() {
            boolean inOsBuild = isBuild(Fact.OS_BUILD)
                    && SystemCells.buildPrecision(text(Fact.OS_BUILD)) >= SystemCells.buildPrecision(text(Fact.BUILD));
            Column column = column(inOsBuild ? Fact.OS_BUILD : Fact.BUILD);
            String text = text(column);
            Optional<String> inName = buildInName(text);
            if (inName.isPresent()) {
                facts.put(Fact.BUILD, inName.get());
                return true;
            }
            if (isOpen(text)
                    || isSystemName(text)
                    || MARKETING_VERSION.matcher(text).matches()) {
                return mapping.index(column) >= 0;
            }
            try {
                BuildCell read = BuildCell.read(cell(column), product(facts), inventory::catalogue);
                Integer revision = PlainText.number(PlainText.ungrouped(text(Column.Other.REVISION)));
                if (revision == null && !isOpen(text(Column.Other.REVISION))) {
                    reject(
                            Column.Other.REVISION,
                            cell(Column.Other.REVISION).notAccepted("a whole number from 0 to 99999"));
                }
                boolean completed = !read.build().contains(".") && revision != null && revision > 0;
                facts.put(
                        Fact.BUILD,
                        FactValues.read(
                                Fact.BUILD,
                                new Value.Scalar(
                                        cell(column).place(), read.build() + (completed ? "." + revision : ""))));
                if (read.remark() != null) {
                    remarks.add(read.remark());
                }
            } catch (FleetInvalid e) {
                reject(column, e);
            }
            return true;
        }

        /// The build in the name of the system, unless other columns say as much, or something else.
        private Optional<String> buildInName(String stated) {
            boolean named = isSystemName(stated);
            boolean silent = named
                    || isOpen(stated)
                    || MARKETING_VERSION.matcher(stated).matches()
                    || stated.matches("1607|1809");
            return SystemCells.buildIn(named ? stated : "")
                    .or(() -> SystemCells.buildIn(text(Fact.PRODUCT)))
                    .filter(build -> silent
                            || (isOpen(text(Column.Other.REVISION))
                                    && build.startsWith(stated.replace("10.0.", "") + ".")))
                    .filter(build -> !(facts.get(Fact.PRODUCT) instanceof String product)
                            || WindowsBuild.fits(product, WindowsBuild.number(build)));
        }

        private @Nullable String product(Map<Fact, Object> known) {
            if (known.get(Fact.PRODUCT) instanceof Hint) {
                return null;
            }
            boolean evident = !FactSheet.UNKNOWN.equals(known.getOrDefault(Fact.PRODUCT, FactSheet.UNKNOWN))
                    || !FactSheet.UNKNOWN.equals(known.getOrDefault(Fact.EDITION, FactSheet.UNKNOWN));
            return evident ? Passing.product(FactSheet.of(known)) : null;
        }

        private void reject(Column column, FleetInvalid error) {
            rejected.add(new Rejected(heading(column), column.label(), line.number(), error.reason()));
        }

        private Value.Scalar cell(Column column) {
            return new Value.Scalar(new Location(inventory.name(), line.number(), heading(column)), text(column));
        }

        private String heading(Column column) {
            return mapping.heading(mapping.index(column));
        }

        private String text(Fact fact) {
            return text(column(fact));
        }

        private String text(Column column) {
            return line.cell(mapping.index(column));
        }
    }

    /// @param type uefi, uefi-secure-boot, bios or unknown
    static String withSecureBoot(String type, @Nullable Boolean secure) {
        if (secure == null) {
            return type.equals(UEFI) ? FactSheet.UNKNOWN : type;
        }
        if (secure) {
            return type.equals("bios") ? FactSheet.UNKNOWN : SECURE_BOOT;
        }
        return type.equals(SECURE_BOOT) ? FactSheet.UNKNOWN : type;
    }

    private static Column column(Fact fact) {
        return new Column.OfFact(fact);
    }

    private static boolean isOpen(String text) {
        return text.isEmpty() || ValueSpellings.isUnknown(text);
    }

    private static boolean isVague(String text) {
        return SystemName.of(text) instanceof SystemName.Vague;
    }

    private static String withWindows(String version) {
        return CLIENT_VERSION.matcher(version).matches() ? "Windows " + version : version;
    }

    private static boolean isSystemName(String text) {
        String system = withWindows(text);
        return system.matches("[A-Za-z].*|20(03|08|12|16|19|22|25)( .*)?")
                && !(SystemName.of(system) instanceof SystemName.Unrecognised);
    }
}
