package io.hotfleet.domain.fleet;

import io.hotfleet.domain.application.ApplicationEntry;
import io.hotfleet.domain.catalog.MissedBaseline;
import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.domain.fleet.SettingType.Checks;
import io.hotfleet.domain.fleet.SettingType.Choice;
import io.hotfleet.domain.fleet.SettingType.Count;
import io.hotfleet.domain.fleet.SettingType.Flag;
import io.hotfleet.domain.fleet.SettingType.Freezes;
import io.hotfleet.domain.fleet.SettingType.Gate;
import io.hotfleet.domain.fleet.SettingType.Minutes;
import io.hotfleet.domain.fleet.SettingType.Orders;
import io.hotfleet.domain.fleet.SettingType.Rings;
import io.hotfleet.domain.fleet.SettingType.Schedule;
import io.hotfleet.domain.fleet.SettingType.Schedules;
import io.hotfleet.domain.fleet.SettingType.Tables;
import io.hotfleet.domain.fleet.SettingType.Texts;
import io.hotfleet.domain.fleet.SettingType.WindowsByRing;
import io.hotfleet.domain.fleet.SettingType.Zone;
import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The declaration of each setting of a [Policy]. The fleet file's reader and schema, the export, the
/// checks of requests, the preview of a change and the simple fields of the console's form follow it.
///
/// To add a setting, declare it here with its type, label, default, place in the form and what weakens it. Add its
/// component to `Policy` and `DeclaredPolicy`, the words of new choices to `ChangeText`, and a row to
/// `docs/fleet-file.md`; then regenerate the references. A request that omits it keeps it. Only a new kind of value
/// needs a `SettingType`, and `PolicyRoundTripTest` then needs samples of it.
public final class PolicySetting<T> {
    private static final List<PolicySetting<?>> DEFINED = new ArrayList<>();

    public static final PolicySetting<Policy.OutOfBand> OUT_OF_BAND = new PolicySetting<>(
                    "outOfBand", new Choice<>(Policy.OutOfBand.values()), Policy::outOfBand, DeclaredPolicy::outOfBand)
            .labelled("Out-of-band releases", "Außerplanmäßige Updates")
            .described("Which out-of-band releases are installed.")
            .byDefault(Policy.OutOfBand.HOTPATCH_ONLY)
            .shownIn(FormPart.SPECIAL_CASES)
            .weakenedBy(Weakening.never());

    public static final PolicySetting<Policy.IfRestartNeeded> IF_RESTART_NEEDED = new PolicySetting<>(
                    "ifRestartNeeded",
                    new Choice<>(Policy.IfRestartNeeded.values()),
                    Policy::ifRestartNeeded,
                    DeclaredPolicy::ifRestartNeeded)
            .labelled("If a hotpatch is not possible", "Wenn kein Hotpatch möglich ist")
            .described(
                    "Whether a machine that cannot be hotpatched installs the cumulative update, or waits for a baseline.")
            .byDefault(Policy.IfRestartNeeded.FALL_BACK)
            .shownIn(FormPart.SPECIAL_CASES)
            .weakenedBy(Weakening.leaving(Policy.IfRestartNeeded.HOLD));

    public static final PolicySetting<Integer> CLUSTER_SOAK = new PolicySetting<>(
                    "clusterSoak", new Minutes(), Policy::clusterSoakMinutes, DeclaredPolicy::clusterSoakMinutes)
            .labelled("Soak time between cluster nodes", "Beobachtungszeit zwischen Clusterknoten")
            .described(
                    "The pause between two nodes of a cluster, and after the first member of a group. If it is omitted, it shrinks where a machine would otherwise lose its month.")
            .byDefault(Policy.CLUSTER_SOAK_MINUTES)
            .shownIn(FormPart.MAIN)
            .weakenedBy(Weakening.lowering());

    public static final PolicySetting<List<Policy.Ring>> RINGS = new PolicySetting<>(
                    "rings", new Rings(), Policy::rings, DeclaredPolicy::rings)
            .labelled("Rings", "Ringe")
            .described(
                    "In the order in which they open. Rings with machines or roles take their members first. Cumulative shares divide the rest, so the last share is 100%. By default, pilots of each role and product go first.")
            .byDefault(Policy.DEFAULT_RINGS)
            .weakenedBy(Weakening::loosensRings);

    public static final PolicySetting<List<Policy.Order>> ORDER = new PolicySetting<>(
                    "order", new Orders(), Policy::order, DeclaredPolicy::order)
            .labelled("Order", "Reihenfolge")
            .described("The machines in then are updated after those in first are done and healthy.")
            .byDefault(List.of())
            .asOwnSection()
            .weakenedBy(Weakening.removingEntries());

