package io.hotfleet.rehearsal.scenario;

import io.hotfleet.assessment.SimulatedStart;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.OtherUpdate;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.UpdateFault;
import io.hotfleet.domain.simulation.Downtime;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.health.Observation;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.inventory.Scenario;
import io.hotfleet.node.signal.SimulatedSignals;
import io.hotfleet.node.view.NodeView;
import io.hotfleet.node.workflow.Fault;
import io.hotfleet.planner.action.AgentModes;
import io.hotfleet.planner.ahead.MissingUpdate;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.OtherOffer;
import io.hotfleet.planner.memory.InMemoryLiveFleet;
import io.hotfleet.planner.memory.VirtualTime;
import io.hotfleet.planner.memory.VirtualTime.Turn;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutState;
import io.hotfleet.planner.round.NextChange;
import io.hotfleet.planner.simulation.AgentAnswer;
import io.hotfleet.planner.simulation.AgentJob;
import io.hotfleet.planner.simulation.Conditions;
import io.hotfleet.planner.simulation.SimulatedMachine;
import io.hotfleet.planner.simulation.SimulatedSite;
import io.hotfleet.rehearsal.scenario.ScenarioScript.Occurrence;
import io.hotfleet.rehearsal.simulation.HealthWatch;
import io.hotfleet.rehearsal.simulation.Licences;
import io.hotfleet.rehearsal.simulation.Period;
import io.hotfleet.rehearsal.simulation.PlannerInput;
import io.hotfleet.rehearsal.simulation.SimulationInput;
import io.hotfleet.rehearsal.simulation.UpdateHarm;
import io.hotfleet.report.scenario.ScenarioVerdict;
import io.hotfleet.report.scenario.ScenarioVerdict.Finding;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/// Runs a scenario without services or a database, with the same verdict. It can be run once.
public final class InMemoryScenario implements Conditions, VirtualTime.Observer {

    private final CheckedScenario checked;
    private final Catalogue catalogue;
    private final SimulationInput input;
    private final InMemoryLiveFleet fleet;
    private final VirtualTime time;
    private final SimulatedSite site;
    private final Licences licences;
    private final UpdateHarm harm;
    private final HealthWatch watch;
    private final List<ScenarioMachine> machines = new ArrayList<>();
    private final Map<String, Long> firstRestarts = new HashMap<>();
    private final Map<String, Long> firstInstallations = new HashMap<>();
    private final Set<Integer> scheduled = new HashSet<>();
    private final List<Occurrence> begun = new ArrayList<>();
    private boolean hasSymptoms;
    private boolean findingsCanLapse = true;
    private long stoppedAt = Minutes.NEVER;

    public InMemoryScenario(CheckedScenario checked, Catalogue catalogue) {
        Fleet files = checked.start().fleet();
        Scenario scenario = Scenario.of(files);
        List<UpdateFault> faults = checked.terms().faulty().stream()
                .map(faulty -> UpdateFault.parse("faulty", faulty.text()))
                .toList();
        boolean showsInSignals = faults.stream().anyMatch(fault -> !fault.kind().stopsWindows());
        this.checked = checked;
        this.catalogue = catalogue;
        this.input = SimulationInput.of(
                files,
                checked.start().assessment(),
                new Period(scenario.from(), scenario.to()),
                scenario.seed(),
                List.of());
        this.fleet = PlannerInput.applied(input, catalogue, scenario.start());
        this.time = new VirtualTime(fleet);
        this.site = new SimulatedSite(
                time, PlannerInput.durations(files, scenario.seed()), SimulatedSite.Reporting.EVERYTHING, this);
        this.licences = new Licences(files.machines(), input.period(), false);
        this.harm = new UpdateHarm(input, time, faults, struck -> watchSignals(showsInSignals));
        this.watch = new HealthWatch(fleet, this::signals);
    }

    /// @throws FleetInvalid if the files cannot be run, or have a fault that needs the services
    public static ScenarioVerdict verdict(Fleet files, Catalogue catalogue) {
        InMemoryScenario scenario = new InMemoryScenario(CheckedScenario.of(files, catalogue), catalogue);
        return scenario.verdict(scenario.run());
    }

    public EndedScenario run() {
        return run(Duration.between(checked.terms().start(), checked.terms().end()));
    }

    /// For a stress test, whose faults last. Findings then cannot lapse, so a rollout that they hold is not judged
    /// again.
    ///
    /// @param afterStop for how long it continues while every open rollout is stopped
    public EndedScenario runTrial(Duration afterStop) {
        findingsCanLapse = false;
        return run(afterStop);
    }

