package io.hotfleet.node.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.simulation.Downtime;
import io.hotfleet.node.memory.Samples;
import io.hotfleet.node.workflow.NodeSettings.Withdrawal;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SwitchedOffTest {

    private final Node node = new Node(
            new NodeSettings(Samples.setup(1), Withdrawal.UNINSTALL),
            Samples.fresh(),
            new Vbs(Set.of(Vbs.Enabler.HVCI), true),
            0);

    @Test
    void aNodeStaysOffUntilTheLastOfItsOutagesHasEnded() {
        node.accept(new NodeInput.SwitchedOff(false), 100);
        node.accept(new NodeInput.SwitchedOff(true), 200);
        node.accept(new NodeInput.SwitchedOn(), 300);
        node.accept(new NodeInput.RestartAsked(), 400);
        node.accept(new NodeInput.Injected(Fault.POWER_LOSS, 0), 500);
        node.advance(90_000);

        assertThat(node.state()).isInstanceOf(NodeState.Restarting.class);

        node.accept(new NodeInput.SwitchedOn(), 100_000);

        assertThat(node.state()).isInstanceOf(NodeState.Active.class);
        assertThat(node.vbs().running()).isTrue();
        assertThat(node.journal().downtimes()).containsExactly(new Downtime(100, 100_000, Downtime.Reason.OFFLINE));
        assertThat(node.journal().restarts()).isEmpty();
    }

    @Test
    void anInterruptedRestartEndsWhereTheOutageBegins() {
        node.accept(new NodeInput.RestartAsked(), 100);
        node.accept(new NodeInput.SwitchedOff(true), 110);

        assertThat(node.journal().downtimes())
                .containsExactly(
                        new Downtime(100, 110, Downtime.Reason.REQUESTED),
                        new Downtime(110, NodeState.NEVER, Downtime.Reason.SHUTDOWN));
    }

    @Test
    void anInterruptedInstallationIsRetriedAfterTheOutage() {
        node.accept(new NodeInput.Entitled(NodeState.NEVER), 0);
        node.accept(
                new NodeInput.Offered(new Offer.Hotpatch(Samples.HOTPATCHES.getFirst(), Offer.SignatureCheck.INTACT)),
                0);
        node.accept(new NodeInput.SwitchedOff(false), 1);
        node.accept(new NodeInput.SwitchedOn(), 50_000);

        assertThat(node.nextDueSeconds()).isEqualTo(50_000 + Node.RETRY_SECONDS);

        node.advance(100_000);

        assertThat(node.running().newest())
                .isEqualTo(Samples.HOTPATCHES.getFirst().kb());
    }
}
