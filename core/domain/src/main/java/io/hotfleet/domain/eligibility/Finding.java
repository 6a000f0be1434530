package io.hotfleet.domain.eligibility;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.domain.message.Message;
import java.util.List;
import java.util.Objects;

/// A gate that does not pass: the value found, the value required, and the remedy.
///
/// @param command see [Step#mainCommand]
/// @param steps empty if a stored report has none
/// @param foundMessage the code of `found`, as `wantedMessage` is of `wanted`; absent for a plain value
public record Finding(
        Gate gate,
        Answer answer,
        String found,
        String wanted,
        boolean fixable,
        boolean restart,
        Remedy remedy,
        String command,
        List<Step> steps,
        @JsonInclude(JsonInclude.Include.NON_NULL) Message foundMessage,
        @JsonInclude(JsonInclude.Include.NON_NULL) Message wantedMessage) {
    public Finding {
        steps = steps == null ? List.of() : steps;
    }

    static Finding of(Gate gate, Answer answer, Facts facts, Route route) {
        return of(
                gate,
                answer,
                Message.orVerbatim(gate.found(facts), null),
                gate.wanted(facts, route),
                Remedy.of(gate, answer, facts),
                route);
    }

    static Finding of(Gate gate, Answer answer, Message found, Message wanted, Remedy remedy, Route route) {
        List<Step> steps = remedy.steps(route);
        return new Finding(
                gate,
                answer,
                Objects.toString(found, null),
                Objects.toString(wanted, null),
                remedy.isFixable(),
                remedy.needsRestart(),
                remedy,
                Step.mainCommand(steps),
                steps,
                Message.unlessVerbatim(found),
                Message.unlessVerbatim(wanted));
    }

    /// A gate about which nothing may be done before the product and the edition have been read.
    public static Finding awaitingProduct(Gate gate, Answer answer, Message found, Message wanted) {
        return of(gate, answer, found, wanted, Remedy.FIND_OUT_EDITION, Route.NONE);
    }

    public Message whatIsFound() {
        return Message.orVerbatim(found, foundMessage);
    }

    public Message whatIsWanted() {
        return Message.orVerbatim(wanted, wantedMessage);
    }
}
