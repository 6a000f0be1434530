package io.hotfleet.planner.summary;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/// What was installed, by line.
final class InstallationFigures {
    private static final int PERCENT = 100;
    private static final int MEDIAN = 50;
    private static final int P90 = 90;

    private final Map<Integer, Sum> byLine = new HashMap<>();
    private final Sum total = new Sum();

    /// @param machines that have had it, each counted once, and `here` those that the fleet still has
    /// @param median of the minutes from appearance to installation, nearest-rank, like `p90`
    record Count(
            int hotpatched,
            int restarted,
            long downSeconds,
            int machines,
            int here,
            List<String> kbs,
            int median,
            int p90,
            int max) {
        static final Count NONE = new Count(0, 0, 0, 0, 0, List.of(), 0, 0, 0);
    }

    private static final class Sum {
        /// Installations, and machines by their first one, by the minutes until then.
        private final SortedMap<Integer, Integer> all = new TreeMap<>();

        private final SortedMap<Integer, Integer> firsts = new TreeMap<>();
        private final Set<String> kbs = new TreeSet<>();
        private int installations;
        private int hotpatched;
        private long downSeconds;
        private int machines;
        private int here;

        void installed(SummarySource.Installations row) {
            all.merge(row.exposure(), row.count(), Integer::sum);
            installations += row.count();
            hotpatched += row.hotpatched() ? row.count() : 0;
            downSeconds += row.downSeconds();
            kbs.add(row.kb());
        }

        void first(SummarySource.FirstInstallations row) {
            firsts.put(row.exposure(), row.machines());
            machines += row.machines();
            here += row.here();
        }

        Count count() {
            return installations == 0
                    ? Count.NONE
                    : new Count(
                            hotpatched,
                            installations - hotpatched,
                            downSeconds,
                            machines,
                            here,
                            List.copyOf(kbs),
                            quantile(MEDIAN),
                            quantile(P90),
                            all.lastKey());
        }

        private int quantile(long percent) {
            return Rounding.ranked(all, Math.ceilDiv(installations * percent, PERCENT))
                    .orElseThrow();
        }
    }

    private InstallationFigures() {}

    static InstallationFigures read(SummarySource source, OfferLines lines) {
        InstallationFigures figures = new InstallationFigures();
        source.installations(lines, row -> {
            figures.line(row.line()).installed(row);
            figures.total.installed(row);
        });
        source.firstInstallations(lines, row -> figures.line(row.line()).first(row));
        return figures;
    }

    private Sum line(int line) {
        return byLine.computeIfAbsent(line, unused -> new Sum());
    }

    Count of(int line) {
        return line(line).count();
    }

    /// Over all lines; machines are not counted.
    Count total() {
        return total.count();
    }

    /// The minutes until so many machines had it, by line; a line without so many is missing.
    Map<Integer, Integer> minutesTo(Map<Integer, Integer> places) {
        Map<Integer, Integer> minutes = new HashMap<>();
        places.forEach((line, place) ->
                Rounding.ranked(line(line).firsts, place).ifPresent(until -> minutes.put(line, until)));
        return minutes;
    }
}
