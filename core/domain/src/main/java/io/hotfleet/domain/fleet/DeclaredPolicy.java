package io.hotfleet.domain.fleet;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.domain.application.ApplicationEntry;
import io.hotfleet.domain.application.Applications;
import io.hotfleet.domain.catalog.MissedBaseline;
import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.domain.cluster.PlacementLists;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/// The policy settings that fleet files or a declaration state. Unlike a [Policy], it fills in no defaults.
@JsonInclude(JsonInclude.Include.NON_NULL)
@Schema(
        description =
                "An absent setting keeps its live value, but returns to its default if the previous declaration set it. zone, installer, approvalRequired and tables change only when they are stated. schedules, ringWindows, extraWindows and freezes are merged by name, placements by machine and kind, and applications by machine and field.")
public record DeclaredPolicy(
        Policy.@Nullable OutOfBand outOfBand,
        Policy.@Nullable IfRestartNeeded ifRestartNeeded,

        @Schema(minimum = "0", maximum = "" + Policy.MINUTES_MAX) @Nullable
        Integer clusterSoakMinutes,

        @Schema(maxItems = Policy.RINGS_MAX) @Nullable List<Policy.Ring> rings,
        Policy.@Nullable Coordination coordination,
        @Nullable FailureGate failureGate,
        @Nullable MissedBaseline missedBaseline,
        Policy.@Nullable KnownIssues knownIssues,
        Policy.@Nullable Installer installer,
        @Nullable Boolean approvalRequired,

        @Schema(minimum = "0", maximum = "" + Policy.SLOTS_MAX) @Nullable
        Integer slotsMax,

        Policy.@Nullable OnFailure onFailure,
        Policy.@Nullable HealthFindings healthFindings,
        @Schema(maxItems = HealthCheck.CHECKS_MAX) @Nullable List<HealthCheck> healthChecks,
        @Schema(maxItems = Policy.ORDERS_MAX) @Nullable List<Policy.Order> order,
        Policy.@Nullable OtherUpdates otherUpdates,
        @Schema(maxItems = Policy.EXCLUDED_MAX) @Nullable List<String> excludeOtherUpdates,

        @Schema(minimum = "0", maximum = "" + Policy.MINUTES_MAX) @Nullable
        Integer deadlineMinutes,

        @Schema(minimum = "0", maximum = "" + Policy.MINUTES_MAX) @Nullable
        Integer exploitedDeadlineMinutes,

        Policy.@Nullable HotpatchWindow hotpatchWindow,
        @Schema(maxItems = Policy.EVERYDAY_MAX) @Nullable List<String> everydayEvents,

        @Nullable TableChoices tables,
        @Nullable String zone,
        @Nullable Map<String, String> schedules,
        @Nullable Map<String, String> ringWindows,

        @Schema(maxItems = ScheduleRules.ENTRIES_MAX) @Nullable
        List<Freeze> freezes,

        Policy.@Nullable PilotRoles pilotRoles,
        @Nullable String hotpatchSchedule,
        @Nullable Map<String, String> extraWindows,

        @Schema(maxItems = PlacementLists.ENTRIES_MAX) @Nullable
        List<Placement> placements,

        @Schema(maxItems = Policy.ALLOWED_OUTAGES_MAX) @Nullable
        List<String> allowOutages,

        Policy.@Nullable WhenLate whenLate,
        @Schema(maxItems = Policy.EXCLUDED_MAX) @Nullable List<String> acceptKnownIssues,

        @Schema(maxItems = ApplicationEntry.ENTRIES_MAX) @Nullable
        List<ApplicationEntry> applications,

        @Schema(maxItems = UpdateStep.STEPS_MAX) @Nullable List<UpdateStep> steps) {

    public static final DeclaredPolicy NONE = of(setting -> null);

    public DeclaredPolicy {
        rings = rings == null || rings.isEmpty() ? null : List.copyOf(rings);
        healthChecks = healthChecks == null ? null : List.copyOf(healthChecks);
        freezes = freezes == null ? null : List.copyOf(freezes);
    }

    public static DeclaredPolicy of(PolicySetting.Values values) {
        return new DeclaredPolicy(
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

    public boolean states(PolicySetting<?> setting) {
        return setting.statedIn(this) != null;
    }

    /// A later file replaces only the settings that it states, and adds its schedules and freezes.
    public DeclaredPolicy and(DeclaredPolicy later) {
        return of(setting -> switch (setting.type()) {
            case SettingType.Schedules() -> merged(schedules, null, later.schedules);
            case SettingType.WindowsByRing windows ->
                later.rings == null
                        ? merged(byRing(setting.statedIn(this)), null, byRing(setting.statedIn(later)))
                        : setting.statedIn(later);
            case SettingType.Freezes() -> joined(freezes, later.freezes);
            default -> setting.statedIn(later.decides(setting) ? later : this);
        });
    }

    public <T> DeclaredPolicy with(PolicySetting<T> changed, @Nullable T value) {
        return of(setting -> setting == changed ? value : setting.statedIn(this));
    }

    public DeclaredPolicy withoutLiveOnly() {
        return of(setting -> setting.scope() == PolicySetting.Scope.LIVE_ONLY ? null : setting.statedIn(this));
    }

    /// The settings that return to their defaults if the next declaration omits them.
    public DeclaredPolicy resettable() {
        return of(setting -> setting.outlivesItsLine() || setting.belongsToMachines() ? null : setting.statedIn(this));
    }

    public Policy ofNewFleet() {
        return appliedTo(Policy.DEFAULT, NONE);
    }

    /// Merges as `kubectl apply` does. An omitted setting returns to its default if the previous declaration stated
    /// it. Otherwise it keeps its live value, so a file never turns off a gate that was set elsewhere.
    public Policy appliedTo(Policy live, DeclaredPolicy previous) {
        DeclaredPolicy owned = previous.resettable();
        return Policy.of(setting -> switch (setting.type()) {
            case SettingType.Schedules() -> merged(live.schedules(), owned.schedules, schedules);
            case SettingType.WindowsByRing windows
            when setting == PolicySetting.EXTRA_WINDOWS ->
                merged(extraWindowsOfSameMachines(live, owned), owned.extraWindows, extraWindows);
            case SettingType.WindowsByRing windows ->
                merged(byRing(setting.setIn(live)), byRing(setting.statedIn(owned)), byRing(setting.statedIn(this)));
            case SettingType.Placements() ->
                placements == null ? live.placements() : PlacementLists.merged(live.allPlacements(), placements);
            case SettingType.Applications() -> overlaid(live.applications(), applications);
            case SettingType.Freezes() -> mergedFreezes(live.freezes(), owned.freezes, freezes);
            default ->
                decides(setting)
                        ? setting.statedOver(live, this)
                        : setting.setIn(owned.states(setting) ? Policy.DEFAULT : live);
        });
    }

    private static @Nullable List<ApplicationEntry> overlaid(
            @Nullable List<ApplicationEntry> live, @Nullable List<ApplicationEntry> stated) {
        if (live == null || stated == null) {
            return live == null ? stated : live;
        }
        return Applications.of(live).overlaid(Applications.of(stated)).stored();
    }

    /// An extra window was agreed for the machines that its ring named, so it ends with a ring that names others.
    private Map<String, String> extraWindowsOfSameMachines(Policy live, DeclaredPolicy owned) {
        Map<String, String> kept = new TreeMap<>(live.allExtraWindows());
        if (rings != null || owned.rings != null) {
            List<Policy.Ring> after = rings == null ? Policy.DEFAULT_RINGS : rings;
            IntStream.range(0, live.rings().size())
                    .filter(ring -> after.stream().noneMatch(live.rings().get(ring)::namesTheSameAs))
                    .forEach(ring -> kept.remove(live.ringName(ring)));
        }
        return kept;
    }

    /// A file's `hotpatchWindow` is either a choice or a schedule, so a choice removes the schedule.
    public boolean decides(PolicySetting<?> setting) {
        return states(setting) || (setting == PolicySetting.HOTPATCH_SCHEDULE && hotpatchWindow != null);
    }

    @SuppressWarnings("unchecked") // the value of a setting of the type WindowsByRing
    private static @Nullable Map<String, String> byRing(@Nullable Object windows) {
        return (Map<String, String>) windows;
    }

    /// An entry that was made or changed elsewhere stays, unless one with its name is stated.
    private static @Nullable Map<String, String> merged(
            @Nullable Map<String, String> live,
            @Nullable Map<String, String> owned,
            @Nullable Map<String, String> stated) {
        Map<String, String> all = new TreeMap<>(live == null ? Map.of() : live);
        if (owned != null) {
            owned.forEach(all::remove);
        }
        all.putAll(stated == null ? Map.of() : stated);
        return all.isEmpty() ? null : all;
    }

    /// The same for freezes.
    private static @Nullable List<Freeze> mergedFreezes(
            @Nullable List<Freeze> live, @Nullable List<Freeze> owned, @Nullable List<Freeze> stated) {
        List<Freeze> others = Objects.requireNonNullElse(live, List.<Freeze>of()).stream()
                .filter(freeze -> !hasNamesake(owned, freeze) && !hasNamesake(stated, freeze))
                .toList();
        return joined(others, stated);
    }

    private static boolean hasNamesake(@Nullable List<Freeze> freezes, Freeze freeze) {
        return freezes != null
                && freezes.stream().anyMatch(other -> freeze.name().equalsIgnoreCase(other.name()));
    }

    private static @Nullable List<Freeze> joined(@Nullable List<Freeze> first, @Nullable List<Freeze> second) {
        List<Freeze> all = Stream.of(first, second)
                .filter(Objects::nonNull)
                .flatMap(List::stream)
                .distinct()
                .toList();
        return all.isEmpty() ? null : all;
    }
}
