package io.hotfleet.domain.fleet;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.hotfleet.domain.Names;
import io.hotfleet.domain.Product;
import io.hotfleet.domain.application.ApplicationEntry;
import io.hotfleet.domain.catalog.KnownIssue;
import io.hotfleet.domain.catalog.MissedBaseline;
import io.hotfleet.domain.cluster.ControllerDomains;
import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.domain.cluster.PlacementLists;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.NullUnmarked;

/// How updates are rolled out.
///
/// @param clusterSoakMinutes null for a soak that shrinks where a machine would otherwise lose its month
/// @param rings in the order in which they open; their shares are cumulative and end with 100 percent
/// @param coordination null for CLUSTER
/// @param failureGate a limit beside the automatic rules; null for none
/// @param missedBaseline of all products; null for each product's own
/// @param knownIssues null for BY_ROLE
/// @param installer of live fleets; null for HOTFLEET
/// @param approvalRequired whether a live fleet's month waits for its approval; null for no
/// @param slotsMax how many machines of a live fleet may hold a slot at once; null for [#SLOTS_MAX]
/// @param onFailure what happens when the failure gate stops a rollout; null for STOP
/// @param healthFindings null for HOLD
/// @param healthChecks null for none
/// @param order null for none
/// @param otherUpdates null for WITH_RESTART
/// @param excludeOtherUpdates the KBs of other updates that are never installed; null for none
/// @param deadlineMinutes from a security update's release to its installation; null for no limit
/// @param exploitedDeadlineMinutes the same for the fix of an exploited CVE
/// @param hotpatchWindow null for KEEP
/// @param everydayEvents the events and crashing programs that are never a health finding; null for none
/// @param tables how the tables of a live fleet are read; null if it has no such choices
/// @param zone of freezes, and of the windows that state none; null for UTC
/// @param schedules the text of each named schedule
/// @param ringWindows by ring, a schedule or its name for the units that have no window of their own
/// @param pilotRoles null for ALL
/// @param hotpatchSchedule a schedule or its name, which hotpatches may use beside a machine's window
/// @param extraWindows by ring, a schedule or its name that the machines which the ring names have
///     beside their own window
/// @param placements the declared hosts, racks and sites; null for none
/// @param allowOutages the services that may stop for a host's restart that cannot avoid it; null for none
/// @param whenLate null for CONTINUE
/// @param acceptKnownIssues the KBs that are installed despite their known issues; null for none
/// @param applications the application and the needs of each machine; null for none
/// @param steps in the order in which they run; null for none
@JsonInclude(JsonInclude.Include.NON_NULL)
@NullUnmarked
public record Policy(
        OutOfBand outOfBand,
        IfRestartNeeded ifRestartNeeded,
        @Schema(minimum = "0", maximum = "" + MINUTES_MAX) Integer clusterSoakMinutes,
        @Schema(maxItems = RINGS_MAX) List<Ring> rings,
        Coordination coordination,
        FailureGate failureGate,
        MissedBaseline missedBaseline,
        KnownIssues knownIssues,
        Installer installer,
        Boolean approvalRequired,
        @Schema(minimum = "0", maximum = "" + SLOTS_MAX) Integer slotsMax,
        OnFailure onFailure,
        HealthFindings healthFindings,
        @Schema(maxItems = HealthCheck.CHECKS_MAX) List<HealthCheck> healthChecks,
        @Schema(maxItems = ORDERS_MAX) List<Order> order,
        OtherUpdates otherUpdates,
        @Schema(maxItems = EXCLUDED_MAX) List<String> excludeOtherUpdates,
        @Schema(minimum = "0", maximum = "" + MINUTES_MAX) Integer deadlineMinutes,
        @Schema(minimum = "0", maximum = "" + MINUTES_MAX) Integer exploitedDeadlineMinutes,
        HotpatchWindow hotpatchWindow,
        @Schema(maxItems = EVERYDAY_MAX) List<String> everydayEvents,
        TableChoices tables,
        String zone,
        Map<String, String> schedules,
        Map<String, String> ringWindows,
        @Schema(maxItems = ScheduleRules.ENTRIES_MAX) List<Freeze> freezes,
        PilotRoles pilotRoles,
        String hotpatchSchedule,
        Map<String, String> extraWindows,
        @Schema(maxItems = PlacementLists.ENTRIES_MAX) List<Placement> placements,
        @Schema(maxItems = ALLOWED_OUTAGES_MAX) List<String> allowOutages,
        WhenLate whenLate,
        @Schema(maxItems = EXCLUDED_MAX) List<String> acceptKnownIssues,
        @Schema(maxItems = ApplicationEntry.ENTRIES_MAX) List<ApplicationEntry> applications,
        @Schema(maxItems = UpdateStep.STEPS_MAX) List<UpdateStep> steps) {

    public static final int SLOTS_MAX = 10_000;
    public static final int RINGS_MAX = 100;
    public static final int ORDERS_MAX = 5_000;
    public static final int EXCLUDED_MAX = 200;
    public static final int PER_ROLE_MAX = 100;
    public static final int MINUTES_MAX = 527_040;
    public static final int EVERYDAY_MAX = 200;
    public static final int ALLOWED_OUTAGES_MAX = 1_000;

    /// The statistics need 16 whole hours after an installation, and an agent sends each hour after its end.
    public static final Duration VERDICT_SOAK = Duration.ofHours(18);

    /// The soak of the last pilot ring, unless that states one.
    public static final int PILOT_SOAK_MINUTES = 1_440;

    public static final int CLUSTER_SOAK_MINUTES = 30;

    /// Pilots for each role and product, and then the rest.
    public static final List<Ring> DEFAULT_RINGS =
            List.of(new Ring("pilot", 5, null, null, null, null, 1, null, null), new Ring("broad", 100, 0));

    public static final Policy DEFAULT = new Policy(null, null, null, null);

    private static final Duration SIGNAL_WATCH_MIN = Duration.ofDays(7);

    /// By then the next Patch Tuesday has come.
    private static final Duration SIGNAL_WATCH_MAX = Duration.ofDays(35);

    /// Whether nodes of a cluster wait for each other.
    public enum Coordination {
        @JsonProperty("cluster")
        CLUSTER,
        /// Each node by its window alone: the schedule that knows nothing of clusters.
        @JsonProperty("none")
        NONE
    }

    /// Who tells machines to install.
    public enum Installer {
        @JsonProperty("hotfleet")
        HOTFLEET,
        /// Update Manager or Cluster-Aware Updating: there are no commands, only slots.
        @JsonProperty("external")
        EXTERNAL
    }

    public enum OutOfBand {
        @JsonProperty("none")
        NONE,
        @JsonProperty("hotpatch-only")
        HOTPATCH_ONLY,
        @JsonProperty("all")
        ALL
    }

    /// What becomes of releases with a known issue, on the machines that it concerns.
    ///
    /// Its schema has the name under which it was released, which would otherwise depend on the order of scanning.
    @Schema(name = "KnownIssues1")
    public enum KnownIssues {
        @JsonProperty("by-role")
        BY_ROLE,
        @JsonProperty("warn")
        WARN,
        @JsonProperty("hold")
        HOLD
    }

    public enum OnFailure {
        @JsonProperty("stop")
        STOP,
        /// Block the rollout's hotpatch and remove it from the machines that have it.
        @JsonProperty("undo")
        UNDO
    }

    /// What a finding in the machines' signals does to its rollout.
    public enum HealthFindings {
        @JsonProperty("warn")
        WARN,
        @JsonProperty("hold")
        HOLD
    }

    /// What happens to the security updates of Windows and .NET that are not part of the month's Windows update.
    @Schema(name = "OtherUpdatesPolicy")
    public enum OtherUpdates {
        @JsonProperty("report")
        REPORT,
        @JsonProperty("with-restart")
        WITH_RESTART,
        @JsonProperty("install")
        INSTALL
    }

    /// Whether a hotpatch that needs no restart waits for the maintenance window.
    public enum HotpatchWindow {
        @JsonProperty("keep")
        KEEP,
        @JsonProperty("ignore")
        IGNORE
    }

    /// Whether a production ring waits for the late machines of an earlier one, even if that costs it the month.
    public enum WhenLate {
        @JsonProperty("wait")
        WAIT,
        @JsonProperty("continue")
        CONTINUE
    }

    public enum IfRestartNeeded {
        @JsonProperty("fall-back")
        FALL_BACK,
        @JsonProperty("hold")
        HOLD
    }

    /// @param sharePercent of the units that no ring names, those of the rings before included; 0 if it has no share
    /// @param soakMinutes from the last unit's settling to the opening of the next ring. A policy replaces null
    ///     by 0, except in its last pilot ring, whose soak then shrinks where a machine would otherwise lose its
    ///     month
    /// @param machines names of machines or clusters, or patterns with `*` and `?`
    /// @param assigned the machines and clusters whose own entry in the inventory names this ring. They belong
    ///     to it even if an earlier ring matches them
    /// @param perRole how many servers or clusters of each role, product and update it has at least
    /// @param batchPercent the share of the ring that is updated at a time; absent for all
    /// @param pilot false if this ring and all later ones are production; absent if its position decides
    public record Ring(
            String name,

            @Schema(required = true, minimum = "0", maximum = "100")
            double sharePercent,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Schema(minimum = "0", maximum = "" + MINUTES_MAX)
            Integer soakMinutes,

            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> machines,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> roles,
            @JsonInclude(JsonInclude.Include.NON_NULL) List<String> assigned,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Schema(minimum = "1", maximum = "" + PER_ROLE_MAX)
            Integer perRole,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Schema(minimum = "1", maximum = "100")
            Double batchPercent,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Schema(minimum = "0", maximum = "" + MINUTES_MAX)
            Integer batchSoakMinutes,

            @JsonInclude(JsonInclude.Include.NON_NULL) Boolean pilot) {

        public Ring {
            machines = Objects.requireNonNullElse(machines, List.of());
            roles = Objects.requireNonNullElse(roles, List.of());
        }

        public Ring(String name, double sharePercent, Integer soakMinutes) {
            this(name, sharePercent, soakMinutes, null, null, null, null, null, null);
        }

        public Ring(
                String name,
                double sharePercent,
                Integer soakMinutes,
                List<String> machines,
                List<String> roles,
                List<String> assigned,
                Integer perRole,
                Double batchPercent,
                Integer batchSoakMinutes) {
            this(
                    name,
                    sharePercent,
                    soakMinutes,
                    machines,
                    roles,
                    assigned,
                    perRole,
                    batchPercent,
                    batchSoakMinutes,
                    null);
        }

        /// The soak in minutes, before an omitted one shrinks.
        public int soak() {
            return Objects.requireNonNullElse(soakMinutes, PILOT_SOAK_MINUTES);
        }

        public Ring soaking(Integer minutes) {
            return new Ring(
                    name,
                    sharePercent,
                    minutes,
                    machines,
                    roles,
                    assigned,
                    perRole,
                    batchPercent,
                    batchSoakMinutes,
                    pilot);
        }

        Ring named(String other) {
            return new Ring(
                    other,
                    sharePercent,
                    soakMinutes,
                    machines,
                    roles,
                    assigned,
                    perRole,
                    batchPercent,
                    batchSoakMinutes,
                    pilot);
        }

        public Ring assigning(List<String> names) {
            return new Ring(
                    name,
                    sharePercent,
                    soakMinutes,
                    machines,
                    roles,
                    names,
                    perRole,
                    batchPercent,
                    batchSoakMinutes,
                    pilot);
        }

        public Ring withoutPilots() {
            return new Ring(
                    name,
                    sharePercent,
                    soakMinutes,
                    machines,
                    roles,
                    assigned,
                    perRole,
                    batchPercent,
                    batchSoakMinutes,
                    false);
        }

        public boolean refusesPilots() {
            return Boolean.FALSE.equals(pilot);
        }

        public boolean namesMembers() {
            return !machines.isEmpty() || !roles.isEmpty() || assigned != null;
        }

        boolean namesTheSameAs(Ring other) {
            return Objects.equals(name, other.name)
                    && Set.copyOf(machines).equals(Set.copyOf(other.machines))
                    && Set.copyOf(roles).equals(Set.copyOf(other.roles))
                    && (assigned == null) == (other.assigned == null);
        }
    }

    /// The machines in `then` are updated after those in `first`. Both take names of machines or clusters, and
    /// patterns.
    @Schema(name = "UpdateOrder")
    public record Order(
            @Schema(required = true, minItems = 1) List<String> first,
            @Schema(required = true, minItems = 1) List<String> then) {}

    public Policy {
        outOfBand = outOfBand == null ? PolicySetting.OUT_OF_BAND.fallback() : outOfBand;
        ifRestartNeeded = ifRestartNeeded == null ? PolicySetting.IF_RESTART_NEEDED.fallback() : ifRestartNeeded;
        rings = rings == null || rings.isEmpty() ? DEFAULT_RINGS : withSoaks(rings);
        healthChecks = healthChecks == null || healthChecks.isEmpty() ? null : List.copyOf(healthChecks);
        steps = steps == null || steps.isEmpty() ? null : steps;
        schedules = schedules == null ? null : Collections.unmodifiableMap(new TreeMap<>(schedules));
        ringWindows = ringWindows == null ? null : Collections.unmodifiableMap(new TreeMap<>(ringWindows));
        extraWindows = extraWindows == null ? null : Collections.unmodifiableMap(new TreeMap<>(extraWindows));
        freezes = freezes == null
                ? null
                : freezes.stream()
                        .sorted(Comparator.comparing(one -> one.from() + one.name()))
                        .collect(Collectors.toUnmodifiableList());
    }

    /// Whether `perRole` also gives pilots to the roles that only agents report.
    public enum PilotRoles {
        @JsonProperty("all")
        ALL,
        @JsonProperty("declared")
        DECLARED
    }

    public Policy(OutOfBand outOfBand, IfRestartNeeded ifRestartNeeded, Integer clusterSoakMinutes, List<Ring> rings) {
        this(
                outOfBand,
                ifRestartNeeded,
                clusterSoakMinutes,
                rings,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null);
    }

    private static List<Ring> withSoaks(List<Ring> stated) {
        List<Ring> rings = new ArrayList<>(List.copyOf(stated));
        int lastPilotRing = lastPilotRing(rings);
        for (int ring = 0; ring < rings.size(); ring++) {
            if (ring != lastPilotRing && rings.get(ring).soakMinutes() == null) {
                rings.set(ring, rings.get(ring).soaking(0));
            }
        }
        return List.copyOf(rings);
    }

    public static Policy of(PolicySetting.Values values) {
        return new Policy(
                PolicySetting.OUT_OF_BAND.from(values),
                PolicySetting.IF_RESTART_NEEDED.from(values),
                PolicySetting.CLUSTER_SOAK.from(values),
                PolicySetting.RINGS.from(values),
                PolicySetting.COORDINATION.from(values),
                PolicySetting.FAILURE_GATE.from(values),
                PolicySetting.MISSED_BASELINE.from(values),
                PolicySetting.KNOWN_ISSUES.from(values),
                PolicySetting.INSTALLER.from(values),
                PolicySetting.APPROVAL_REQUIRED.from(values),
                PolicySetting.SLOTS_MAX.from(values),
                PolicySetting.ON_FAILURE.from(values),
                PolicySetting.HEALTH_FINDINGS.from(values),
                PolicySetting.HEALTH_CHECKS.from(values),
                PolicySetting.ORDER.from(values),
                PolicySetting.OTHER_UPDATES.from(values),
                PolicySetting.EXCLUDE_OTHER_UPDATES.from(values),
                PolicySetting.DEADLINE.from(values),
                PolicySetting.EXPLOITED_DEADLINE.from(values),
                PolicySetting.HOTPATCH_WINDOW.from(values),
                PolicySetting.EVERYDAY_EVENTS.from(values),
                PolicySetting.TABLES.from(values),
                PolicySetting.ZONE.from(values),
                PolicySetting.SCHEDULES.from(values),
                PolicySetting.RING_WINDOWS.from(values),
                PolicySetting.FREEZES.from(values),
                PolicySetting.PILOT_ROLES.from(values),
                PolicySetting.HOTPATCH_SCHEDULE.from(values),
                PolicySetting.EXTRA_WINDOWS.from(values),
                PolicySetting.PLACEMENTS.from(values),
                PolicySetting.ALLOW_OUTAGES.from(values),
                PolicySetting.WHEN_LATE.from(values),
                PolicySetting.ACCEPT_KNOWN_ISSUES.from(values),
                PolicySetting.APPLICATIONS.from(values),
                PolicySetting.STEPS.from(values));
    }

    /// @param value null for the default
    public <T> Policy with(PolicySetting<T> changed, T value) {
        return of(setting -> setting == changed ? value : setting.setIn(this));
    }

    public MissedBaseline missedBaseline(String product) {
        return missedBaseline == null ? MissedBaseline.of(product) : missedBaseline;
    }

    public boolean needsApproval() {
        return Boolean.TRUE.equals(approvalRequired);
    }

    /// Its number, from 0, where it has no name.
    public String ringName(int ring) {
        String name = ring < rings.size() ? rings.get(ring).name() : null;
        return name == null ? Integer.toString(ring) : name;
    }

    public List<String> ringNames() {
        return IntStream.range(0, rings.size()).mapToObj(this::ringName).toList();
    }

    /// The name of each assigned machine's ring, by the machine's name in any case.
    public Map<String, String> assignedRings() {
        Map<String, String> ringOf = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (int ring = 0; ring < rings.size(); ring++) {
            for (String machine : Objects.requireNonNullElse(rings.get(ring).assigned(), List.<String>of())) {
                ringOf.put(machine, ringName(ring));
            }
        }
        return ringOf;
    }

    /// The place in this policy of a ring of an earlier one; -1 if it is gone. A ring counts as renamed if a ring with
    /// a new name has its place, and the number of rings is the same.
    public int successorOf(String ring, Policy earlier) {
        List<String> names = ringNames();
        if (names.contains(ring)) {
            return names.indexOf(ring);
        }
        List<String> earlierNames = earlier.ringNames();
        int place = earlierNames.indexOf(ring);
        boolean isRenamed =
                place >= 0 && names.size() == earlierNames.size() && !earlierNames.contains(names.get(place));
        return isRenamed ? place : -1;
    }

    /// The number of the ring whose share is 100 percent.
    public int broadRing() {
        return broadRing(rings);
    }

    private static int broadRing(List<Ring> rings) {
        int ring = 0;
        while (ring < rings.size() - 1 && rings.get(ring).sharePercent() < 100) {
            ring++;
        }
        return ring;
    }

    /// The number of the first ring with `pilot: false`, or of the broad ring if that comes earlier. From there on,
    /// one machine's trouble says little about an update.
    public int productionRing() {
        return productionRing(rings);
    }

    private static int productionRing(List<Ring> rings) {
        int broad = broadRing(rings);
        int ring = 0;
        while (ring < broad && !rings.get(ring).refusesPilots()) {
            ring++;
        }
        return ring;
    }

    /// The pilots are the machines of the rings up to this one: the first ring with a share, or a later one with
    /// `perRole`, but always before the [#productionRing]. It is -1 if the policy has no pilots.
    public int lastPilotRing() {
        return lastPilotRing(rings);
    }

    private static int lastPilotRing(List<Ring> rings) {
        int last = productionRing(rings) - 1;
        int ring = Math.max(0, perRoleRing(rings));
        while (ring < last && rings.get(ring).sharePercent() == 0) {
            ring++;
        }
        return Math.min(ring, last);
    }

    /// Whether later rings may open while this one still has late machines.
    public boolean mayPassLate(int ring) {
        return PolicySetting.WHEN_LATE.inEffect(this) == WhenLate.CONTINUE
                && ring >= productionRing()
                && ring < rings.size() - 1;
    }

    public boolean isPilotRing(int ring) {
        return ring <= lastPilotRing();
    }

    /// The number of the last ring with `perRole`; -1 if there is none.
    public int perRoleRing() {
        return perRoleRing(rings);
    }

    private static int perRoleRing(List<Ring> rings) {
        int ring = rings.size() - 1;
        while (ring >= 0 && rings.get(ring).perRole() == null) {
            ring--;
        }
        return ring;
    }

    public List<Order> orders() {
        return order == null ? List.of() : order;
    }

    /// Whether units of one ring can have to wait for each other.
    public boolean hasBatchesOrOrder() {
        return !orders().isEmpty() || rings.stream().anyMatch(ring -> ring.batchPercent() != null);
    }

    public boolean installsOtherUpdates() {
        return PolicySetting.OTHER_UPDATES.inEffect(this) != OtherUpdates.REPORT && installer != Installer.EXTERNAL;
    }

    /// Whether other updates are installed, but get no restart of their own.
    public boolean addsOtherUpdatesToRestarts() {
        return installsOtherUpdates() && otherUpdates != OtherUpdates.INSTALL;
    }

    public boolean excludes(String kb) {
        return excludeOtherUpdates != null && excludeOtherUpdates.contains(kb);
    }

    public boolean coordinated() {
        return coordination != Coordination.NONE;
    }

    /// Whether machines that a known issue of a release concerns do without it.
    public int slotLimit() {
        return PolicySetting.SLOTS_MAX.inEffect(this);
    }

    /// Whether a machine waits for the fix of a confirmed issue that names its role.
    public boolean avoidsKnownIssues() {
        return PolicySetting.KNOWN_ISSUES.inEffect(this) == KnownIssues.BY_ROLE;
    }

    /// Whether the machines that the issue concerns skip its release.
    public boolean withholds(KnownIssue issue) {
        boolean isAccepted = acceptKnownIssues != null && acceptKnownIssues.contains(issue.kb());
        return !isAccepted && (holdsKnownIssues() || (avoidsKnownIssues() && issue.isConfirmedForRoles()));
    }

    public boolean holdsKnownIssues() {
        return knownIssues == KnownIssues.HOLD;
    }

    /// For how long after an installation a machine's signals are judged: a week, or the longest soak.
    public Duration signalWatch() {
        return Duration.ofMinutes(Math.clamp(
                rings.stream().mapToLong(Ring::soak).max().orElse(0),
                SIGNAL_WATCH_MIN.toMinutes(),
                SIGNAL_WATCH_MAX.toMinutes()));
    }

    /// The names of the pilot rings that soak for less than [#VERDICT_SOAK], unless another test ring follows.
    public List<String> shortSoaks() {
        return IntStream.range(0, productionRing())
                .filter(ring -> rings.get(ring).soak() < VERDICT_SOAK.toMinutes() && !isTestRing(ring + 1))
                .mapToObj(this::ringName)
                .toList();
    }

    /// Empty unless the policy relies on findings that would come too late.
    public Optional<Diagnostic> soakWarning() {
        return holdsOnFindings() && !shortSoaks().isEmpty()
                ? Optional.of(Diagnostic.of(
                        DiagnosticCode.SOAK_TOO_SHORT, VERDICT_SOAK.toHours(), String.join(", ", shortSoaks())))
                : Optional.empty();
    }

    public List<String> everyday() {
        return everydayEvents == null ? List.of() : everydayEvents;
    }

    public ZoneId zoneId() {
        return ZoneId.of(zone == null ? "UTC" : ScheduleText.zone(zone));
    }

    public Map<String, String> allSchedules() {
        return schedules == null ? Map.of() : schedules;
    }

    public Map<String, String> allRingWindows() {
        return ringWindows == null ? Map.of() : ringWindows;
    }

    public Map<String, String> allExtraWindows() {
        return extraWindows == null ? Map.of() : extraWindows;
    }

    public List<Placement> allPlacements() {
        return placements == null ? List.of() : placements;
    }

    public List<ApplicationEntry> allApplications() {
        return applications == null ? List.of() : applications;
    }

    /// The entry `domain-controllers` also covers the controllers of each domain.
    public boolean allowsOutageOf(String service) {
        return allowOutages != null
                && (allowOutages.stream().anyMatch(service::equalsIgnoreCase)
                        || (ControllerDomains.isNameOfDomain(service) && allowsOutageOf(ControllerDomains.NAME)));
    }

    public List<Freeze> allFreezes() {
        return freezes == null ? List.of() : freezes;
    }

    /// The name as the policy spells it.
    public Optional<String> scheduleName(String written) {
        return Names.find(allSchedules().keySet(), written);
    }

    /// Null if the ring has none. It is parsed on each call.
    public MaintenanceWindow windowOfRing(int ring) {
        String text = allRingWindows().get(ringName(ring));
        return text == null ? null : Window.parse(text).resolve(this);
    }

    /// [#windowOfRing] for each ring.
    public List<MaintenanceWindow> windowsOfRings() {
        return IntStream.range(0, rings.size()).mapToObj(this::windowOfRing).toList();
    }

    public boolean hasDeadline() {
        return deadlineMinutes != null || exploitedDeadlineMinutes != null;
    }

    public boolean hotpatchesAtAnyTime() {
        return hotpatchWindow == HotpatchWindow.IGNORE;
    }

    public boolean holdsOnFindings() {
        return PolicySetting.HEALTH_FINDINGS.inEffect(this) == HealthFindings.HOLD;
    }

    /// The number or share that limits failures beside the automatic rules.
    public Optional<FailureGate> failureLimit() {
        return Optional.ofNullable(failureGate).filter(gate -> !gate.isAuto());
    }

    /// The soak between two nodes in minutes, before an omitted one shrinks.
    public int clusterSoak() {
        return PolicySetting.CLUSTER_SOAK.inEffect(this);
    }

    /// Whether Hotfleet has chosen the pilots and their soak, so that nobody relies on their order.
    public boolean hasDefaultRings() {
        return rings.equals(DEFAULT_RINGS);
    }

    public boolean omitsPilotSoak() {
        return lastPilotRing() >= 0 && rings.get(lastPilotRing()).soakMinutes() == null;
    }

    /// False for the instance [#DEFAULT], which stands for a fleet that does not exist. A fleet's policy may equal it.
    public boolean belongsToFleet() {
        return this != DEFAULT;
    }

    /// Whether the ring is a pilot ring that has only machines that an administrator has chosen.
    public boolean isTestRing(int ring) {
        return isPilotRing(ring)
                && rings.get(ring).sharePercent() == 0
                && rings.get(ring).perRole() == null;
    }

    public List<UpdateStep> allSteps() {
        return steps == null ? List.of() : steps;
    }

    /// The steps of a machine with these roles, in order.
    public List<UpdateStep> stepsFor(Collection<String> roles) {
        return steps == null
                ? List.of()
                : steps.stream().filter(step -> step.appliesTo(roles)).toList();
    }

    /// How long those steps usually take together.
    public int stepMinutesFor(Collection<String> roles) {
        return steps == null
                ? 0
                : stepsFor(roles).stream().mapToInt(UpdateStep::takesMinutes).sum();
    }

    public List<HealthCheck> healthChecksFor(Collection<String> roles) {
        return healthChecks == null
                ? List.of()
                : healthChecks.stream().filter(check -> check.appliesTo(roles)).toList();
    }

    /// A product without baselines has none to wait for, and would never be patched.
    public boolean holds(String product) {
        return holds() && !Product.predatesHotpatching(product);
    }

    public boolean holds() {
        return ifRestartNeeded == IfRestartNeeded.HOLD;
    }
}
