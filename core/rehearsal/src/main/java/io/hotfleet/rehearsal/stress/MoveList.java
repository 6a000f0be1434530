package io.hotfleet.rehearsal.stress;

import io.hotfleet.domain.message.Message;
import io.hotfleet.rehearsal.stress.FailureGrid.Grade;
import io.hotfleet.rehearsal.stress.FleetTrials.Trial;
import io.hotfleet.rehearsal.stress.RemedySearch.Cure;
import io.hotfleet.rehearsal.stress.RemedySearch.Recipe;
import io.hotfleet.report.stress.StressReport;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// The moves of all free remedies, and what the services are like once all of them are made. Each service also has the
/// other changes of its own remedy.
final class MoveList {
    private final Map<List<String>, Entry> entries = new LinkedHashMap<>();
    private final Set<String> harmfulGuests = new HashSet<>();
    private final List<String> endangered = new ArrayList<>();

    /// @param subjects those whose remedy has the move
    private record Entry(GuestMove move, List<StressSubject> subjects) {}

    private MoveList() {}

    static MoveList empty() {
        return new MoveList();
    }

    /// @param beds of the fleet without the moves
    /// @param grids judges beds, and keeps their order
    static MoveList tested(
            List<Trial> trials,
            TestBeds beds,
            StressWorkers workers,
            Function<List<TestBed>, List<FailureGrid>> grids) {
        List<Trial> services = trials.stream()
                .filter(trial -> !beds.isAuxiliary(trial.subject().bed()))
                .toList();
        MoveList list = new MoveList();
        services.forEach(list::addMovesOf);
        if (list.entries.isEmpty()) {
            return list;
        }

        Map<Integer, TestBed> changed = workers.run(() -> list.changedBeds(services, beds));
        List<FailureGrid> judged = grids.apply(List.copyOf(changed.values()));
        int next = 0;
        for (int i = 0; i < services.size(); i++) {
            Trial trial = services.get(i);
            TestBed moved = changed.get(i);
            Grade grade = moved == null ? promised(trial) : judged.get(next++).grade();
            if (moved != null && grade.compareTo(promised(trial)) > 0) {
                list.blameMovesFor(trial.subject(), moved);
            }
            if (grade.isEndangered()) {
                list.endangered.add(trial.subject().name());
            }
        }
        return list;
    }

    /// Those whose moves leave a service worse off than its own remedy promised.
    Set<String> harmfulGuests() {
        return harmfulGuests;
    }

    /// The services that one failure, or patching alone, still stops. Pairs are omitted.
    List<String> endangered() {
        return endangered;
    }

    List<StressReport.Move> written() {
        List<StressReport.Move> moves = new ArrayList<>();
        for (Entry entry : entries.values()) {
            GuestMove move = entry.move();
            StressSubject first = entry.subjects().getFirst();
            Message words = move.words(first.bed());
            moves.add(new StressReport.Move(
                    move.guest(),
                    move.from().label(),
                    move.to().map(TestBed.Domain::label).orElse(null),
                    entry.subjects().stream().map(StressSubject::name).toList(),
                    words.toString(),
                    words,
                    first.needsAntiAffinity(move)));
        }
        return moves;
    }

    private void addMovesOf(Trial trial) {
        for (GuestMove move : recipe(trial).movesOf(trial.subject())) {
            entries.computeIfAbsent(
                            List.of(move.guest(), move.from().name()), absent -> new Entry(move, new ArrayList<>()))
                    .subjects()
                    .add(trial.subject());
        }
    }

    /// By the position of their service, in order.
    private Map<Integer, TestBed> changedBeds(List<Trial> services, TestBeds beds) {
        TestBeds moved = beds.after(entries.values().stream().map(Entry::move).toList());
        Map<List<Object>, TestBed> bySubject = new HashMap<>();
        moved.all().forEach(bed -> bySubject.put(List.of(bed.kind(), bed.name()), bed));

        Map<Integer, TestBed> changed = new LinkedHashMap<>();
        for (int i = 0; i < services.size(); i++) {
            TestBed before = services.get(i).subject().bed();
            TestBed after = Objects.requireNonNull(bySubject.get(List.of(before.kind(), before.name())));
            if (!after.equals(before)) {
                Recipe rest = new Recipe(List.of(), recipe(services.get(i)).changes());
                changed.put(
                        i,
                        rest.applyTo(new StressSubject(moved, after, List.of())).bed());
            }
        }
        return changed;
    }

    /// The moves of other services are the likelier cause, because its own were tested with it.
    private void blameMovesFor(StressSubject subject, TestBed moved) {
        List<String> machines = Stream.concat(subject.bed().servers().stream(), moved.servers().stream())
                .map(TestBed.Server::name)
                .toList();
        List<Entry> concerned = entries.values().stream()
                .filter(entry -> entry.move().machines().anyMatch(machines::contains))
                .toList();
        List<Entry> ofOthers = concerned.stream()
                .filter(entry -> !entry.subjects().contains(subject))
                .toList();
        (ofOthers.isEmpty() ? concerned : ofOthers)
                .forEach(entry -> harmfulGuests.add(entry.move().guest()));
    }

    private static Recipe recipe(Trial trial) {
        return trial.outcome().free().map(Cure::recipe).orElse(Recipe.NONE);
    }

    private static Grade promised(Trial trial) {
        return trial.outcome()
                .free()
                .map(Cure::left)
                .orElse(trial.outcome().grid())
                .grade();
    }
}