    private EndedScenario run(Duration afterStop) {
        requireFaultsInMemory();
        if (checked.terms().end().isAfter(Scenario.of(input.fleet()).end())) {
            fleet.redefine(
                    fleet.model().plan().definition().through(checked.terms().lastMonth()), catalogue);
        }
        if (fleet.context().policy().needsApproval()) {
            // Nobody is there to approve a scenario's rollouts.
            fleet.setPolicy(fleet.context().policy().with(PolicySetting.APPROVAL_REQUIRED, false));
        }
        IntStream.range(0, input.names().length).forEach(this::addMachine);
        for (String name : checked.script().reconnectScripts()) {
            new AgentModes(fleet.context())
                    .recordReconnectScript(site.machine(name).number(), true);
        }
        site.connect(checked.script().peers(), checked.script().hosts());
        scheduleEvents();
        time.observe(this);
        long last = Minutes.of(checked.script().until());
        time.changeAt(last, () -> {});
        time.runUntil(last + 1, site::receive, () -> time.minute() - stoppedAt > afterStop.toMinutes());
        Map<String, MachineLog> logs = new HashMap<>();
        for (String name : input.names()) {
            logs.put(
                    name,
                    machine(name)
                            .log(
                                    harm.periods(site.machine(name)),
                                    harm.updates(site.machine(name)),
                                    checked.terms().end()));
        }
        return new EndedScenario(checked.terms(), checked.script(), begun, logs, (name, fault) -> machine(name)
                .has(fault));
    }

    public ScenarioVerdict verdict(EndedScenario ended) {
        List<Finding> rollouts = fleet.rollouts().stream()
                .filter(rollout -> rollout.state().message() != null)
                .map(rollout -> EndedScenario.rolloutNote(
                        rollout.key().id().value(),
                        rollout.state().name().name(),
                        Minutes.instant(rollout.changed()),
                        rollout.state().message()))
                .toList();
        return checked.terms()
                .verdict(
                        input.fleet().name(),
                        0,
                        checked.terms().end(),
                        ended.judgement(checked.eventPlaces(), checked.warnings(), rollouts, missingUpdates()),
                        ScenarioStory.of(ended),
                        List.of());
    }

    /// After the run.
    public List<MissingUpdate> missingUpdates() {
        return MissingUpdate.of(fleet.context());
    }

    @Override
    public Optional<AgentAnswer> obstacle(SimulatedMachine machine, Command command) {
        return machine(machine.name()).obstacle(command);
    }

    @Override
    public Optional<AgentAnswer> lastObstacle(SimulatedMachine machine, AgentJob job) {
        return machine(machine.name()).lastObstacle(job);
    }

    @Override
    public void began(SimulatedMachine machine, AgentJob job) {
        machine(machine.name()).began(job);
        if (job.release().isPresent()) {
            trigger(firstInstallations, machine, job.cycle().drainedSeconds(job.start()));
        }
    }

    @Override
    public void abandoned(SimulatedMachine machine, AgentJob job, AgentAnswer why) {
        machine(machine.name()).abandoned(why);
    }

    @Override
    public void changed(SimulatedMachine machine, AgentJob job) {
        ScenarioMachine own = machine(machine.name());
        own.endRequest();
        job.release().ifPresent(own.releases()::install);
        if (job.removes()) {
            own.releases().removeHotpatch();
        }
        harm.changed(machine, job);
    }

    @Override
    public void wentDown(SimulatedMachine machine, Downtime.Reason reason) {
        if (reason.isRestart()) {
            trigger(firstRestarts, machine, Minutes.seconds(time.minute()));
        }
    }

    @Override
    public void reconnected(SimulatedMachine machine) {
        machine(machine.name()).reconnected();
    }

    @Override
    public void booting(SimulatedMachine machine) {
        machine(machine.name()).booting();
    }

    @Override
    public void cameUp(SimulatedMachine machine) {
        machine(machine.name()).cameUp();
        harm.cameUp(machine);
    }

    /// Healthy simulated machines give no findings, so nothing is judged before the first symptom.
    @Override
    public void beforeRounds() {
        if (hasSymptoms) {
            fleet.rollouts().stream()
                    .filter(rollout -> !rollout.state().undoes())
                    .filter(rollout ->
                            findingsCanLapse || rollout.findings().open().isEmpty())
                    .forEach(rollout -> watch.judge(rollout, fleet.real()));
        }
    }