    public static final PolicySetting<Policy.Coordination> COORDINATION = new PolicySetting<>(
                    "coordination",
                    new Choice<>(Policy.Coordination.values()),
                    Policy::coordination,
                    DeclaredPolicy::coordination)
            .labelled("Coordination of clusters", "Koordination der Cluster")
            .described("Only in a scenario. With none, the nodes of a cluster restart without regard to each other.")
            .byDefault(Policy.Coordination.CLUSTER)
            .limitedTo(Scope.REST_ONLY)
            .weakenedBy(Weakening.never());

    public static final PolicySetting<MissedBaseline> MISSED_BASELINE = new PolicySetting<>(
                    "missedBaseline",
                    new Choice<>(MissedBaseline.values()),
                    Policy::missedBaseline,
                    DeclaredPolicy::missedBaseline)
            .labelled("After a missed baseline", "Nach einer verpassten Baseline")
            .described(
                    "What a machine installs in a hotpatch month after it has missed a baseline. By default, clients catch up and servers install cumulative updates.")
            .weakenedBy(Weakening.never());

    public static final PolicySetting<Policy.KnownIssues> KNOWN_ISSUES = new PolicySetting<>(
                    "knownIssues",
                    new Choice<>(Policy.KnownIssues.values()),
                    Policy::knownIssues,
                    DeclaredPolicy::knownIssues)
            .labelled("Known issues", "Bekannte Probleme")
            .described(
                    "Whether a machine waits for the fix of a confirmed issue that names its role, installs the release with a warning, or skips every release with an issue that may affect it.")
            .byDefault(Policy.KnownIssues.BY_ROLE)
            .shownIn(FormPart.SPECIAL_CASES)
            .weakenedBy(edit -> (edit.before().holdsKnownIssues()
                            && !edit.after().holdsKnownIssues())
                    || (edit.before().avoidsKnownIssues() && edit.after().knownIssues() == Policy.KnownIssues.WARN));

    public static final PolicySetting<List<String>> ACCEPT_KNOWN_ISSUES = new PolicySetting<>(
                    "acceptKnownIssues", Texts.KBS, Policy::acceptKnownIssues, DeclaredPolicy::acceptKnownIssues)
            .labelled("Updates whose known issues are accepted", "Updates, deren bekannte Probleme akzeptiert sind")
            .described("The KBs that every machine installs despite their known issues.")
            .byDefault(List.of())
            .shownIn(FormPart.SPECIAL_CASES)
            .weakenedBy(Weakening.addingEntries());

    public static final PolicySetting<Policy.OtherUpdates> OTHER_UPDATES = new PolicySetting<>(
                    "otherUpdates",
                    new Choice<>(Policy.OtherUpdates.values()),
                    Policy::otherUpdates,
                    DeclaredPolicy::otherUpdates)
            .labelled(".NET updates", ".NET-Updates")
            .described(
                    "Whether the other security updates of Windows and .NET are only reported, are installed with the next update that restarts, or get a restart of their own.")
            .byDefault(Policy.OtherUpdates.WITH_RESTART)
            .shownIn(FormPart.MAIN)
            .weakenedBy(edit ->
                    edit.before().installsOtherUpdates() && !edit.after().installsOtherUpdates());

    public static final PolicySetting<List<String>> EXCLUDE_OTHER_UPDATES = new PolicySetting<>(
                    "excludeOtherUpdates", Texts.KBS, Policy::excludeOtherUpdates, DeclaredPolicy::excludeOtherUpdates)
            .labelled("Excluded updates", "Ausgeschlossene Updates")
            .described("The other updates that are never installed.")
            .byDefault(List.of())
            .weakenedBy(Weakening.removingEntries());

    public static final PolicySetting<Integer> DEADLINE = new PolicySetting<>(
                    "deadline", new Minutes(), Policy::deadlineMinutes, DeclaredPolicy::deadlineMinutes)
            .labelled("Deadline for security updates", "Frist für Sicherheitsupdates")
            .described("The time from a security update's release within which every machine should have it.")
            .shownIn(FormPart.MAIN)
            .weakenedBy(Weakening.raising());

