package io.hotfleet.inventory.merge;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.domain.eligibility.Installed.Update;
import io.hotfleet.domain.fleet.ColumnUse;
import io.hotfleet.domain.fleet.TableAnswers;
import io.hotfleet.domain.fleet.TableChoices;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.domain.message.CheckText;
import io.hotfleet.domain.message.ColumnText;
import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.inventory.Evidence.Telling;
import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.inventory.fact.FactSheet;
import io.hotfleet.inventory.fact.Hint;
import io.hotfleet.inventory.fact.Passing;
import io.hotfleet.inventory.merge.FactMerge.Statement;
import io.hotfleet.windows.HostName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// All mentions of one machine, in the order of the files.
final class Mentions {
    record Mention(MachineRecord machine, InventoryFile file) {
        Resource resource() {
            return machine.resource();
        }

        boolean measured() {
            return file.kind == InventoryFile.Kind.IMPORT;
        }

        String place() {
            return file.name + ":" + machine.line();
        }
    }

    final String key;
    private final List<Mention> mentions = new ArrayList<>(1);
    private List<Statement> joined = List.of();
    private List<ChildRecord> below = List.of();

    Mentions(String key) {
        this.key = key;
    }

    /// @param doubts receives a row that repeats another and cannot be merged with it
    void add(MachineRecord machine, InventoryFile file, Map<String, Message> doubts) {
        Mention earlier = mentions.isEmpty() ? null : mentions.getLast();
        if (earlier != null) {
            doubtIfTwoServers(earlier, machine, file, doubts);
        }
        if (earlier != null && earlier.file() == file && earlier.machine().line() != machine.line()) {
            file.tally.repeated();
        }
        if (earlier != null && earlier.file() == file && file.kind != InventoryFile.Kind.IMPORT) {
            mentions.set(mentions.size() - 1, new Mention(repeated(earlier.machine(), machine, file, doubts), file));
        } else {
            mentions.add(new Mention(machine, file));
        }
    }

    /// One of two servers that were merged would never be patched. A later file is meant to override an earlier one,
    /// and a tool may keep old records of a server, so those only get a warning.
    private static void doubtIfTwoServers(
            Mention earlier, MachineRecord row, InventoryFile file, Map<String, Message> doubts) {
        IdentityCells cells = file.columns.identities;
        boolean sameTable = earlier.file() == file;
        Optional<IdentityCells.Difference> difference = sameTable
                ? cells.merge(earlier.machine().line(), row.line())
                : cells.compare(
                        earlier.file().columns.identities, earlier.machine().line(), row.line());
        difference.ifPresent(found -> {
            Message reason = ColumnText.ROWS_MAY_BE_TWO_SERVERS.of(
                    row.name(), earlier.place(), found.heading(), found.first(), found.second());
            if (sameTable && file.isStrict() && (file.isTable() || cells.hasHosts())) {
                String option = "; if they are one, add " + TableAnswers.option(ColumnUse.IGNORE.of(found.heading()));
                doubts.putIfAbsent(
                        TableChoices.MACHINE + row.name(),
                        CommonText.EXPLAINED.of(
                                file.name + ":" + row.line(),
                                ColumnText.WITH_OPTION.of(reason, Message.english(option), "")));
            } else {
                file.note(Diagnostic.of(DiagnosticCode.ROWS_MERGED, reason)
                        .about(row.name())
                        .at(file.name, row.line()));
            }
        });
    }