    @Override
    public void afterRounds() {
        List<RolloutState> open = fleet.rollouts().stream()
                .map(Rollout::state)
                .filter(state -> !state.ended())
                .toList();
        boolean isStopped = !open.isEmpty() && open.stream().allMatch(RolloutState.Stopped.class::isInstance);
        stoppedAt = isStopped ? Math.min(stoppedAt, time.minute()) : Minutes.NEVER;
    }

    private void watchSignals(boolean showsInSignals) {
        if (showsInSignals && !hasSymptoms && fleet.context().policy().holdsOnFindings()) {
            hasSymptoms = true;
            LongStream.iterate(
                            NextChange.dailyVerdict(time.minute()),
                            minute -> minute < Minutes.of(checked.terms().end()),
                            NextChange::dailyVerdict)
                    .forEach(minute -> time.changeAt(minute, () -> {}));
        }
    }

    private void requireFaultsInMemory() {
        for (int number = 0; number < checked.eventPlaces().size(); number++) {
            Fault fault = checked.script().events().get(number).fault();
            if (fault != null && !ScenarioMachine.FAULTS.contains(fault)) {
                throw new FleetInvalid(
                        "%s: the fault %s needs the services, because reports, clocks, packages and hooks are not simulated in memory; run the scenario without --in-memory"
                                .formatted(checked.eventPlaces().get(number), NodeView.word(fault)));
            }
        }
    }

    private void addMachine(int index) {
        int number = SimulationInput.number(index);
        Facts facts = input.machine(index).facts();
        Scenario scenario = Scenario.of(input.fleet());
        String kb = SimulatedStart.firstUpdate(facts, checked.start().at(), catalogue)
                .orElseThrow(() -> scenario.invalid(
                        "begins before the catalogue has an update that %s could run; choose a later month"
                                .formatted(input.names()[index])));
        InstalledReleases releases = new InstalledReleases(catalogue, facts.product(), kb, scenario.model());
        machines.add(new ScenarioMachine(site.machine(number), facts, time, releases, changes -> {
            licences.change(index, time.minute(), changes);
            time.current().entitle(number, licences.entitlement(index).endless());
        }));
        if (fleet.context().policy().installsOtherUpdates()) {
            offerDotNet(site.machine(number), facts.product(), releases.first());
        }
    }

    /// A machine begins with the updates of .NET that are no newer than its Windows update.
    private void offerDotNet(SimulatedMachine machine, String product, Release first) {
        fleet.offer(machine.number(), List.of());
        for (OtherUpdate update : catalogue.dotNetUpdates(product)) {
            if (update.appears().isAfter(first.appears())) {
                time.changeAt(Minutes.of(update.appears()), () -> machine.link()
                        .whenReachable(() -> time.offer(machine.number(), List.of(new OtherOffer(update.kb(), true)))));
            }
        }
    }

    private void trigger(Map<String, Long> firsts, SimulatedMachine machine, long seconds) {
        if (firsts.putIfAbsent(machine.name(), seconds) == null
                && checked.script().awaits(machine.name())) {
            scheduleEvents();
        }
    }

    private void scheduleEvents() {
        for (Occurrence one : checked.script()
                .occurrences(checked.terms().start().getEpochSecond(), firstRestarts, firstInstallations)) {
            if (!scheduled.add(one.number())) {
                continue;
            }
            long from = Minutes.notBefore(one.fromSeconds());
            long to = Minutes.notBefore(one.toSeconds());
            if (one.event().kind() == ScenarioScript.Kind.WITNESS_OFFLINE) {
                site.planWitnessOutage(one.event().machines(), from, to);
            }
            time.changeAt(from, () -> {
                begun.add(one);
                watchSignals(one.event().fault() == Fault.PROCESS_EXITS);
                carryOut(one.event(), ScenarioMachine::begin);
            });
            time.at(to, Turn.EVENT_END, () -> carryOut(one.event(), ScenarioMachine::end));
        }
    }

    private void carryOut(ScenarioScript.Event event, BiConsumer<ScenarioMachine, ScenarioScript.Event> step) {
        if (event.kind() == ScenarioScript.Kind.WITNESS_OFFLINE) {
            site.reportWitness(event.machines());
        } else {
            event.machines().forEach(name -> step.accept(machine(name), event));
        }
    }

    private Observation signals(int number, int hour) {
        SimulatedMachine machine = site.machine(number);
        int exits = machine(machine.name()).exitsIn(hour);
        return SimulatedSignals.observe(
                input.seed(),
                machine.name(),
                hour,
                harm.active(machine, hour),
                new HashMap<>(exits == 0 ? Map.of() : Map.of("svchost.exe", exits)));
    }

    private ScenarioMachine machine(String name) {
        return machines.get(input.index(name));
    }
}