    public static final PolicySetting<Integer> EXPLOITED_DEADLINE = new PolicySetting<>(
                    "exploitedDeadline",
                    new Minutes(),
                    Policy::exploitedDeadlineMinutes,
                    DeclaredPolicy::exploitedDeadlineMinutes)
            .labelled("Deadline for exploited vulnerabilities", "Frist bei ausgenutzten Schwachstellen")
            .described(
                    "A shorter deadline for an update that fixes a CVE in CISA's catalogue of exploited vulnerabilities.")
            .shownIn(FormPart.SPECIAL_CASES)
            .weakenedBy(Weakening.raising());

    public static final PolicySetting<Policy.HotpatchWindow> HOTPATCH_WINDOW = new PolicySetting<>(
                    "hotpatchWindow",
                    new Choice<>(Policy.HotpatchWindow.values()),
                    Policy::hotpatchWindow,
                    DeclaredPolicy::hotpatchWindow)
            .labelled("Hotpatches without a restart", "Hotpatches ohne Neustart")
            .described(
                    "Whether a hotpatch that needs no restart waits for the maintenance window. A schedule here stands for hotpatchSchedule.")
            .byDefault(Policy.HotpatchWindow.KEEP)
            .shownIn(FormPart.SPECIAL_CASES)
            .weakenedBy(Weakening.choosing(Policy.HotpatchWindow.IGNORE));

    public static final PolicySetting<String> HOTPATCH_SCHEDULE = new PolicySetting<>(
                    "hotpatchSchedule", new Schedule(), Policy::hotpatchSchedule, DeclaredPolicy::hotpatchSchedule)
            .labelled("Extra window for hotpatches", "Zusätzliches Wartungsfenster für Hotpatches")
            .described(
                    "A schedule or its name. Hotpatches that need no restart may use it beside a machine's own window.")
            .shownIn(FormPart.SPECIAL_CASES)
            .weakenedBy(edit -> edit.to() != null && !edit.before().hotpatchesAtAnyTime());

    public static final PolicySetting<FailureGate> FAILURE_GATE = new PolicySetting<>(
                    "failureGate", new Gate(), Policy::failureGate, DeclaredPolicy::failureGate)
            .labelled("Failure limit", "Fehlergrenze")
            .described(
                    "How many machines of a ring may fail or be unhealthy before a rollout stops. The automatic rules apply in any case, and auto adds no limit to them.")
            .byDefault(FailureGate.AUTO)
            .weakenedBy(Weakening::loosensGate);

    public static final PolicySetting<Policy.OnFailure> ON_FAILURE = new PolicySetting<>(
                    "onFailure", new Choice<>(Policy.OnFailure.values()), Policy::onFailure, DeclaredPolicy::onFailure)
            .labelled("Beyond the failure limit", "Beim Überschreiten der Fehlergrenze")
            .described("Whether a hotpatch that the failure gate stops is also blocked and removed.")
            .byDefault(Policy.OnFailure.STOP)
            .shownIn(FormPart.FAILURES)
            .weakenedBy(Weakening.leaving(Policy.OnFailure.UNDO));

    public static final PolicySetting<Policy.HealthFindings> HEALTH_FINDINGS = new PolicySetting<>(
                    "healthFindings",
                    new Choice<>(Policy.HealthFindings.values()),
                    Policy::healthFindings,
                    DeclaredPolicy::healthFindings)
            .labelled("Health findings", "Zustandsbefunde")
            .described("Whether a finding in the machines' signals only warns, or also holds or stops its rollout.")
            .byDefault(Policy.HealthFindings.HOLD)
            .shownIn(FormPart.FAILURES)
            .weakenedBy(Weakening.leaving(Policy.HealthFindings.HOLD));

    public static final PolicySetting<List<HealthCheck>> HEALTH_CHECKS = new PolicySetting<>(
                    "healthChecks", new Checks(), Policy::healthChecks, DeclaredPolicy::healthChecks)
            .labelled("Health checks", "Integritätsprüfungen")
            .described("TCP and HTTP checks that each agent runs against its own machine.")
            .weakenedBy(Weakening.removingEntries());

    public static final PolicySetting<List<UpdateStep>> STEPS = new PolicySetting<>(
                    "steps", new SettingType.Steps(), Policy::steps, DeclaredPolicy::steps)
            .labelled("Steps around each update", "Schritte vor und nach jedem Update")
            .described("Work that an outside script does before a machine's command, and undoes afterwards.")
            .weakenedBy(Weakening::loosensSteps);

