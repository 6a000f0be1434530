package io.hotfleet.planner.machine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The other updates that one machine lacks, and the last ones that it was commanded to install.
///
/// @param reported false if the machine's agent has never reported its offers
/// @param entries in order of KB
/// @param missing the entries that are not [Installed], which every decision reads
@NullMarked
public record OtherLedger(boolean reported, List<Entry> entries, List<Entry> missing) {
    public static final OtherLedger UNKNOWN = new OtherLedger(false, List.of(), List.of());

    private static final OtherLedger EMPTY = new OtherLedger(true, List.of(), List.of());
    private static final Comparator<Entry> BY_KB = (one, other) -> one.kb().compareTo(other.kb());
    private static final int INSTALLED_MAX = 24;
    private static final int REPLACED_MAX = 12;
    private static final long RETRY_MINUTES = Duration.ofDays(1).toMinutes();

    /// A search that is reported this soon after an installation may have run before it.
    private static final long SEARCH_MINUTES = 60;

    public sealed interface Entry {
        String kb();

        boolean mayRestart();

        /// When it was first offered.
        long since();

        /// The missing updates that vanished from the search in which it appeared, and those that they had replaced.
        /// Only the catalogue can say whether it supersedes them.
        default List<String> replaced() {
            return List.of();
        }

        default boolean hasFailed() {
            return this instanceof Failed || this instanceof Returned;
        }

        default boolean isGivenUp() {
            return this instanceof Returned
                    || (this instanceof Failed failed && failed.times >= Node.Failure.ATTEMPTS_MAX);
        }

        /// The first minute in which it may be tried.
        default long retryAt() {
            return this instanceof Failed failed ? failed.at + RETRY_MINUTES : 0;
        }
    }

    public sealed interface Tried extends Entry {
        /// When the last attempt ended.
        long at();

        /// The rollout of that attempt. As for a skip, the id of a month also stands for its cumulative update.
        String rollout();
    }

    public record Missing(String kb, boolean mayRestart, long since, List<String> replaced) implements Entry {}

    public record Failed(
            String kb, boolean mayRestart, long since, long at, String rollout, int times, List<String> replaced)
            implements Tried {}

    /// @param on the Windows update that the machine had once this one was installed; null if that is unknown
    public record Installed(
            String kb,
            boolean mayRestart,
            long since,
            long at,
            String rollout,
            @Nullable String on) implements Tried {}

    /// It was installed and is offered again. Somebody has removed it or the source is wrong, so a further restart
    /// would not help.
    public record Returned(
            String kb,
            boolean mayRestart,
            long since,
            long at,
            String rollout,
            @Nullable String on) implements Tried {}

    /// @param entries in any order
    public static OtherLedger of(List<Entry> entries) {
        List<Entry> sorted = new ArrayList<>(entries);
        sorted.sort(BY_KB);
        List<Entry> all = List.copyOf(sorted);
        sorted.removeIf(entry -> entry instanceof Installed);
        return all.isEmpty() ? EMPTY : new OtherLedger(true, all, List.copyOf(sorted));
    }

    public @Nullable Entry get(String kb) {
        for (int i = 0; i < entries.size(); i++) {
            if (entries.get(i).kb().equals(kb)) {
                return entries.get(i);
            }
        }
        return null;
    }

    public boolean hasInstalled(String kb) {
        return get(kb) instanceof Installed;
    }

    /// When the machine last installed one on top of this Windows update; 0 if it never has.
    long lastInstalledOn(@Nullable String windows) {
        long last = 0;
        for (int i = 0; i < entries.size(); i++) {
            if (entries.get(i) instanceof Installed one && Objects.equals(one.on, windows)) {
                last = Math.max(last, one.at);
            } else if (entries.get(i) instanceof Returned one && Objects.equals(one.on, windows)) {
                last = Math.max(last, one.at);
            }
        }
        return last;
    }

    /// @param offers the result of a complete search. Several updates can share a KB
    public OtherLedger offered(List<OtherOffer> offers, long minute) {
        Map<String, Boolean> restarts = HashMap.newHashMap(offers.size());
        offers.forEach(offer -> restarts.merge(offer.kb(), offer.mayRestart(), Boolean::logicalOr));
        List<Installed> installed = new ArrayList<>(entries.size());
        for (Entry entry : entries) {
            if (entry instanceof Installed one && !restarts.containsKey(one.kb)) {
                installed.add(one);
            } else if (entry instanceof Returned one && !restarts.containsKey(one.kb)) {
                installed.add(new Installed(one.kb, one.mayRestart, one.since, one.at, one.rollout, one.on));
            }
        }
        if (installed.size() > INSTALLED_MAX) {
            installed.sort((one, other) -> Long.compare(other.at, one.at));
        }
        List<Entry> now = new ArrayList<>(installed.subList(0, Math.min(installed.size(), INSTALLED_MAX)));
        List<String> vanished = missing.isEmpty()
                ? List.of()
                : missing.stream()
                        .filter(entry -> !restarts.containsKey(entry.kb()))
                        .flatMap(entry -> Stream.concat(entry.replaced().stream(), Stream.of(entry.kb())))
                        .distinct()
                        .sorted()
                        .limit(REPLACED_MAX)
                        .toList();
        restarts.forEach((kb, restart) -> now.add(offered(kb, restart, minute, vanished)));
        return of(now);
    }

    private Entry offered(String kb, boolean restart, long minute, List<String> vanished) {
        return switch (get(kb)) {
            case null -> new Missing(kb, restart, minute, vanished);
            case Missing one -> new Missing(kb, restart, one.since, one.replaced);
            case Failed one -> new Failed(kb, restart, one.since, one.at, one.rollout, one.times, one.replaced);
            case Installed one ->
                minute > one.at + SEARCH_MINUTES
                        ? new Returned(kb, restart, one.since, one.at, one.rollout, one.on)
                        : new Installed(kb, restart, one.since, one.at, one.rollout, one.on);
            case Returned one -> new Returned(kb, restart, one.since, one.at, one.rollout, one.on);
        };
    }

    /// @param windows the Windows update that the machine has now
    public OtherLedger after(OtherResult result, long minute, String rollout, @Nullable String windows) {
        String kb = result.kb();
        Entry known = Objects.requireNonNullElse(get(kb), new Missing(kb, true, minute, List.of()));
        if (known instanceof Installed) {
            return this;
        }
        List<Entry> now = new ArrayList<>(entries);
        now.removeIf(entry -> entry.kb().equals(kb));
        int times = known instanceof Failed failed ? failed.times + 1 : 1;
        switch (result.outcome()) {
            case INSTALLED -> now.add(new Installed(kb, known.mayRestart(), known.since(), minute, rollout, windows));
            case FAILED ->
                now.add(new Failed(kb, known.mayRestart(), known.since(), minute, rollout, times, known.replaced()));
            case DEFERRED -> now.add(known);
            case NOT_OFFERED -> {}
        }
        return of(now);
    }

    /// Forgets the failures.
    public OtherLedger offeredAgain() {
        List<Entry> now = new ArrayList<>(entries);
        now.replaceAll(
                one -> one.hasFailed() ? new Missing(one.kb(), one.mayRestart(), one.since(), one.replaced()) : one);
        return reported ? of(now) : this;
    }

    /// After a return to a snapshot, only the next search can show what is still installed.
    public OtherLedger reverted() {
        return reported ? of(offeredAgain().missing) : this;
    }
}
