package io.hotfleet.node.batch;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.hotpatch.manifest.Manifest;
import io.hotfleet.node.memory.MemoryView;
import io.hotfleet.node.memory.Samples;
import io.hotfleet.node.memory.Setup.Retention;
import io.hotfleet.node.memory.Setup.Shape;
import io.hotfleet.node.memory.cost.Lineage;
import io.hotfleet.node.workflow.Node;
import io.hotfleet.node.workflow.NodeInput;
import io.hotfleet.node.workflow.NodeSettings;
import io.hotfleet.node.workflow.NodeSettings.Withdrawal;
import io.hotfleet.node.workflow.NodeState;
import io.hotfleet.node.workflow.Offer;
import io.hotfleet.node.workflow.Offer.SignatureCheck;
import io.hotfleet.node.workflow.Phase;
import io.hotfleet.node.workflow.Vbs;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The compact model against a detailed node that is stepped through the same updates.
class DerivedDetailTest {
    private static final int DAY_SECONDS = 86_400;
    private static final int SAMPLES_PER_HOTPATCH = 4;

    static LongStream seeds() {
        return Samples.seeds(24);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void memoryCountersEqualThoseOfTheDetailedNode(long seed) {
        Random random = Samples.random(seed);
        Shape shape = Shape.values()[random.nextInt(Shape.values().length)];
        Node node = node(seed, shape);
        BatchMemory compact = new BatchMemory(new long[] {seed}, 1);
        Lineage lineage = Lineage.of(shape, Samples.fresh());
        long now = 0;
        for (Manifest hotpatch : Samples.HOTPATCHES) {
            List<Phase> phases = install(node, new Offer.Hotpatch(hotpatch, SignatureCheck.INTACT), now);
            assertThat(phases).isEqualTo(phases(UpdatePath.HOTPATCH));
            now = node.journal().updates().getLast().atSeconds();
            lineage = lineage.with(hotpatch);
            compact.applied(0, lineage, now);

            for (int i = 0; i < SAMPLES_PER_HOTPATCH; i++) {
                node.advance(now);
                assertThat(compact.at(0, now)).as("at %d", now).isEqualTo(MemoryView.counters(node.memory()));
                now += random.nextInt(random.nextBoolean() ? 600 : DAY_SECONDS);
            }
        }
    }

    @Test
    void aCumulativeUpdatePassesThroughTheStatesOfTheDetailedNode() {
        Offer files = new Offer.Files(Samples.CUMULATIVE, Samples.files(Samples.CUMULATIVE), SignatureCheck.INTACT);

        assertThat(install(node(1, Shape.CORE), files, 0)).isEqualTo(phases(UpdatePath.FILES));
    }

    private static List<Phase> phases(UpdatePath path) {
        return path.entered(0, 100).stream().map(UpdatePath.Entered::phase).toList();
    }

    private static Node node(long seed, Shape shape) {
        NodeSettings settings =
                new NodeSettings(Samples.setup(seed, shape, Retention.REFERENCED), Withdrawal.UNINSTALL);
        Node node = new Node(settings, Samples.fresh(), new Vbs(EnumSet.of(Vbs.Enabler.HVCI), true), 0);
        node.accept(new NodeInput.Entitled(NodeState.NEVER), 0);
        return node;
    }

    /// Steps the node until the update is in its history, and returns the states on the way.
    private static List<Phase> install(Node node, Offer offer, long atSeconds) {
        int before = node.journal().updates().size();
        node.accept(new NodeInput.Offered(offer), atSeconds);
        List<Phase> phases = new ArrayList<>();
        while (node.journal().updates().size() == before) {
            assertThat(phases).doesNotContain(node.state().phase());
            phases.add(node.state().phase());
            node.advance(node.nextDueSeconds());
        }
        return phases;
    }
}