    /// One record for two rows of a table. Rows that disagree about the cluster or the window have no safe reading.
    private static MachineRecord repeated(
            MachineRecord first, MachineRecord second, InventoryFile file, Map<String, Message> doubts) {
        boolean isCopy = file.selection().isOfSetup()
                && first.facts().equals(second.facts())
                && !file.settings.ringsDiffer(first.name(), second.name());
        if (file.kind == InventoryFile.Kind.FLEET_FILE
                || (file.isStrict() && !isCopy)
                || !Objects.equals(first.cluster(), second.cluster())
                || !Objects.equals(first.window(), second.window())) {
            FleetInvalid error = new FleetInvalid(file.name + ":" + second.line() + ": machine \"" + second.name()
                    + "\" appears twice, first in line " + first.line());
            if (file.kind == InventoryFile.Kind.FLEET_FILE) {
                throw error;
            }
            doubts.putIfAbsent(TableChoices.MACHINE + second.name(), error.reason());
            return first;
        }
        file.note(Diagnostic.of(DiagnosticCode.ROW_REPEATED, first.line())
                .about(second.name())
                .at(file.name, second.line()));
        return first.with(first.facts().agreeingWith(second.facts()));
    }

    /// Records in each file that its rows of this machine are left out.
    void leaveOut(Diagnostic reason) {
        mentions.forEach(one -> one.file().tally.leftOut(one.machine(), reason));
    }

    List<Mention> all() {
        return mentions;
    }

    /// What a row below one of its resources tells, unless that resource does not speak for it.
    void join(ChildRecord row, String file) {
        boolean silenced = mentions.stream()
                        .noneMatch(m -> m.resource() != null && m.resource().key() == row.key())
                && mentions.stream().anyMatch(m -> m.resource() != null);
        if (!silenced) {
            joined = joined.isEmpty() ? new ArrayList<>(2) : joined;
            joined.add(new Statement(row.facts(), file + ":" + row.line(), true));
        }
        if (!silenced && mentions.size() > 1) {
            below = below.isEmpty() ? new ArrayList<>(2) : below;
            below.add(row);
        }
    }

    /// What each resource that speaks for it tells, with the rows below; nothing where one row alone names the machine.
    Collection<List<FactSheet>> resources() {
        if (mentions.size() < 2) {
            return List.of();
        }
        Map<Long, List<FactSheet>> byResource = new HashMap<>();
        for (Mention one : mentions) {
            if (one.resource() != null) {
                // rows without an id are told apart by their hardware
                long id = one.resource().key() == 0
                        ? one.resource().hardware()
                        : one.resource().key();
                byResource
                        .computeIfAbsent(id, unused -> new ArrayList<>())
                        .add(one.machine().facts());
            }
        }
        below.stream()
                .filter(row -> byResource.containsKey(row.key()))
                .forEach(row -> byResource.get(row.key()).add(row.facts()));
        return byResource.values();
    }

    /// The spelling of the first file that a person wrote, else the short name where that is enough; never a name that
    /// was cut off where another is whole.
    String displayName(NameIndex names) {
        for (Mention mention : mentions) {
            if (!mention.measured() && isWhole(mention)) {
                return mention.machine().name();
            }
        }
        Mention first = mentions.size() == 1
                ? mentions.getFirst()
                : mentions.stream().filter(this::isWhole).findFirst().orElseGet(mentions::getFirst);
        String name = first.machine().name();
        int dot = name.indexOf('.');
        return dot > 0 && names.shortNameIsEnough(name) ? name.substring(0, dot) : name;
    }

    private boolean isWhole(Mention mention) {
        String name = mention.machine().name();
        return name.length() != HostName.NETBIOS_CHARS
                || label(NameIndex.lower(name)).equals(label(key));
    }

    private static String label(String name) {
        int dot = name.indexOf('.');
        return dot < 0 ? name : name.substring(0, dot);
    }

    /// Whether only fleet files speak of the machine.
    boolean described() {
        for (Mention mention : mentions) {
            if (mention.file().kind != InventoryFile.Kind.FLEET_FILE) {
                return false;
            }
        }
        return true;
    }

    /// Whether something that was read from the machine itself tells a product.
    boolean measuresProduct() {
        return mentions.stream()
                .anyMatch(m -> m.measured()
                        && !(m.machine().facts().evidence(Fact.PRODUCT) instanceof Hint)
                        && !Passing.known(m.machine().facts(), Fact.PRODUCT).isEmpty());
    }

