package io.hotfleet.node.view;

import io.hotfleet.domain.fleet.UpdateFault;
import io.hotfleet.node.signal.FaultPeriod;
import io.hotfleet.node.workflow.Journal;
import io.hotfleet.node.workflow.Journal.Event;
import io.hotfleet.node.workflow.Journal.Kind;
import io.hotfleet.node.workflow.Node;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// What a node remembers, as it is shown.
public final class NodeHistory {
    private NodeHistory() {}

    /// @param number of the event since the node's first boot, from 1; wide enough to sort as text
    public record EventView(String number, Instant at, String kb, String kind, String text) {}

    /// @param number of the update since the node's first boot, from 1; wide enough to sort as text
    /// @param how `hotpatch`, `files`, `other` or `uninstalled`
    /// @param restart whether it took one
    public record UpdateView(String number, Instant at, String kb, String how, boolean restart) {}

    /// @param nowSeconds the time that the node has reached
    public static List<EventView> timeline(Node node, long nowSeconds) {
        Journal journal = node.journal();
        List<EventView> views = new ArrayList<>();
        List<Event> events = clusterServiceEvents(node);
        events.removeIf(event -> event.atSeconds() > nowSeconds);
        events.addAll(journal.events());
        events.sort(Comparator.comparingLong(Event::atSeconds));
        for (Event event : events) {
            String text = event.kind() == Kind.STATE ? NodeView.state(event.text()) : event.text();
            views.add(new EventView(
                    number(journal.dropped() + views.size() + 1),
                    Instant.ofEpochSecond(event.atSeconds()),
                    event.kb(),
                    NodeView.word(event.kind()),
                    text));
        }
        // What precedes the journal's oldest event is dropped too, so that every event keeps its number.
        int first = journal.dropped() == 0 ? 0 : events.indexOf(journal.events().getFirst());
        return views.subList(first, views.size());
    }

    /// The journal lacks these events, because they follow from the history of updates.
    private static List<Event> clusterServiceEvents(Node node) {
        List<Event> events = new ArrayList<>();
        for (UpdateFault fault : node.updateFaults()) {
            for (FaultPeriod period :
                    FaultPeriod.of(List.of(fault), node.journal().updates())) {
                if (period.kind() == UpdateFault.Kind.CLUSTER_SERVICE) {
                    events.add(new Event(period.fromSeconds(), fault.kb(), Kind.FAULT, "the Cluster service stopped"));
                    events.add(new Event(
                            period.toSeconds(), fault.kb(), Kind.PROCESS, "the Cluster service can run again"));
                }
            }
        }
        return events;
    }

    public static List<UpdateView> updates(Node node) {
        Journal journal = node.journal();
        List<UpdateView> views = new ArrayList<>();
        journal.updates()
                .forEach(update -> views.add(new UpdateView(
                        number(journal.droppedUpdates() + views.size() + 1),
                        Instant.ofEpochSecond(update.atSeconds()),
                        update.kb(),
                        NodeView.word(update.how()),
                        update.restarted())));
        return views;
    }

    private static String number(int number) {
        return "%07d".formatted(number);
    }
}
