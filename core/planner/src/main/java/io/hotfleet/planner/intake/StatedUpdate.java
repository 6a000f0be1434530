package io.hotfleet.planner.intake;

import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.track.Standing;
import io.hotfleet.domain.track.Track;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Marks;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.ReportMeaning;
import io.hotfleet.planner.machine.ReportMeaning.ReportCode;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.windows.WindowsBuild;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Reads an ONLINE report with the code PRESENT, in which an agent states what its machine really has: after a
/// snapshot was restored, after a reinstallation, or when the agent is new.
@NullMarked
public record StatedUpdate(Supplier<FleetPlan> plans, Member member) {

    /// @param fixed whether the machine has restarted for its fixes
    /// @param build 0 if none is stated, as `revision`
    record Statement(@Nullable String kb, boolean fixed, int build, int revision) {
        static Optional<Statement> of(NodeReport report) {
            return report.outcome() == NodeReport.Outcome.ONLINE ? of(report.kb(), report.meaning()) : Optional.empty();
        }

        static Optional<Statement> of(@Nullable String kb, ReportMeaning meaning) {
            boolean fixed = meaning.code() == ReportCode.PRESENT_AND_FIXED;
            if (!fixed && meaning.code() != ReportCode.PRESENT) {
                return Optional.empty();
            }
            String[] build = Objects.requireNonNullElse(meaning.build(), "0.0").split("\\.", 2);
            return Optional.of(new Statement(kb, fixed, Integer.parseInt(build[0]), Integer.parseInt(build[1])));
        }

        String subject() {
            return build == 0 ? String.valueOf(kb) : "build " + build + "." + revision;
        }

        Mark mark(Marks before, long at) {
            return new Mark.UnknownBuild(build == 0 ? null : build + "." + revision, kb, at, before.isSoon(at));
        }
    }

    /// The node with the update that the report states. An older one is no removal, so the newer one is offered again.
    public Node trusted(Node node, NodeReport report) {
        Statement stated = Statement.of(report).orElse(null);
        if (stated == null || (stated.build() == 0 && stated.kb() == null)) {
            return node;
        }
        return withStated(node, stated, report);
    }

    /// The node with the build that the removal of a cumulative update has left. If that is still the update's own,
    /// another attempt would only restart the machine again.
    Node afterRemoval(Node node, NodeReport report) {
        Statement stated = Statement.of(
                        null,
                        new ReportMeaning(ReportCode.PRESENT, report.meaning().build()))
                .orElseThrow();
        Node left = withStated(node, stated, report);
        return report.kb().equals(left.kb())
                ? left.unableToRemove("the build is unchanged after the removal", report.at())
                : left.failed(node.failure());
    }

    private Node withStated(Node node, Statement stated, NodeReport report) {
        Release release =
                identified(stated, node).map(built -> onTopOf(built, stated)).orElse(null);
        if (release != null) {
            return release.kb().equals(node.kb()) ? node : node.installed(release.kb(), Track.of(release));
        }
        return node.installed(null, trackOfUnknown(stated, report.at()))
                .with(node.marks().with(stated.mark(node.marks(), report.at())));
    }

    /// A build that is older than a baseline is off the track, whichever release it is.
    private Track trackOfUnknown(Statement stated, long minute) {
        if (stated.build() == 0) {
            return new Track.Unknown();
        }
        Standing.Told told = new Standing.Told(
                member.product(), Standing.Told.UNKNOWN, null, null, stated.build() + "." + stated.revision());
        return Standing.of(told, Minutes.instant(minute), plans.get().catalogue())
                .track();
    }

    /// The node with what its earlier statement means for its present product and catalogue; empty if that is nothing
    /// new.
    public Optional<Node> imported(Node node) {
        Mark.UnknownBuild mark = node.marks().first(Mark.UnknownBuild.class);
        if (mark == null) {
            return Optional.empty();
        }
        // The node's stored KB must not stand in for one that was not stated.
        Statement stated = Statement.of(
                        Objects.toString(mark.kb(), ""), new ReportMeaning(ReportCode.PRESENT, mark.build()))
                .orElseThrow();
        Release release =
                identified(stated, node).map(built -> onTopOf(built, stated)).orElse(null);
        if (release != null) {
            return Optional.of(node.installed(release.kb(), Track.of(release))
                    .with(node.marks().installed(release.kb(), 0)));
        }
        return node.track() instanceof Track.Unknown && trackOfUnknown(stated, mark.at()) instanceof Track.OffTrack off
                ? Optional.of(node.installed(null, off))
                : Optional.empty();
    }

    /// The node of a machine that has been given this member's product. Unless it has stated one of that product's
    /// updates, its update is unknown. The former KB is kept as a statement, so that a mistake can be reverted.
    public Node afterUpgrade(Node before, long minute) {
        Marks marks = before.marks().installed(null, 0);
        if (marks.first(Mark.UnknownBuild.class) == null) {
            marks = marks.with(new Mark.UnknownBuild(null, before.kb(), minute, false));
        }
        Node unknown = before.installed(null, new Track.Unknown()).with(marks);
        return imported(unknown).orElse(unknown);
    }

    /// The build decides where the catalogue knows it. Otherwise a release without a build number is believed.
    Optional<Release> identified(Statement stated, Node node) {
        List<Release> releases = plans.get().catalogue().releasesAndPreviews(member.product());
        if (stated.build() == 0) {
            return withKb(releases, stated.kb());
        }
        if (!WindowsBuild.fits(member.product(), stated.build())
                && releases.stream().noneMatch(release -> Objects.equals(release.build(), stated.build()))) {
            return Optional.empty();
        }
        List<Release> matching = releases.stream()
                .filter(release -> Objects.equals(release.revision(), stated.revision()))
                .toList();
        if (matching.isEmpty()) {
            return withKb(releases, stated.kb() == null ? node.kb() : stated.kb())
                    .filter(release -> release.revision() == null)
                    .filter(release -> withKb(releases, release.baseline())
                            .filter(base -> base.revision() != null && base.revision() > stated.revision())
                            .isEmpty());
        }
        return withKb(matching, stated.kb())
                .or(() -> withKb(matching, node.kb()))
                .or(() -> matching.size() == 1 ? Optional.of(matching.getFirst()) : Optional.empty());
    }

    /// Microsoft does not document that the build in the registry follows a hotpatch, so a hotpatch that the agent has
    /// found installed on that baseline is believed.
    private Release onTopOf(Release built, Statement stated) {
        return built.equals(plans.get().baselineUnder(member.product(), stated.kb()))
                ? plans.get().row(member.product(), stated.kb()).release()
                : built;
    }

    private static Optional<Release> withKb(List<Release> releases, @Nullable String kb) {
        return releases.stream().filter(release -> release.kb().equals(kb)).findFirst();
    }
}
