package io.hotfleet.node.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.fleet.HotpatchModel;
import io.hotfleet.hotpatch.manifest.Manifest;
import io.hotfleet.node.memory.Hook;
import io.hotfleet.node.memory.MemoryView;
import io.hotfleet.node.memory.Samples;
import io.hotfleet.node.memory.Setup.Retention;
import io.hotfleet.node.memory.Setup.Shape;
import io.hotfleet.node.view.FleetView.PolicyForm;
import io.hotfleet.node.workflow.NodeSettings.Withdrawal;
import io.hotfleet.node.workflow.Offer.SignatureCheck;
import java.util.Locale;
import java.util.Set;
import org.junit.jupiter.api.Test;

class HotpatchModelTest {
    private static final long HOUR = 3_600;
    private static final long DAY = 24 * HOUR;
    private static final String KERNEL = "ntoskrnl.exe";
    private static final PolicyForm FOLD_IN = PolicyForm.of(HotpatchModel.FOLD_IN);

    @Test
    void foldInPatchesTheRunningKernelDropsOldCodeAfterADayAndRestartsWithoutHooks() {
        Node node = patched(FOLD_IN);

        node.advance(DAY - HOUR);
        assertThat(node.state()).isInstanceOf(NodeState.Active.class);
        assertThat(memory(node).hooks()).extracting(Hook::image).contains(KERNEL);
        assertThat(memory(node).retained())
                .anyMatch(segment -> segment.holders().isEmpty());

        node.advance(DAY + HOUR);
        assertThat(memory(node).retained())
                .allMatch(segment -> !segment.holders().isEmpty());
        assertThat(memory(node).counters().patchKib()).isPositive();

        restart(node, 2 * DAY);
        assertThat(memory(node).counters()).isEqualTo(MemoryView.Counters.NONE);
        assertThat(node.running().newest()).isEqualTo(Samples.QUARTER.getFirst());
    }

    @Test
    void theNextHotpatchAppliesToFoldedFilesAndCanBeWithdrawnAfterItsRestart() {
        Node node = patched(FOLD_IN);
        restart(node, DAY);

        offer(node, FOLD_IN, Samples.HOTPATCHES.get(1), 2 * DAY);
        node.advance(3 * DAY);
        assertThat(node.state()).isInstanceOf(NodeState.Active.class);
        assertThat(memory(node).hooks()).isNotEmpty().allMatch(hook -> hook.kb().equals(Samples.QUARTER.get(1)));

        restart(node, 3 * DAY);
        node.accept(new NodeInput.WithdrawalAsked(), 4 * DAY);
        node.advance(5 * DAY);
        assertThat(node.running().newest()).isEqualTo(Samples.BASELINE);
    }

    @Test
    void reapplyPatchesTheRunningKernelAndKeepsItsHooks() {
        Node node = patched(PolicyForm.of(HotpatchModel.REAPPLY));

        node.advance(DAY - HOUR);
        assertThat(node.state()).isInstanceOf(NodeState.Active.class);

        restart(node, DAY);
        assertThat(memory(node).hooks()).extracting(Hook::image).contains(KERNEL);
    }

    @Test
    void aFleetStoredWithoutTheLiveKernelPatchesItAtTheNextBoot() {
        Node node = patched(PolicyForm.DEFAULT);

        node.advance(DAY - HOUR);
        assertThat(node.state()).isInstanceOf(NodeState.PartlyActive.class);
        assertThat(memory(node).waitingForBoot()).contains(KERNEL);
        assertThat(memory(node).retained())
                .allMatch(segment -> !segment.holders().isEmpty());

        restart(node, DAY);
        assertThat(memory(node).hooks()).extracting(Hook::image).contains(KERNEL);
    }

    @Test
    void aRequestThatTurnsTheLiveKernelOffMatchesAFleetStoredWithoutThatPolicy() {
        assertThat(new PolicyForm("referenced", "uninstall", false, false)).isEqualTo(PolicyForm.DEFAULT);
        assertThat(PolicyForm.DEFAULT.applyTo(Samples.HOTPATCHES.getFirst())).isEqualTo(Samples.HOTPATCHES.getFirst());
    }

    private static Node patched(PolicyForm policies) {
        Retention retention = Retention.valueOf(policies.retention().toUpperCase(Locale.ROOT));
        NodeSettings settings = new NodeSettings(Samples.setup(11, Shape.CORE, retention), Withdrawal.UNINSTALL);
        Node node = new Node(settings, Samples.fresh(), new Vbs(Set.of(Vbs.Enabler.HVCI), true), 0);
        node.accept(new NodeInput.Entitled(NodeState.NEVER), 0);
        offer(node, policies, Samples.HOTPATCHES.getFirst(), 0);
        return node;
    }

    private static void offer(Node node, PolicyForm policies, Manifest packaged, long atSeconds) {
        Offer offer = new Offer.Hotpatch(policies.applyTo(packaged), SignatureCheck.INTACT);
        node.accept(new NodeInput.Offered(offer), atSeconds);
    }

    private static void restart(Node node, long atSeconds) {
        node.accept(new NodeInput.RestartAsked(), atSeconds);
        node.advance(atSeconds + 2 * HOUR);
    }

    private static MemoryView memory(Node node) {
        return MemoryView.of(node.memory());
    }
}
