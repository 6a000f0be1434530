package io.hotfleet.inventory.propose;

import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.inventory.document.Cells.Line;
import io.hotfleet.inventory.document.Headings;
import io.hotfleet.inventory.fact.SystemName;
import io.hotfleet.inventory.fact.ValueSpellings;
import io.hotfleet.inventory.read.NameCell;
import io.hotfleet.inventory.read.SystemCells;
import io.hotfleet.windows.HostName;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The first rows of a table. They show what a column contains if its heading is as vague as "Name" or "Version".
///
/// @param keys the [Headings#key] of each heading; empty if an answer has replaced its meaning
/// @param writtenKeys the same whatever the answers are, so that an answer about one column changes no other
@NullMarked
record Sample(List<String> keys, List<String> writtenKeys, List<Line> lines) {
    /// Headings of lists of findings, services, processes, features, programs, files and users.
    private static final Set<String> OF_OTHER_THINGS =
            Set.of(("pluginid cve cveid cvss synopsis severity servicetype starttype servicename pathname processname"
                            + " handles installstate featuretype displayversion identifyingnumber uninstallstring"
                            + " lastwritetime taskpath givenname surname interfacedescription"
                            + " userprincipalname passwordrequired principalsource groupscope drivername portname sharestate")
                    .split(" ", -1));

    private static final Set<String> OF_VIRTUAL_MACHINES =
            Set.of("vmname vmid state powerstate memoryassigned cpuusage uptime generation numcpu processorcount"
                    .split(" ", -1));

    private static final Pattern SYSTEM = Pattern.compile("(?i)(microsoft|win).*|20[0-9]{2}-(r2-)?datacenter.*");
    /// The column of the machines in a table that has the heading "Name"; -1 if there is none.
    ///
    /// @param hasFacts whether the table also has facts about machines
    int machines(int name, boolean hasFacts) {
        int other = Headings.MACHINE.stream()
                .skip(1)
                .mapToInt(keys::indexOf)
                .filter(index -> index >= 0 && values(index).findAny().isPresent())
                .findFirst()
                .orElse(-1);
        boolean otherThings = !Collections.disjoint(keys, OF_OTHER_THINGS)
                || (!hasFacts
                        && (keys.contains("publisher")
                                || keys.containsAll(List.of("vendor", "version"))
                                || keys.containsAll(List.of("status", "displayname"))));
        boolean prose = most(name, text -> NameCell.of(text).contains(" ") || text.contains("|"));
        if (other < 0) {
            return !hasFacts && (otherThings || (prose && keys.size() > 1)) ? -1 : name;
        }
        // Beside facts, an answer about "State" matters here only if "Name" has no usable names.
        if (!otherThings && !Collections.disjoint(hasFacts ? keys : writtenKeys, OF_VIRTUAL_MACHINES)) {
            return name;
        }
        boolean same = lines.stream().anyMatch(line -> HostName.mayBeOne(line.cell(name), line.cell(other)));
        boolean likeHosts = hasFacts || same || most(name, text -> text.matches("[A-Za-z].*[0-9]([.].*)?"));
        return otherThings || prose || !likeHosts || values(name).findAny().isEmpty() ? other : name;
    }

    /// 2 if the column names a version of Windows with its edition, 1 without it, and otherwise 0.
    int systemPrecision(int index) {
        return values(index)
                .filter(SYSTEM.asMatchPredicate())
                .map(SystemName::of)
                .mapToInt(system -> switch (system) {
                    case SystemName.Supported supported -> supported.facts().containsKey(Fact.EDITION) ? 2 : 1;
                    case SystemName.Unsupported unused -> 1;
                    default -> 0;
                })
                .max()
                .orElse(0);
    }

    boolean isFullOfSystems(int index) {
        return values(index).anyMatch(SystemCells::namesWindows) && most(index, SystemCells::namesSystem);
    }

    boolean namesSystems(int index) {
        return values(index).anyMatch(SystemCells::namesVersion);
    }

    boolean hasRevisions(int index) {
        return values(index)
                .anyMatch(text -> SystemCells.buildPrecision(text) == 2
                        || SystemCells.buildIn(text).isPresent());
    }

    int buildPrecision(int index) {
        return values(index).mapToInt(SystemCells::buildPrecision).max().orElse(0);
    }

    /// Whether the column has the names of Azure subscriptions, as in the portal's lists, and not their state.
    boolean namesSubscriptions(int index) {
        return (writtenKeys.contains("resourcegroup") || writtenKeys.contains("ressourcengruppe"))
                && most(
                        index,
                        text -> ValueSpellings.word(Fact.SUBSCRIPTION, text) == null && !ValueSpellings.isUnknown(text))
                && values(index).allMatch(text -> ValueSpellings.word(Fact.SUBSCRIPTION, text) == null);
    }

    boolean hasWindowsVersions(int index) {
        return values(index).anyMatch(text -> text.startsWith("10.0.") && SystemCells.buildPrecision(text) > 0);
    }

    boolean most(int index, Predicate<String> test) {
        return values(index).filter(test).count() * 2 > values(index).count();
    }

    Stream<String> values(int index) {
        return lines.stream().map(line -> line.cell(index)).filter(text -> !text.isEmpty());
    }
}