    public static final PolicySetting<List<String>> EVERYDAY_EVENTS = new PolicySetting<>(
                    "everydayEvents", Texts.EVENTS, Policy::everydayEvents, DeclaredPolicy::everydayEvents)
            .labelled("Everyday events", "Alltägliche Ereignisse")
            .described("The events (SOURCE or SOURCE/ID) and crashing programs that are never a health finding.")
            .byDefault(List.of())
            .shownIn(FormPart.FAILURES)
            .weakenedBy(Weakening.addingEntries());

    public static final PolicySetting<TableChoices> TABLES = new PolicySetting<>(
                    "tables", new Tables(), Policy::tables, DeclaredPolicy::tables)
            .labelled("Reading of tables", "Lesen von Tabellen")
            .described("How the tables beside this file are read. A live fleet remembers it.")
            .limitedTo(Scope.LIVE_ONLY)
            .asOwnSection()
            .weakenedBy(Weakening.never());

    public static final PolicySetting<String> ZONE = new PolicySetting<>(
                    "zone", new Zone(), Policy::zone, DeclaredPolicy::zone)
            .labelled("Time zone", "Zeitzone")
            .described("The time zone of freezes, and of every window that states none.")
            .asOwnSection()
            .weakenedBy(Weakening.never());

    public static final PolicySetting<Map<String, String>> SCHEDULES = new PolicySetting<>(
                    "schedules", new Schedules(), Policy::schedules, DeclaredPolicy::schedules)
            .labelled("Named schedules", "Benannte Zeitpläne")
            .described("Windows by name. A server, cluster or ring uses one by giving the name as its window.")
            .byDefault(Map.of())
            .asOwnSection()
            .weakenedBy(Weakening.never());

    /// The loss of a window is found by comparing the machines, because each may have its own.
    public static final PolicySetting<Map<String, String>> RING_WINDOWS = new PolicySetting<>(
                    "ringWindows", new WindowsByRing("window"), Policy::ringWindows, DeclaredPolicy::ringWindows)
            .labelled("Windows of the rings", "Wartungsfenster der Ringe")
            .described("The window of the ring's machines that have none of their own.")
            .byDefault(Map.of())
            .weakenedBy(Weakening.never());

    public static final PolicySetting<Map<String, String>> EXTRA_WINDOWS = new PolicySetting<>(
                    "extraWindows",
                    new WindowsByRing("extraWindow"),
                    Policy::extraWindows,
                    DeclaredPolicy::extraWindows)
            .labelled("Extra windows of the rings", "Zusätzliche Wartungsfenster der Ringe")
            .described("A window that the machines which this ring names have beside their own.")
            .byDefault(Map.of())
            .weakenedBy(Weakening::addsWindows);

    public static final PolicySetting<List<Freeze>> FREEZES = new PolicySetting<>(
                    "freezes", new Freezes(), Policy::freezes, DeclaredPolicy::freezes)
            .labelled("Freezes", "Sperrzeiten")
            .described(
                    "Days on which nothing is installed or restarted, in the fleet's zone. The last day is included.")
            .byDefault(List.of())
            .weakenedBy(Weakening::shortensFreezes);

    public static final PolicySetting<Policy.Installer> INSTALLER = new PolicySetting<>(
                    "installer", new Choice<>(Policy.Installer.values()), Policy::installer, DeclaredPolicy::installer)
            .labelled("Installer", "Installation durch")
            .described(
                    "Who installs the updates of the live fleet. With external, such as Update Manager or Cluster-Aware Updating, Hotfleet grants slots but issues no commands.")
            .byDefault(Policy.Installer.HOTFLEET)
            .limitedTo(Scope.LIVE_ONLY)
            .weakenedBy(Weakening.leaving(Policy.Installer.EXTERNAL));

    public static final PolicySetting<Boolean> APPROVAL_REQUIRED = new PolicySetting<>(
                    "approvalRequired", new Flag(), Policy::approvalRequired, DeclaredPolicy::approvalRequired)
            .labelled("Approval required", "Genehmigung erforderlich")
            .described("Whether each rollout of the live fleet waits until an operator approves it.")
            .byDefault(false)
            .limitedTo(Scope.LIVE_ONLY)
            .shownIn(FormPart.MAIN)
            .weakenedBy(Weakening.leaving(true));

    public static final PolicySetting<Integer> SLOTS_MAX = new PolicySetting<>(
                    "slotsMax", new Count(Policy.SLOTS_MAX), Policy::slotsMax, DeclaredPolicy::slotsMax)
            .labelled("Simultaneous slots", "Gleichzeitige Slots")
            .described("How many machines may be updated, or hold a slot, at the same time.")
            .byDefault(Policy.SLOTS_MAX)
            .limitedTo(Scope.LIVE_ONLY)
            .weakenedBy(Weakening.raising());

