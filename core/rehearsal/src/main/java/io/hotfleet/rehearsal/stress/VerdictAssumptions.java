package io.hotfleet.rehearsal.stress;

import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.StressText;
import io.hotfleet.inventory.Cluster;
import io.hotfleet.inventory.VSphereGuest;
import io.hotfleet.rehearsal.stress.TestBed.Domain;
import io.hotfleet.report.stress.StressReport.Assumption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// What a subject's verdict rests on, although neither the files nor the agents say so.
record VerdictAssumptions(StressedFleet fleet) {
    private static final int NAMES_MAX = 4;

    /// @param remedyNamesRule whether its free remedy asks for an anti-affinity rule already
    List<Assumption> of(StressSubject subject, boolean remedyNamesRule) {
        TestBed bed = subject.bed();
        BedHosts hosts = BedHosts.of(bed);
        List<Assumption> all = new ArrayList<>();
        if (needsUnknownNumberOfMembers(bed)) {
            all.add(Assumption.of("one-member", StressText.STRESS_ONE_MEMBER.of()));
        }
        List<String> unplaced = bed.participants().stream()
                .filter(machine -> hasUnknownHost(subject.beds().domains, machine))
                .toList();
        if (!unplaced.isEmpty()) {
            boolean areAll = unplaced.size() == bed.participants().size();
            all.add(Assumption.of(
                    "separate-hosts",
                    areAll
                            ? StressText.STRESS_SEPARATE_HOSTS.of()
                            : StressText.STRESS_OWN_HOSTS.of(names(unplaced), unplaced.size())));
        }
        if (subject.beds().assumesOneDomain(bed)) {
            all.add(Assumption.of("one-domain", oneDomain(bed)));
        }
        if (needsAntiAffinity(bed, hosts)) {
            all.add(Assumption.of("anti-affinity", StressText.STRESS_ANTI_AFFINITY.of()));
        }
        if (!remedyNamesRule) {
            vSphereRule(bed).ifPresent(rule -> all.add(Assumption.of("anti-affinity", rule)));
        }
        List<String> untried =
                subject.untriedLocations().stream().map(Domain::label).toList();
        if (!untried.isEmpty()) {
            all.add(Assumption.of("one-location", StressText.STRESS_LOCATION_STAYS_UP.of(names(untried))));
        }
        hosts.clusters.forEach(cluster -> ofWitness(cluster, bed).ifPresent(all::add));
        if (!Collections.disjoint(fleet.neverSeen(), hosts.machines)) {
            all.add(Assumption.of("running", StressText.STRESS_UNSEEN_RUN.of()));
        }
        return all;
    }

    /// Whether it assumes nothing once its free remedy asks for an anti-affinity rule, but that rule otherwise.
    boolean isOnlyOfRule(StressSubject subject) {
        return vSphereRule(subject.bed()).isPresent() && of(subject, true).isEmpty();
    }

    private Message oneDomain(TestBed bed) {
        return fleet.files().diagnostics().stream()
                .filter(warning -> warning.code() == DiagnosticCode.DOMAIN_COLUMN_UNREAD)
                .filter(warning -> bed.members().stream().anyMatch(warning::concerns))
                .findFirst()
                .map(warning -> StressText.STRESS_ONE_DOMAIN_DESPITE_COLUMN.of(
                        warning.arguments().get("heading"), warning.messages().get("domains")))
                .orElseGet(StressText.STRESS_ONE_DOMAIN::of);
    }

    /// One controller or replica is enough by its nature.
    private static boolean needsUnknownNumberOfMembers(TestBed bed) {
        return bed.kind() == TestBed.Kind.GROUP
                && bed.ownGroup().kind() == MachineGroup.Kind.GENERAL
                && !bed.ownGroup().limits().hasMinimum();
    }

    /// Empty unless two participants are on different hosts outside the fleet, whose cluster might bring them together.
    private Optional<Message> vSphereRule(TestBed bed) {
        List<VSphereGuest> elsewhere = new ArrayList<>();
        for (Domain host : bed.domains()) {
            if (host.type() != Domain.Type.HOST || host.host() != null) {
                continue;
            }
            List<VSphereGuest> here = host.machines().stream()
                    .filter(bed.participants()::contains)
                    .map(fleet::inVSphere)
                    .toList();
            for (VSphereGuest guest : here) {
                if (elsewhere.stream().anyMatch(guest::mayMeet)) {
                    return Optional.of(
                            guest.cluster() == null
                                    ? StressText.STRESS_RULE_IF_VSPHERE.of()
                                    : StressText.STRESS_RULE_NOT_SHOWN.of(guest.cluster()));
                }
            }
            elsewhere.addAll(here);
        }
        return Optional.empty();
    }

    /// A host is taken to be physical.
    private static boolean hasUnknownHost(BedDomains domains, String machine) {
        return !domains.isHost(machine)
                && domains.of(machine).stream()
                        .noneMatch(domain -> domain.type() == Domain.Type.HOST
                                && domain.machines().contains(machine));
    }

    /// Whether a drain could bring a guest to a partner, although another node is free.
    private static boolean needsAntiAffinity(TestBed bed, BedHosts hosts) {
        for (Cluster cluster : bed.clusters()) {
            List<Domain> there = hosts.domains.stream()
                    .filter(domain -> bed.hostCluster(domain).equals(Optional.of(cluster)))
                    .toList();
            boolean hasUnknownNodes = there.stream().anyMatch(domain -> domain.type() != Domain.Type.HOST);
            boolean mayMeet = there.size() > 1
                    && there.size() < cluster.nodes().size()
                    && !Collections.disjoint(hosts.drained, cluster.nodes());
            if (hasUnknownNodes || mayMeet) {
                return true;
            }
        }
        return false;
    }

    private Optional<Assumption> ofWitness(Cluster cluster, TestBed bed) {
        String name = cluster.name();
        if (!cluster.hasWitness()
                && !fleet.files().provenance().stated().witnesses().contains(name)) {
            return Optional.of(Assumption.of("no-witness", StressText.STRESS_WITNESS_UNKNOWN.of(name)));
        }
        if (fleet.failedWitnesses().contains(name)) {
            return Optional.of(Assumption.of("no-witness", StressText.STRESS_WITNESS_FAILED.of(name)));
        }
        boolean isShareUnplaced = "file-share".equals(cluster.witness())
                && cluster.witnessHost() == null
                && cluster.witnessCluster() == null
                && bed.domains().stream().noneMatch(domain -> domain.witnesses().contains(name));
        return isShareUnplaced || fleet.claimed().contains(name)
                ? Optional.of(Assumption.of("independent-witness", StressText.STRESS_INDEPENDENT_WITNESS.of(name)))
                : Optional.empty();
    }

    private static Message names(List<String> all) {
        String named = String.join(", ", all.subList(0, Math.min(all.size(), NAMES_MAX)));
        return all.size() > NAMES_MAX
                ? CommonText.SPACED.of(named, CommonText.AND_MORE.of(all.size() - NAMES_MAX))
                : Message.verbatim(named);
    }
}
