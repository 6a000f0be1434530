package io.hotfleet.cli.live;

import io.hotfleet.api.MachineRow;
import io.hotfleet.cli.connection.JsonApi;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The filters of `machine list`. patch-service validates their values.
final class MachineFilters {

    @Option(names = "--search", paramLabel = "TEXT", description = "part of the name of the machine or its cluster")
    private @Nullable String search;

    @Option(
            names = "--status",
            paramLabel = "STATUS",
            description = "eligible, baseline-due, blocked (includes baseline-due and cumulative-only) or unknown")
    private @Nullable String status;

    @Option(names = "--gate", paramLabel = "GATE", description = "a gate that does not pass, such as baseline")
    private @Nullable String gate;

    @Option(names = "--remedy", paramLabel = "REMEDY", description = "a remedy from 'fleet show', such as enable-vbs")
    private @Nullable String remedy;

    @Option(names = "--track", paramLabel = "TRACK", description = "on, off, unknown or none")
    private @Nullable String track;

    @Option(names = "--kb", paramLabel = "KB", description = "the installed update, or unknown")
    private @Nullable String kb;

    @Option(names = "--compliance", paramLabel = "STATE", description = "compliant, missing or unknown")
    private @Nullable String compliance;

    @Option(
            names = "--security",
            paramLabel = "STATE",
            description = "up-to-date, missing or unknown, for all products")
    private @Nullable String security;

    @Option(names = "--missing", paramLabel = "KB", description = "a missing security update, such as one of .NET")
    private @Nullable String missing;

    @Option(
            names = "--lacks",
            paramLabel = "KB|CVE",
            description = "machines that lack the fixes of any update or CVE, or may lack them")
    private @Nullable String lacks;

    @Option(names = "--restart-pending", description = "machines on which Windows is waiting for a restart")
    private boolean restartPending;

    @Option(names = "--contact", paramLabel = "STATE", description = "online, offline or never (no agent yet)")
    private @Nullable String contact;

    @Option(names = "--product", paramLabel = "PRODUCT", description = "a product, such as windows-server-2025")
    private @Nullable String product;

    @Option(names = "--cluster", paramLabel = "CLUSTER", description = "the nodes of a cluster")
    private @Nullable String cluster;

    @Option(names = "--role", paramLabel = "ROLE", description = "machines with this role")
    private @Nullable String role;

    @Option(names = "--application", paramLabel = "NAME", description = "the machines of an application")
    private @Nullable String application;

    @Option(names = "--ring", paramLabel = "RING", description = "the machines of a ring")
    private @Nullable String ring;

    @Option(
            names = "--sort",
            paramLabel = "COLUMN",
            description = "name (default), status, cluster, product, track, kb, compliance, security or last-seen")
    private @Nullable String sort;

    @Option(names = "--failed", description = "machines whose latest installation failed")
    private boolean failed;

    @Option(
            names = "--unhealthy",
            description = "machines that crashed, are down or lost the update in a recent rollout")
    private boolean unhealthy;

    @Option(names = "--descending", description = "reverse the order")
    private boolean descending;

    /// The path with the filters as its query.
    String on(String route) {
        String path = JsonApi.with(route, "search", search);
        path = MachineRow.BASELINE_DUE.equals(constant(status))
                ? JsonApi.with(path, "baselineDue", true)
                : JsonApi.with(path, "status", constant(status));
        path = JsonApi.with(path, "gate", constant(gate));
        path = JsonApi.with(path, "remedy", constant(remedy));
        path = JsonApi.with(path, "track", track == null ? null : track.toLowerCase(Locale.ROOT));
        path = JsonApi.with(path, "kb", kb == null ? null : ReleaseCommand.kb(kb));
        path = JsonApi.with(
                path, "compliance", "compliant".equalsIgnoreCase(compliance) ? "SUFFICES" : constant(compliance));
        path = JsonApi.with(path, "security", constant(security));
        path = JsonApi.with(path, "missing", missing == null ? null : ReleaseCommand.kb(missing));
        path = JsonApi.with(path, "lacks", lacks);
        path = JsonApi.with(path, "restartPending", restartPending ? "true" : null);
        path = JsonApi.with(path, "contact", constant(contact));
        path = JsonApi.with(path, "product", product);
        path = JsonApi.with(path, "cluster", cluster);
        path = JsonApi.with(path, "role", role);
        path = JsonApi.with(path, "ring", ring);
        path = JsonApi.with(path, "application", application);
        path = JsonApi.with(path, "failed", failed ? "true" : null);
        path = JsonApi.with(path, "unhealthy", unhealthy ? "true" : null);
        path = JsonApi.with(path, "sort", constant(sort));
        return JsonApi.with(path, "order", descending ? "DESCENDING" : null);
    }

    private static @Nullable String constant(@Nullable String word) {
        return word == null ? null : word.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    boolean namesFix() {
        return lacks != null;
    }
}