    public static final PolicySetting<Policy.PilotRoles> PILOT_ROLES = new PolicySetting<>(
                    "pilotRoles",
                    new Choice<>(Policy.PilotRoles.values()),
                    Policy::pilotRoles,
                    DeclaredPolicy::pilotRoles)
            .labelled("Roles that get pilots", "Rollen, die Piloten erhalten")
            .described("Whether perRole also gives pilots to the roles that only agents report.")
            .byDefault(Policy.PilotRoles.ALL)
            .limitedTo(Scope.LIVE_ONLY)
            .shownIn(FormPart.SPECIAL_CASES)
            .weakenedBy(Weakening.choosing(Policy.PilotRoles.DECLARED));

    /// The loss of a place is found by comparing the machines, because one that leaves the fleet loses nothing.
    public static final PolicySetting<List<Placement>> PLACEMENTS = new PolicySetting<>(
                    "placements", new SettingType.Placements(), Policy::placements, DeclaredPolicy::placements)
            .labelled("Hosts, racks and sites", "Hosts, Racks und Standorte")
            .described("What each machine and witness goes down with.")
            .byDefault(List.of())
            .weakenedBy(Weakening.never());

    /// The loss of a need is found by comparing the machines too.
    public static final PolicySetting<List<ApplicationEntry>> APPLICATIONS = new PolicySetting<>(
                    "applications", new SettingType.Applications(), Policy::applications, DeclaredPolicy::applications)
            .labelled("Applications", "Anwendungen")
            .described("The application of each machine, and the machines, clusters and groups that it needs.")
            .byDefault(List.of())
            .weakenedBy(Weakening.never());

    public static final PolicySetting<List<String>> ALLOW_OUTAGES = new PolicySetting<>(
                    "allowOutages", Texts.SERVICES, Policy::allowOutages, DeclaredPolicy::allowOutages)
            .labelled(
                    "Services that may stop for a host's restart",
                    "Dienste, die für den Neustart eines Hosts ausfallen dürfen")
            .described(
                    "The clusters and groups that may stop for a host's restart that cannot avoid it. Controllers that are known by their role are called domain-controllers.")
            .byDefault(List.of())
            .shownIn(FormPart.SPECIAL_CASES)
            .weakenedBy(Weakening.addingEntries());

    public static final PolicySetting<Policy.WhenLate> WHEN_LATE = new PolicySetting<>(
                    "whenLate", new Choice<>(Policy.WhenLate.values()), Policy::whenLate, DeclaredPolicy::whenLate)
            .labelled("If a production ring is late", "Wenn sich ein Produktionsring verspätet")
            .described(
                    "Whether the next ring waits for the late machines of a production ring, or continues in its last window of the month once more than half of that ring has soaked the update.")
            .byDefault(Policy.WhenLate.CONTINUE)
            .shownIn(FormPart.SPECIAL_CASES)
            .weakenedBy(Weakening.choosing(Policy.WhenLate.CONTINUE));

    public static final List<PolicySetting<?>> ALL = List.copyOf(DEFINED);

    public enum Scope {
        GENERAL,
        /// Rehearsals ignore it unless it is `slotsMax`.
        LIVE_ONLY,
        /// Of all fleet files, only a scenario's may state it.
        REST_ONLY
    }

    /// The part of the console's policy form that has a field for the setting.
    public enum FormPart {
        NONE,
        MAIN,
        FAILURES,
        SPECIAL_CASES
    }

    /// Supplies each setting with a value of that setting's type, or with null to leave it unset.
    @FunctionalInterface
    public interface Values {
        @Nullable
        Object of(PolicySetting<?> setting);
    }

    private final String key;
    private final SettingType<T> type;
    private final Function<Policy, @Nullable T> ofPolicy;
    private final Function<DeclaredPolicy, @Nullable T> ofDeclared;

    // Only the declarations above assign these.
    private Message label;
    private String description = "";
    private @Nullable T fallback;
    private Scope scope = Scope.GENERAL;
    private FormPart formPart = FormPart.NONE;
    private boolean ownSection;
    private Weakening<T> weakening = Weakening.never();

    private PolicySetting(
            String key,
            SettingType<T> type,
            Function<Policy, @Nullable T> ofPolicy,
            Function<DeclaredPolicy, @Nullable T> ofDeclared) {
        this.key = key;
        this.type = type;
        this.ofPolicy = ofPolicy;
        this.ofDeclared = ofDeclared;
        this.label = Message.verbatim(key);
    }

