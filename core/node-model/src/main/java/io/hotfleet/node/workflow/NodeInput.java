package io.hotfleet.node.workflow;

import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.domain.simulation.UpdateCycle;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// What happens to a node from outside. A node's state at any time follows from its inputs.
public sealed interface NodeInput {
    /// @param others updates, such as those of .NET, that share the offer's restart
    record Offered(Offer offer, List<String> others) implements NodeInput {

        public Offered(Offer offer) {
            this(offer, List.of());
        }
    }

    /// Installs such updates with a restart of their own.
    record OthersOffered(List<String> kbs) implements NodeInput {}

    /// @param value which function or process, how slow, how far off; the fault tells
    record Injected(Fault fault, int value) implements NodeInput {}

    record Healed(Fault fault) implements NodeInput {}

    record RestartAsked() implements NodeInput {}

    /// The node stays down until each of these inputs has been followed by a [SwitchedOn].
    record SwitchedOff(boolean orderly) implements NodeInput {}

    /// The node is up at once: the time of this input is the end of its boot.
    record SwitchedOn() implements NodeInput {}

    /// The agent refuses the restart that would complete an update, so the node gives that update up.
    record RestartRefused() implements NodeInput {}

    /// It concerns only the node's application, which is not modelled here.
    record ReconnectScriptRan() implements NodeInput {}

    /// The hotpatch is found faulty.
    record WithdrawalAsked() implements NodeInput {}

    /// Removes a cumulative update or baseline.
    record RemovalAsked(String kb) implements NodeInput {}

    /// @param untilSeconds hotpatches may be applied before this time; 0 takes the entitlement away
    record Entitled(long untilSeconds) implements NodeInput {}

    record VbsSwitched(Vbs.Enabler enabler, boolean on) implements NodeInput {}

    /// Work that takes as long as the simulated agent has determined. An installation, removal or restart follows the
    /// drain, and the node does not repeat it by itself after an interruption.
    record Paced(NodeInput work, UpdateCycle cycle) implements NodeInput {}

    /// What changed facts do to a node. VBS starts and stops with its next restart.
    static List<NodeInput> ofFacts(Map<Fact, String> changed) {
        List<NodeInput> inputs = new ArrayList<>();
        switch (changed.getOrDefault(Fact.VBS, Facts.UNKNOWN)) {
            case "running" ->
                inputs.addAll(List.of(new VbsSwitched(Vbs.Enabler.HVCI, true), new Healed(Fault.VBS_LOST)));
            case "configured" -> inputs.add(new Injected(Fault.VBS_LOST, 0));
            case "off" ->
                Stream.of(Vbs.Enabler.values()).forEach(enabler -> inputs.add(new VbsSwitched(enabler, false)));
            default -> {}
        }
        if ("connected".equals(changed.get(Fact.ARC))) {
            inputs.add(new Healed(Fault.ARC_DISCONNECTED));
        }
        if ("enabled".equals(changed.get(Fact.LICENCE))) {
            inputs.add(new Entitled(NodeState.NEVER));
        }
        return inputs;
    }
}
