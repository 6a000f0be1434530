package io.hotfleet.cli.audit;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;

/// Follows a trail from its first entry, and keeps the first fault.
final class HashChain {
    private final List<Checkpoint> heads;
    private Checkpoint last = Checkpoint.START;
    private String fault;

    /// @param heads what the trail has to pass through
    HashChain(List<Checkpoint> heads) {
        this.heads = heads;
    }

    void add(JsonNode entry) {
        if (fault != null) {
            return;
        }
        Checkpoint found = Checkpoint.of(entry);
        last = last.next(entry.path("event"));
        if (found.number() != last.number()) {
            fault = "entry %d was removed".formatted(last.number());
        } else if (!found.equals(last)) {
            fault = "entry %d was changed or moved".formatted(last.number());
        } else if (heads.stream().anyMatch(head -> head.number() == found.number() && !head.equals(found))) {
            fault = "entries up to %d were rewritten".formatted(last.number());
        }
    }

    /// Once all entries are added.
    Optional<String> fault() {
        if (fault == null && heads.stream().anyMatch(head -> head.number() > last.number())) {
            return Optional.of("entries after %d were removed".formatted(last.number()));
        }
        return Optional.ofNullable(fault);
    }

    Checkpoint last() {
        return last;
    }
}