    /// A choice as files and JSON spell it, such as `hotpatch-only`.
    public static String word(Enum<?> choice) {
        return choice.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// Checks every setting, and the rules between them.
    ///
    /// @param faults takes a JSON pointer within the policy, and what is wrong there
    public static void checkAll(Policy policy, BiConsumer<String, String> faults) {
        ALL.forEach(setting -> setting.check(policy, faults));
        ScheduleRules.fault(policy).ifPresent(fault -> faults.accept("/" + fault.getKey(), fault.getValue()));
        if (policy.steps() != null && policy.installer() == Policy.Installer.EXTERNAL) {
            faults.accept("/" + STEPS.field(), SettingType.Steps.NEED_COMMANDS);
        }
    }

    /// Its name in a fleet file and in a form.
    public String key() {
        return key;
    }

    /// Its name in JSON.
    public String field() {
        return type instanceof Minutes ? key + "Minutes" : key;
    }

    public SettingType<T> type() {
        return type;
    }

    public Message label() {
        return label;
    }

    /// What an editor shows for it in a fleet file.
    public String description() {
        return description;
    }

    /// The default; null if no single value is the default.
    public @Nullable T fallback() {
        return fallback;
    }

    public Scope scope() {
        return scope;
    }

    public FormPart formPart() {
        return formPart;
    }

    /// Whether a file changes it only by stating it. A deleted line must not end approvals, hand the installation back
    /// to Hotfleet, move every window to UTC, or make the fleet forget how its tables are read.
    public boolean outlivesItsLine() {
        return this == INSTALLER || this == APPROVAL_REQUIRED || this == ZONE || this == TABLES || this == COORDINATION;
    }

    /// Whether a fleet file states it beside the section `policy` instead of in it.
    public boolean isOwnSection() {
        return ownSection;
    }

    /// Whether a fleet file states it under its [#key], and not on each ring or server.
    public boolean hasKeyInFiles() {
        return !(type instanceof WindowsByRing || belongsToMachines());
    }

    /// Whether its values are compared, merged and reset machine by machine.
    public boolean belongsToMachines() {
        return type instanceof SettingType.Placements || type instanceof SettingType.Applications;
    }

    /// Null if the policy leaves it at its default.
    public @Nullable T setIn(Policy policy) {
        return ofPolicy.apply(policy);
    }

    /// Null if it is omitted.
    public @Nullable T statedIn(DeclaredPolicy stated) {
        return ofDeclared.apply(stated);
    }

    public @Nullable T inEffect(Policy policy) {
        T value = setIn(policy);
        return value == null ? fallback : value;
    }

    /// Whether the change from one policy to the other removes a protection of this setting.
    public boolean isWeakened(Policy before, Policy after) {
        T from = inEffect(before);
        T to = inEffect(after);
        return !Objects.equals(from, to) && weakening.appliesTo(new Weakening.Edit<>(from, to, before, after));
    }

    /// The stated value, or the live one if that is the same in another spelling.
    @Nullable
    T statedOver(Policy live, DeclaredPolicy stated) {
        T value = statedIn(stated);
        T present = setIn(live);
        return value == null || present == null ? value : type.respelled(value, present);
    }

    @SuppressWarnings("unchecked") // by the contract of Values
    @Nullable
    T from(Values values) {
        return (T) values.of(this);
    }

    @Override
    public String toString() {
        return key;
    }

    private void check(Policy policy, BiConsumer<String, String> faults) {
        T value = setIn(policy);
        if (value != null) {
            type.check(value, (within, detail) -> faults.accept("/" + field() + within, detail));
        }
    }

    private PolicySetting<T> labelled(String english, String german) {
        label = CommonText.BILINGUAL.of(english, german);
        return this;
    }

    private PolicySetting<T> described(String sentences) {
        description = sentences;
        return this;
    }

    private PolicySetting<T> byDefault(T value) {
        fallback = value;
        return this;
    }

    private PolicySetting<T> limitedTo(Scope where) {
        scope = where;
        return this;
    }

    private PolicySetting<T> shownIn(FormPart part) {
        formPart = part;
        return this;
    }

    private PolicySetting<T> asOwnSection() {
        ownSection = true;
        return this;
    }

    /// Ends a declaration, so that no setting exists without such a rule.
    private PolicySetting<T> weakenedBy(Weakening<T> rule) {
        weakening = rule;
        DEFINED.add(this);
        return this;
    }
}
