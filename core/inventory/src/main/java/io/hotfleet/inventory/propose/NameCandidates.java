package io.hotfleet.inventory.propose;

import io.hotfleet.inventory.document.Cells.Line;
import io.hotfleet.inventory.document.Headings;
import io.hotfleet.inventory.mapping.Column;
import io.hotfleet.inventory.read.NameCell;
import io.hotfleet.inventory.read.SystemCells;
import io.hotfleet.inventory.read.UpdateResults;
import io.hotfleet.windows.HostName;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/// Finds the names of the servers by the cells of a table's first rows. Names are distinct and valid, and look like
/// those of hosts: they have digits or share a prefix. Addresses and single letters come last, and headings only break
/// ties.
public final class NameCandidates {
    /// How much a cell looks like the name of a host.
    private static final double TYPICAL = 1;

    private static final double WORD = 0.5;
    private static final double IDENTIFIER = 0.25;

    /// Of the rows, the share that has a valid name of its own.
    private static final double DISTINCT_MIN = 0.5;

    private static final double DISTINCT_USUAL = 0.8;
    private static final double TIE_BREAK = 0.2;
    private static final int DIGITS_IN_A_ROW_MAX = 4;
    private static final int GROUPS_OF_DIGITS_MAX = 3;
    private static final int LABEL_CHARS_MAX = 30;
    private static final int PREFIX_CHARS = 3;

    private record Candidate(int index, double distinct, double likeness, boolean headed, boolean repeatedElsewhere) {
        double score() {
            return 2 * distinct + likeness + (headed ? TIE_BREAK : 0) + (repeatedElsewhere ? TIE_BREAK : 0);
        }

        boolean isLikeHosts() {
            return distinct >= DISTINCT_USUAL && likeness > (TYPICAL + WORD) / 2;
        }
    }

    private final Layout layout;
    private final List<Line> rows;

    private NameCandidates(Layout layout) {
        this.layout = layout;
        this.rows = layout.sample().lines().stream()
                .filter(line -> line.filledCells() > 1)
                .toList();
    }

    /// The column to propose, if no heading says where the names are, or the one that does has no usable ones.
    public static Optional<Integer> proposed(Layout layout) {
        if (layout.areNamesCertain()) {
            return Optional.empty();
        }
        NameCandidates candidates = new NameCandidates(layout);
        Optional<Candidate> best = candidates.best();
        if (!layout.hasNames()) {
            // Without an operating system, the table may list anything.
            return best.filter(one -> one.isLikeHosts() || layout.showsSystems())
                    .map(Candidate::index);
        }
        Candidate read = candidates.of(layout.index(Column.Other.NAME));
        return best.filter(Candidate::isLikeHosts)
                .filter(other -> read.distinct() <= DISTINCT_MIN
                        || (read.likeness() <= WORD && (other.headed() || candidates.areLabelsOf(read, other)))
                        || candidates.areHostsOf(read, other))
                .filter(other -> !other.repeatedElsewhere() || read.distinct() <= DISTINCT_MIN)
                .map(Candidate::index);
    }

    /// Whether the names that are read repeat beside distinct ones, under a heading that also suits hypervisors.
    private boolean areHostsOf(Candidate read, Candidate guests) {
        return read.distinct() < guests.distinct() && PlacementColumns.mayHaveHosts(layout, read.index());
    }

    /// Whether the words under "Name", which says least of all headings, only describe the hosts beside them.
    private boolean areLabelsOf(Candidate read, Candidate hosts) {
        return layout.sample().writtenKeys().get(read.index()).equals("name")
                && !countsRows(hosts.index())
                && !repeats(hosts.index())
                && !PlacementColumns.mayHaveHosts(layout, hosts.index())
                && !HeadingWords.areOfPlacesOrOtherWork(layout.header().get(hosts.index()));
    }

    /// The unread column whose cells leave no doubt that they name hosts.
    static Optional<Integer> likeHostNames(Layout layout) {
        return new NameCandidates(layout).best().filter(Candidate::isLikeHosts).map(Candidate::index);
    }

    /// Another column than the proposed one whose cells also look like the names of hosts.
    public static Optional<Integer> rival(Layout layout, int proposed) {
        return new NameCandidates(layout)
                .ranked().stream()
                        .filter(one -> one.index() != proposed && one.isLikeHosts())
                        .map(Candidate::index)
                        .findFirst();
    }

