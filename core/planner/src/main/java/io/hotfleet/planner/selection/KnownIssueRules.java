package io.hotfleet.planner.selection;

import io.hotfleet.domain.catalog.KnownIssue;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.policy.Offer;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// What the policy's `knownIssues` means for one machine.
///
/// Under `by-role`, a machine skips a release with a confirmed issue that names its role, and gets the fix instead. The
/// wait ends with the next month's release, which is chosen before the faulty one, or with `acceptKnownIssues`. If the
/// only fix is a hotpatch on top of the faulty release, the machine gets both once that hotpatch is out.
///
/// @param takesHotpatches whether the machine passes its gates
@NullMarked
record KnownIssueRules(FleetPlan plan, Member member, boolean takesHotpatches, long minute) {
    /// The issue because of which the machine skips a release.
    ///
    /// @param isPrerequisite whether the release comes with a later month, as a baseline that was missed
    Optional<KnownIssue> against(Release release, boolean isPrerequisite) {
        Policy policy = plan.definition().policy();
        for (KnownIssue issue : plan.issuesOf(member.product(), release.kb())) {
            boolean isWithheld = policy.withholds(issue) && issue.concerns(member.roles());
            if (isWithheld && (policy.holdsKnownIssues() || !(isPrerequisite || isNeededForFix(release, issue)))) {
                return Optional.of(issue);
            }
        }
        return Optional.empty();
    }

    private boolean isNeededForFix(Release faulty, KnownIssue issue) {
        List<Release> fixes = fixes(issue)
                .filter(fix -> fix.kind() == Release.Kind.OUT_OF_BAND)
                .toList();
        return takesHotpatches
                && !fixes.isEmpty()
                && fixes.stream().allMatch(fix -> fix.patchesInMemory() && buildsOn(fix, faulty));
    }

    private static boolean buildsOn(Release hotpatch, Release faulty) {
        return faulty.patchesInMemory()
                ? !hotpatch.carries(faulty)
                : faulty.kb().equals(hotpatch.baseline());
    }

    /// Whether the machine is to get an out-of-band release that the policy admits only as a fix.
    boolean needs(Release fix, Node node) {
        Offer.Dated has = plan.row(member.product(), node.kb());
        return plan.issuesFixedBy(member.product(), fix.kb()).stream()
                .filter(issue ->
                        issue.concerns(member.roles()) && !issue.fixedBy().contains(node.kb()))
                .anyMatch(issue -> isExposed(issue, has) && (fix.patchesInMemory() || !takesHotpatchFor(issue, node)));
    }

    /// Whether the machine has the faulty release, or would get it. The hotpatch of the same day lacks a cumulative
    /// update's fault, and a machine that can take that hotpatch never gets the cumulative update.
    private boolean isExposed(KnownIssue issue, Offer.@Nullable Dated has) {
        Offer.Dated faulty = plan.row(member.product(), issue.kb());
        if (faulty == null || has == null || has.appears() < faulty.appears()) {
            return faulty != null;
        }
        Release installed = has.release();
        return installed.kb().equals(issue.kb())
                || issue.kb().equals(installed.baseline())
                || (has.appears() > faulty.appears()
                        && installed.patchesInMemory() == faulty.release().patchesInMemory());
    }

    private boolean takesHotpatchFor(KnownIssue issue, Node node) {
        return takesHotpatches
                && fixes(issue)
                        .anyMatch(fix -> fix.patchesInMemory() && node.track().takes(fix, plan.catalogue()));
    }

    /// Those that have appeared, and that the machine can find.
    private Stream<Release> fixes(KnownIssue issue) {
        return issue.fixedBy().stream()
                .flatMap(kb -> Stream.ofNullable(plan.row(member.product(), kb)))
                .filter(fix -> fix.appears() <= minute && fix.release().isFoundBy(member.source()))
                .map(Offer.Dated::release);
    }
}