    /// A row below a resource knows what it tells better than the resource itself.
    List<Statement> statements() {
        List<Statement> statements = new ArrayList<>(mentions.size() + joined.size());
        for (Mention mention : mentions) {
            FactSheet facts = mention.machine().facts();
            if (mention.resource() != null) {
                for (Statement row : joined) {
                    facts = facts.without(row.facts());
                }
            }
            statements.add(new Statement(facts, mention.file().name, mention.measured()));
        }
        statements.addAll(joined);
        return statements;
    }

    /// What each place tells, and what the fleet files tell of all their machines.
    ///
    /// @param described whether only fleet files speak of the machine: what they leave out is said to be left out
    List<Telling> tellings(FactSheet defaults, Facts facts, boolean described) {
        List<Telling> tellings = new ArrayList<>();
        for (Mention mention : mentions) {
            add(tellings, mention.machine().facts(), Message.verbatim(mention.place()));
        }
        joined.forEach(row -> add(tellings, row.facts(), Message.verbatim(row.file())));
        add(tellings, defaults, CheckText.FROM_DEFAULTS.of());
        String product = Fact.PRODUCT.json();
        if (!described
                && !facts.shownProduct().equals(Facts.UNKNOWN)
                && tellings.stream().noneMatch(one -> one.fact().equals(product))) {
            boolean follows = facts.edition() != null || facts.build() != null;
            Message place = follows
                    ? CheckText.FROM_EDITION_AND_BUILD.of()
                    : fleetFiles().isEmpty() ? CheckText.FROM_UPDATES_AND_BUILD.of() : CheckText.ASSUMED.of();
            tellings.add(new Telling(product, facts.product(), place));
        }
        return tellings;
    }

    private static void add(List<Telling> tellings, FactSheet facts, Message place) {
        for (Fact fact : Fact.ALL) {
            if (facts.get(fact) != null) {
                Message source = facts.evidence(fact) instanceof Hint hint
                        ? CheckText.ONLY_SUGGESTED.of(
                                place, hint.field().fields().getFirst())
                        : place;
                tellings.add(new Telling(fact.json(), text(facts.get(fact)), source));
            }
        }
    }

    private static String text(Object value) {
        return value instanceof List<?> several
                ? several.stream().map(Mentions::text).collect(Collectors.joining(", "))
                : value instanceof Update update ? update.kb() : String.valueOf(value);
    }

    List<InventoryFile> fleetFiles() {
        List<InventoryFile> files = new ArrayList<>(1);
        for (Mention mention : mentions) {
            if (mention.file().kind == InventoryFile.Kind.FLEET_FILE) {
                files.add(mention.file());
            }
        }
        return files;
    }

    /// The window of the last file that tells one; null if none does.
    Window window() {
        Window window = null;
        for (Mention mention : mentions) {
            window = mention.machine().window() == null
                    ? window
                    : mention.machine().window();
        }
        return window;
    }

    /// The cluster that the last file tells; null if none does.
    ///
    /// @param clusterName the fleet's name of a cluster that a file names
    String cluster(Conflicts conflicts, UnaryOperator<String> clusterName) {
        Mention last = null;
        for (Mention mention : mentions) {
            String cluster = mention.machine().cluster();
            if (cluster == null) {
                continue;
            }
            if (last != null
                    && !clusterName
                            .apply(cluster)
                            .equals(clusterName.apply(last.machine().cluster()))) {
                conflicts.add(Diagnostic.of(
                                DiagnosticCode.FACT_OVERRIDDEN,
                                "cluster",
                                cluster,
                                mention.file().name,
                                last.machine().cluster(),
                                last.file().name)
                        .about(mention.machine().name()));
            }
            last = mention;
        }
        return last == null ? null : last.machine().cluster();
    }
}
