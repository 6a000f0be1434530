package io.hotfleet.patch.outcome;

import io.hotfleet.patch.outcome.OfferLines.Membership;
import io.hotfleet.postgres.Transaction;
import io.vertx.sqlclient.Row;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/// What was installed, by line; counted by the database, where the history lies.
final class InstallationFigures {
    private static final String INSTALLED = """
            select r.line, h.machine, h.outcome, h.kb, h.down_seconds, greatest(h.at - r.appears, 0) exposure, m.here
            from history h
            join (select machine, product, true here from machine where fleet = $1
                  union all
                  select machine, product, false from departed_machine where fleet = $1) m using (machine)
            join unnest($2::text[], $3::text[], $4::int[], $5::int[]) r (product, kb, line, appears)
              on r.product = m.product and r.kb = h.kb
            where h.fleet = $1 and h.outcome in (0, 1) and not h.fix""";

    /// Machines share few minutes: grouping by these spares the database a sort of all installations.
    private static final String COUNTS = "with i as (" + INSTALLED + """
            ) select line, exposure, count(*), outcome = 0, sum(down_seconds), kb from i group by line, exposure, outcome, kb""";

    private static final String FIRSTS = "with i as (" + INSTALLED + """
            ), firsts as (select line, min(exposure) exposure, here from i group by line, machine, here)
            select line, exposure, count(*), count(*) filter (where here) from firsts group by line, exposure""";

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

        void installed(Row row) {
            int count = row.getInteger(2);
            all.merge(row.getInteger(1), count, Integer::sum);
            installations += count;
            hotpatched += row.getBoolean(3) ? count : 0;
            downSeconds += row.getLong(4);
            kbs.add(row.getString(5));
        }

        void first(Row row) {
            firsts.put(row.getInteger(1), row.getInteger(2));
            machines += row.getInteger(2);
            here += row.getInteger(3);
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

    static InstallationFigures read(Transaction transaction, int fleet, List<Membership> releases) {
        Object[] parameters = {
            fleet,
            releases.stream().map(Membership::product).toArray(String[]::new),
            releases.stream().map(m -> m.row().release().kb()).toArray(String[]::new),
            releases.stream().map(Membership::line).toArray(Integer[]::new),
            releases.stream().map(m -> (int) m.row().appears()).toArray(Integer[]::new)
        };
        InstallationFigures figures = new InstallationFigures();
        for (Row row : transaction.rows(COUNTS, parameters)) {
            figures.line(row.getInteger(0)).installed(row);
            figures.total.installed(row);
        }
        transaction.rows(FIRSTS, parameters).forEach(row -> figures.line(row.getInteger(0))
                .first(row));
        return figures;
    }

    private Sum line(int line) {
        return byLine.computeIfAbsent(line, _ -> new Sum());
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
