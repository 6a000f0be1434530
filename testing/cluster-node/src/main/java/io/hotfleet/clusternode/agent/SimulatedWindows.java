package io.hotfleet.clusternode.agent;

import io.hotfleet.domain.simulation.Randoms;
import io.hotfleet.hotpatch.manifest.Manifest;
import io.hotfleet.hotpatch.manifest.ManifestJson;
import io.hotfleet.hotpatch.manifest.SyntheticManifests;
import io.hotfleet.node.memory.Installation;
import io.hotfleet.node.memory.MemoryView;
import io.hotfleet.node.memory.MemoryView.Counters;
import io.hotfleet.node.memory.Setup;
import io.hotfleet.node.memory.Setup.Retention;
import io.hotfleet.node.memory.Setup.Shape;
import io.hotfleet.node.view.NodeHistory;
import io.hotfleet.node.view.NodeSnapshot;
import io.hotfleet.node.view.NodeView;
import io.hotfleet.node.workflow.Node;
import io.hotfleet.node.workflow.NodeInput.Entitled;
import io.hotfleet.node.workflow.NodeInput.Offered;
import io.hotfleet.node.workflow.NodeSettings;
import io.hotfleet.node.workflow.NodeSettings.Withdrawal;
import io.hotfleet.node.workflow.NodeState;
import io.hotfleet.node.workflow.Offer.Hotpatch;
import io.hotfleet.node.workflow.Offer.SignatureCheck;
import io.hotfleet.node.workflow.Vbs;
import io.hotfleet.node.workflow.Vbs.Enabler;
import io.quarkus.runtime.annotations.RegisterForReflection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/// The simulated Windows under the node: booted from what the notes say is installed, its time is its own.
public final class SimulatedWindows {
    /// More than any installation takes.
    private static final long DAY_SECONDS = 86_400;

    /// From the boot, or the end of a hotpatch's day, to the next offer.
    private static final long PAUSE_SECONDS = 60;

    /// Of a process that has taken more offers the present alone is shown.
    private static final int OFFERS_KEPT_MAX = 24;

    private static final int CORES = 8;

    private final SyntheticManifests manifests = new SyntheticManifests(SyntheticManifests.PUBLISHED_SEED);
    private final List<Manifest> offers = new ArrayList<>();
    private final NodeView.Identity identity;
    private final Installation installed;
    private final long bootSeconds;
    private final Node node;
    private long atSeconds;

    /// What has happened between two instants of its own time.
    @RegisterForReflection(registerFullHierarchy = true)
    public record Past(Instant from, Instant now, List<NodeHistory.EventView> items) {}

    public SimulatedWindows(String name, InstalledSoftware software, Instant boot) {
        Installation files = Installation.fresh(
                software.product(), software.release(), manifests.images(software.product(), software.release()));
        this.installed = software.hotpatches().isEmpty() ? files : files.register(manifest(software));
        this.identity = new NodeView.Identity(name, software.product(), "core", CORES);
        this.bootSeconds = boot.getEpochSecond();
        this.atSeconds = bootSeconds;
        this.node = boot();
    }

    /// Takes a hotpatch through the whole workflow.
    ///
    /// @param verified what its package holds
    /// @return why it was not installed, in one word; empty if it was
    public synchronized Optional<String> hotpatch(Manifest verified) {
        offer(node, verified, atSeconds + PAUSE_SECONDS);
        if (offers.size() < OFFERS_KEPT_MAX) {
            offers.add(verified);
        }
        atSeconds += DAY_SECONDS;
        node.advance(atSeconds);
        return node.running().newest().equals(verified.kb()) ? Optional.empty() : Optional.of(failure(node.state()));
    }

    public synchronized String vbs() {
        return switch (node.vbs().status()) {
            case 2 -> "running";
            case 1 -> "configured";
            default -> "off";
        };
    }

    public synchronized int hooks() {
        return counters().hooks();
    }

    public synchronized Counters counters() {
        return MemoryView.counters(node.memory());
    }

    public synchronized Past past() {
        Instant now = Instant.ofEpochSecond(atSeconds);
        return keptAll()
                ? new Past(Instant.ofEpochSecond(bootSeconds), now, NodeHistory.timeline(node, atSeconds))
                : new Past(now, now, List.of());
    }

    /// An earlier instant is played again from the boot; one that is not of its [Past] has nothing.
    ///
    /// @param image null for none
    public synchronized Optional<NodeSnapshot> snapshot(Instant at, String image) {
        long seconds = at.getEpochSecond();
        if (seconds == atSeconds) {
            return Optional.of(NodeSnapshot.of(identity, node, seconds, image));
        }
        if (seconds < bootSeconds || seconds > atSeconds || !keptAll()) {
            return Optional.empty();
        }
        Node earlier = boot();
        Iterator<Manifest> again = offers.iterator();
        for (long offered = bootSeconds + PAUSE_SECONDS; offered <= seconds; offered += DAY_SECONDS) {
            offer(earlier, again.next(), offered);
        }
        earlier.advance(seconds);
        return Optional.of(NodeSnapshot.of(identity, earlier, seconds, image));
    }

    private boolean keptAll() {
        return atSeconds == bootSeconds + offers.size() * DAY_SECONDS;
    }

    private Node boot() {
        Setup setup = new Setup(Randoms.key(identity.node()), Shape.CORE, Setup.TABLE_BYTES, Retention.REFERENCED);
        return new Node(
                new NodeSettings(setup, Withdrawal.UNINSTALL),
                installed,
                new Vbs(EnumSet.of(Enabler.SECURED_CORE), true),
                bootSeconds);
    }

    private static void offer(Node node, Manifest verified, long seconds) {
        node.advance(seconds);
        node.accept(new Entitled(Long.MAX_VALUE), seconds);
        node.accept(new Offered(new Hotpatch(verified, SignatureCheck.INTACT)), seconds);
    }

    private Manifest manifest(InstalledSoftware software) {
        if (software.contents() != null) {
            return ManifestJson.read(software.contents());
        }
        return manifests
                .hotpatch(software.product(), software.release(), software.hotpatches())
                .manifest();
    }

    private static String failure(NodeState state) {
        return state instanceof NodeState.RolledBack rolledBack
                ? rolledBack.failure().code()
                : state.getClass().getSimpleName();
    }
}