    /// Whether the rival names other machines, and neither its cells nor the headings speak against it.
    public static boolean isTie(Layout layout, int proposed, int rival) {
        NameCandidates candidates = new NameCandidates(layout);
        Candidate first = candidates.of(proposed);
        Candidate second = candidates.of(rival);
        return !layout.hasNames()
                && (second.headed() || !first.headed())
                && !candidates.countsRows(rival)
                && !candidates.repeats(rival)
                && !PlacementColumns.mayHaveHosts(layout, rival)
                && candidates.differ(proposed, rival);
    }

    private boolean repeats(int index) {
        List<String> names = rows.stream()
                .map(line -> name(line, index))
                .filter(name -> !name.isEmpty())
                .toList();
        return names.stream().distinct().count() < names.size();
    }

    private boolean differ(int index, int other) {
        return rows.stream()
                .filter(line ->
                        !name(line, index).isEmpty() && !name(line, other).isEmpty())
                .anyMatch(line -> !HostName.mayBeOne(name(line, index), name(line, other)));
    }

    /// A column that only counts the rows gives way to one that has names.
    private Optional<Candidate> best() {
        List<Candidate> ranked = ranked();
        Optional<Candidate> first = ranked.stream().findFirst();
        if (first.filter(one -> countsRows(one.index())).isEmpty()) {
            return first;
        }
        return ranked.stream()
                .filter(one -> one.likeness() > WORD && !countsRows(one.index()))
                .findFirst()
                .or(() -> first);
    }

    /// Such as.
    private boolean countsRows(int index) {
        return rows.stream().allMatch(line -> name(line, index).matches("[a-z]{1,2}-[0-9]{3,4}"));
    }

    /// Of equal columns, the first comes first.
    private List<Candidate> ranked() {
        return IntStream.range(0, layout.header().size())
                .filter(index -> !layout.indexes().containsValue(index) && !layout.isOverridden(index))
                .mapToObj(this::of)
                .filter(one -> one.distinct() >= DISTINCT_MIN)
                .filter(one -> !layout.sample().most(one.index(), NameCandidates::isOtherValue))
                .sorted(Comparator.comparingDouble(Candidate::score).reversed())
                .toList();
    }

    private static boolean isOtherValue(String cell) {
        return SystemCells.namesWindows(cell) || UpdateResults.isKb(cell) || ScheduleCells.isDays(cell);
    }

    private Candidate of(int index) {
        List<String> names = rows.stream()
                .map(line -> name(line, index))
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
        double likeness = names.stream()
                .mapToDouble(name -> likeness(name, names))
                .average()
                .orElse(0);
        String heading = Headings.key(layout.header().get(index));
        boolean headed = Headings.MACHINE.stream().anyMatch(heading::endsWith);
        boolean repeatedElsewhere =
                IntStream.range(0, layout.header().size()).anyMatch(other -> other != index && agree(index, other));
        return new Candidate(
                index, rows.isEmpty() ? 0 : (double) names.size() / rows.size(), likeness, headed, repeatedElsewhere);
    }

    /// Such as the short name beside the DNS name.
    private boolean agree(int index, int other) {
        long same = rows.stream()
                .filter(line -> !name(line, index).isEmpty() && HostName.mayBeOne(name(line, index), name(line, other)))
                .count();
        return same * 2 > rows.size();
    }

    /// In lower case; empty if the cell is no name.
    private static String name(Line line, int index) {
        String name = NameCell.of(line.cell(index));
        return NameCell.isValid(name) && name.chars().anyMatch(Character::isLetter)
                ? name.toLowerCase(Locale.ROOT)
                : "";
    }

    private static double likeness(String name, List<String> all) {
        String label = HostName.label(name);
        if (label.length() == 1) {
            return 0;
        }
        if (isIdentifier(label)) {
            return IDENTIFIER;
        }
        long withPrefix = all.stream()
                .filter(other -> other.regionMatches(0, label, 0, PREFIX_CHARS))
                .count();
        return label.chars().anyMatch(Character::isDigit) || withPrefix > 1 ? TYPICAL : WORD;
    }

    /// Such as a serial number, an asset tag or a GUID.
    private static boolean isIdentifier(String label) {
        int groups = 0;
        int digits = 0;
        for (int i = 0; i < label.length(); i++) {
            digits = Character.isDigit(label.charAt(i)) ? digits + 1 : 0;
            groups += digits == 1 ? 1 : 0;
            if (digits > DIGITS_IN_A_ROW_MAX) {
                return true;
            }
        }
        return groups > GROUPS_OF_DIGITS_MAX || label.length() > LABEL_CHARS_MAX || Character.isDigit(label.charAt(0));
    }
}
