package io.hotfleet.assessment.actuals;

import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.propose.ColumnChoices;
import io.hotfleet.inventory.reader.FleetReader;
import io.hotfleet.windows.HostNames;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;

/// What all files tell of the machines of a rehearsal.
///
/// @param inputs what became of each file
record Histories(Map<String, List<HistoryEntry>> byMachine, List<String> warnings, List<String> inputs) {
    static final int ENTRIES_MAX = 250_000;

    /// A file that cannot be read stops all: without it a failure might pass for a month that went well.
    static Histories read(List<Source> sources, Collection<String> machines) {
        Histories histories = new Histories(new HashMap<>(), new ArrayList<>(), new ArrayList<>());
        List<HistoryFile> files = new ArrayList<>();
        ColumnChoices choices = ColumnChoices.of(sources);
        int entries = 0;
        for (Source source : Source.shortlyNamed(sources)) {
            HistoryFile file = new HistoryFile(source.name(), ENTRIES_MAX - entries);
            FleetReader.rows(source, choices, file::row, note -> histories.warnings.add(note.message()));
            entries += file.told.size();
            files.add(file);
        }
        choices.requireAllUsed();
        histories.join(files, new HostNames(machines));
        return histories;
    }

    /// An update, its run and its machine may each stand in another file.
    private void join(List<HistoryFile> files, HostNames names) {
        Map<String, String> hosts = new HashMap<>();
        Map<String, Boolean> restarts = new HashMap<>();
        for (HistoryFile file : files) {
            hosts.putAll(file.hosts);
            file.restarts.forEach(restarts::putIfAbsent);
        }
        TreeSet<String> strangers = new TreeSet<>();
        TreeSet<String> twins = new TreeSet<>();
        Map<String, String> resources = new HashMap<>();
        for (HistoryFile file : files) {
            for (HistoryFile.Told told : file.told) {
                String host = Objects.requireNonNullElse(
                        hosts.get(told.machine()),
                        told.machine().substring(told.machine().lastIndexOf('/') + 1));
                HistoryEntry.Run run =
                        told.run().isEmpty() ? null : new HistoryEntry.Run(told.run(), restarts.get(told.run()));
                HistoryEntry entry = new HistoryEntry(told.kb(), told.subject(), told.result(), file.moment(told), run);
                String machine = names.find(host).orElse(null);
                if (machine == null) {
                    strangers.add(host);
                    continue;
                }
                byMachine.computeIfAbsent(machine, unused -> new ArrayList<>()).add(entry);
                if (told.machine().startsWith("/")
                        && !resources
                                .computeIfAbsent(machine, unused2 -> told.machine())
                                .equals(told.machine())) {
                    twins.add(machine);
                }
            }
            inputs.add(file.summary());
        }
        // the success of one would hide the failure of the other
        twins.forEach(machine -> byMachine.put(machine, List.of()));
        warn("Names in the history that match no machine of the rehearsal, or several", strangers);
        warn("Machines without a history, because several Azure resources have their name", twins);
    }

    private void warn(String what, TreeSet<String> names) {
        if (!names.isEmpty()) {
            warnings.add("%s: %d, such as %s.".formatted(what, names.size(), names.first()));
        }
    }
}
