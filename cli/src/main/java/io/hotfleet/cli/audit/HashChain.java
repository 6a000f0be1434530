package io.hotfleet.cli.audit;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.cli.connection.Responses;
import io.hotfleet.domain.audit.AuditHead;
import java.util.List;
import java.util.Optional;

/// Follows a trail from its first entry, and keeps the first fault.
final class HashChain {
    private final List<AuditHead> heads;
    private AuditHead last = AuditHead.START;
    private String fault;

    /// @param heads what the trail has to pass through
    HashChain(List<AuditHead> heads) {
        this.heads = heads;
    }

    void add(JsonNode entry) {
        if (fault != null) {
            return;
        }
        AuditHead found = Responses.read(entry, AuditHead.class);
        last = last.next(entry.path("event").toString());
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

    AuditHead last() {
        return last;
    }
}
