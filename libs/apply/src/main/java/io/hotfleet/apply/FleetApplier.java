package io.hotfleet.apply;

import io.hotfleet.access.Caller;
import io.hotfleet.apply.Registry.Registered;
import io.hotfleet.assessment.Assessment;
import io.hotfleet.assessment.InstallerWarnings;
import io.hotfleet.domain.apply.ApplyResult;
import io.hotfleet.domain.apply.Change;
import io.hotfleet.domain.apply.DeclarationResult;
import io.hotfleet.domain.apply.GroupProposal;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.fleet.GroupAnswers;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.TableChoices;
import io.hotfleet.domain.fleet.TableEdit;
import io.hotfleet.domain.fleet.TableFindings;
import io.hotfleet.domain.message.SetupText;
import io.hotfleet.domain.time.PatchTuesday;
import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.LeftOut;
import io.hotfleet.inventory.Machine;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.merge.OmittedFacts;
import io.hotfleet.inventory.reader.FleetReader;
import io.hotfleet.report.rehearsal.Caveats;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.hotfleet.windows.HostName;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One request to make a live fleet match its files. Whatever can be refused is refused before the first write,
/// and nothing is remembered, so after a failure the same request does what is left.
public record FleetApplier(FleetId id, Fleet files, Catalogue catalogue, ApplyRequest request, Instant now) {
    private static final int MACHINES_MAX = 100_000;

    /// Prepares the simulated nodes.
    @FunctionalInterface
    public interface Nodes {
        Nodes NONE = (_, _, _) -> Optional.empty();

        /// Returns the write that follows patch-service's; empty if there is nothing to write.
        Optional<Runnable> plan(DeclaredFleet declared, long seed, boolean newFleet);
    }

    /// Reads the files, and checks that the caller may change their fleet.
    public static FleetApplier of(
            ApplyRequest request, Caller caller, VendorData data, Instant now, Registry registry) {
        Function<String, Policy> live =
                name -> Optional.of(new FleetId(Objects.requireNonNullElse(request.fleet(), name)))
                        .filter(fleet -> caller.sees(fleet.value()))
                        .flatMap(registry::find)
                        .map(found -> found.definition().policy())
                        .orElse(Policy.DEFAULT);
        OmittedFacts omitted = request.simulation() == null ? OmittedFacts.UNKNOWN : OmittedFacts.PASS;
        // Strict, because with `prune` a row that was skipped would remove its machine.
        Fleet files = FleetFiles.reading(
                () -> FleetReader.forLiveFleet(request.files(), data, live, request.prune(), omitted));
        if (files.scenario() != null) {
            throw new ProblemException(
                    ProblemType.FLEET_INVALID,
                    files.scenario().refusal().reason().toString());
        }
        List<String> choices = Source.choices(request.files());
        if (!choices.contains(TableChoices.OPTIONAL)) {
            GroupProposal.requireAccepted(
                    GroupAnswers.among(TableEdit.parse(choices)),
                    files.groups(),
                    files.provenance().proposedGroups());
        }
        FleetApplier applier = of(files, request, caller, data, now);
        List<String> kept = applier.keptDespitePowerState(registry);
        List<Source> sources = kept.isEmpty()
                ? request.files()
                : request.files().stream().map(file -> file.with(kept)).toList();
        Function<OmittedFacts, Fleet> readAgain =
                how -> FleetFiles.reading(() -> FleetReader.forLiveFleet(sources, data, live, request.prune(), how));
        Fleet read = kept.isEmpty() ? files : readAgain.apply(omitted);
        if (omitted == OmittedFacts.PASS
                && !read.provenance().stated().fleetFile()
                && registry.find(applier.id()).isPresent()) {
            read = withOnlyStatedFacts(read, readAgain.apply(OmittedFacts.UNKNOWN), registry.machines(applier.id()));
        }
        return of(read, request, caller, data, now);
    }

    /// What a table omits is assumed only for a new simulated machine. A registered one keeps what it has.
    private static Fleet withOnlyStatedFacts(Fleet assumed, Fleet stated, Collection<String> registered) {
        Set<String> names = Set.copyOf(registered);
        Map<String, Machine> asStated = stated.machines().stream()
                .filter(machine -> names.contains(machine.name()))
                .collect(Collectors.toMap(Machine::name, machine -> machine));
        return assumed.with(
                assumed.machines().stream()
                        .map(machine -> asStated.getOrDefault(machine.name(), machine))
                        .toList(),
                List.of());
    }

    /// The choices with which a machine of the fleet is not pruned for being switched off. They do not affect rows
    /// that another cell leaves out.
    private List<String> keptDespitePowerState(Registry registry) {
        List<String> byCells = files.leftOut().stream()
                .filter(LeftOut::isByCell)
                .map(LeftOut::machine)
                .toList();
        if (!request.prune() || byCells.isEmpty() || registry.find(id).isEmpty()) {
            return List.of();
        }
        Map<String, List<String>> registered =
                registry.machines(id).stream().collect(Collectors.groupingBy(HostName::stem));
        return byCells.stream()
                .filter(name -> registered.getOrDefault(HostName.stem(name), List.of()).stream()
                        .anyMatch(other -> HostName.mayBeOne(name, other)))
                .map(name -> TableChoices.KEEP + TableChoices.MACHINE + name)
                .toList();
    }

    /// The same for files that have been read, which may be a scenario's.
    public static FleetApplier of(Fleet files, ApplyRequest request, Caller caller, VendorData data, Instant now) {
        FleetId id = new FleetId(Objects.requireNonNullElse(request.fleet(), files.name()));
        if (request.simulation() == null ? !caller.sees(id.value()) : !caller.seesAll()) {
            throw new ProblemException(
                    ProblemType.FORBIDDEN,
                    request.simulation() == null
                            ? "The token does not cover fleet '%s'.".formatted(id)
                            : "Simulated nodes require a token for all fleets.");
        }
        if (files.machines().size() > MACHINES_MAX) {
            throw new ProblemException(
                    ProblemType.TOO_LARGE,
                    "The files describe %,d machines, and one fleet can be applied with at most %,d. Split them into several fleets."
                            .formatted(files.machines().size(), MACHINES_MAX));
        }
        return new FleetApplier(id, files, data.catalogue(), request, now);
    }

    /// What the files say of each machine, by its name.
    public Map<String, Facts> facts() {
        return files.machines().stream().collect(Collectors.toMap(Machine::name, Machine::facts));
    }

    public ApplyResult apply(Registry registry, Nodes nodes) {
        Registered live = registry.find(id).orElse(null);
        ApplyRequest.Simulation simulation = request.simulation();
        long seed = Objects.requireNonNullElse(
                request.seed(), live == null ? 1L : live.definition().seed());
        if (live != null) {
            requireUnchanged(live, seed, simulation);
        }
        DeclaredFleet declared = simulation == null
                ? DeclaredFleet.real(files, catalogue, now)
                : simulated(files, catalogue, live, simulation);
        Declaration declaration = declared.declaration(
                        seed, simulation == null ? List.of() : simulation.releases(), live == null)
                .with(request.consent());
        if (simulation != null && simulation.practice()) {
            declaration = declaration.forPractice();
        }
        Optional<Runnable> attach = nodes.plan(declared, seed, live == null);
        List<String> registered = live != null && declared.addsFromTables() ? registry.machines(id) : List.of();
        DeclarationResult result;
        if (request.dryRun()) {
            result = registry.preview(id, declaration, request.prune());
        } else {
            requireWindows(registry, declared, declaration);
            if (simulation == null && live == null) {
                requireAnswers();
            }
            if (simulation == null) {
                requireZone(live == null ? List::of : () -> registry.machines(id));
            }
            result = registry.apply(id, declaration, request.prune());
            attach.ifPresent(Runnable::run);
        }
        List<Diagnostic> diagnostics = Assessment.sorted(Stream.of(
                        declared.assessment().diagnostics(),
                        result.ringWarnings(),
                        leftOutButRegistered(live, result.changes()),
                        InstallerWarnings.notImported(
                                declared.fleet(),
                                simulation == null ? catalogue : catalogue.overlaid(simulation.releases()),
                                result.at()),
                        declared.installerWarnings(result.policy()))
                .flatMap(List::stream)
                .toList());
        List<String> unanswered = result.created() ? List.of() : declared.unanswered(registered, result.changes());
        List<String> faulty = simulation == null ? List.of() : simulation.faulty();
        return new ApplyResult(
                id.value(),
                request.dryRun(),
                result.created(),
                (result.changed()
                                && result.changes().stream()
                                        .anyMatch(change -> change.action().writes()))
                        || attach.isPresent(),
                simulation != null,
                result.at(),
                files.machines().size(),
                files.clusters().size(),
                declared.withoutWindow(result.windowsKept()).size(),
                result.paused(),
                result.changes(),
                result.next(),
                nextPatchTuesday(result.at()),
                diagnostics,
                warnings(declared, result, faulty, unanswered, diagnostics),
                result.rings(),
                result.review(),
                unanswered.stream().limit(ApplyResult.UNANSWERED_MAX).toList(),
                groupsToAnswer(result));
    }

    /// The proposals that this request adds by default, and those whose servers nothing keeps apart.
    private List<GroupProposal> groupsToAnswer(DeclarationResult result) {
        Set<String> partnered = Set.copyOf(result.partnersKept());
        Set<String> added = result.changes().stream()
                .filter(change -> change.subject() == Change.Subject.GROUP && change.action() == Change.Action.ADD)
                .flatMap(change -> change.names().stream())
                .collect(Collectors.toSet());
        return files.provenance().proposedGroups().stream()
                .filter(group -> !group.wasAccepted())
                .filter(group -> group.applies()
                        ? result.created() || added.contains(group.name())
                        : !partnered.containsAll(group.machines()))
                .toList();
    }

    /// Leaving out a row does not retire its machine, so it would go on being updated.
    private List<Diagnostic> leftOutButRegistered(@Nullable Registered live, List<Change> changes) {
        Policy policy =
                live == null || request.prune() ? null : live.definition().policy();
        Set<String> members = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        Stream.ofNullable(policy)
                .flatMap(found -> found.rings().stream())
                .flatMap(ring -> Stream.ofNullable(ring.assigned()))
                .forEach(members::addAll);
        changes.stream()
                .filter(change -> change.subject() == Change.Subject.MACHINE && change.action() == Change.Action.KEEP)
                .forEach(change -> members.addAll(change.names()));
        List<String> names = files.leftOut().stream()
                .filter(one -> one.cause().code() == DiagnosticCode.ROWS_LEFT_OUT)
                .map(LeftOut::machine)
                .filter(members::contains)
                .toList();
        return names.isEmpty()
                ? List.of()
                : List.of(Diagnostic.of(DiagnosticCode.EXEMPT_MACHINES_UPDATED, SetupText.LEFT_OUT_BUT_REGISTERED.of())
                        .about(names));
    }

    /// Refuses what is fixed when a fleet is created. patch-service checks simulated against real again.
    private void requireUnchanged(Registered live, long seed, ApplyRequest.@Nullable Simulation simulation) {
        if (simulation != null && simulation.onlyNew()) {
            throw differs("Fleet '%s' already exists.", id);
        }
        if (live.scenario()) {
            throw differs("Fleet '%s' is a scenario. Choose another name with --fleet, or delete it first.", id);
        }
        if (live.simulated() && simulation == null) {
            throw differs("Fleet '%s' is simulated. Apply it with --simulate, or delete it first.", id);
        }
        if (!live.simulated() && simulation != null) {
            throw differs(
                    "Fleet '%s' is not simulated, and simulated nodes would report in place of its machines. Give the"
                            + " simulation another name with --fleet.",
                    id);
        }
        if (seed != live.definition().seed()) {
            throw differs(
                    "Fleet '%s' was created with seed " + live.definition().seed() + ", which cannot change.", id);
        }
        if (simulation != null
                && ((simulation.from() != null && !simulation.from().equals(firstMonth(live)))
                        || !kbs(live.definition().releases()).containsAll(kbs(simulation.releases())))) {
            throw differs(
                    "The first month and the releases of simulated fleet '%s' cannot change. Delete it to start again.",
                    id);
        }
    }

    private DeclaredFleet simulated(
            Fleet files, Catalogue published, @Nullable Registered live, ApplyRequest.Simulation simulation) {
        if (live != null) {
            return DeclaredFleet.simulated(
                    files, published.overlaid(live.definition().releases()), firstMonth(live));
        }
        Catalogue catalogue = published.overlaid(simulation.releases());
        YearMonth from = simulation.from();
        return DeclaredFleet.simulated(
                files, catalogue, from == null ? DeclaredFleet.firstMonth(files, catalogue, now) : from);
    }

    private static YearMonth firstMonth(Registered simulated) {
        return YearMonth.from(
                Objects.requireNonNull(simulated.definition().clock()).at().atZone(ZoneOffset.UTC));
    }

    private static List<String> kbs(List<Release> releases) {
        return releases.stream().map(Release::kb).toList();
    }

    private void requireWindows(Registry registry, DeclaredFleet declared, Declaration declaration) {
        List<String> unprotected = request.anyTime() ? List.of() : declared.withoutWindow(List.of());
        if (!unprotected.isEmpty()) {
            unprotected = declared.withoutWindow(
                    registry.preview(id, declaration, request.prune()).windowsKept());
        }
        if (!unprotected.isEmpty()) {
            throw new ProblemException(
                    ProblemType.WINDOW_MISSING,
                    ("No maintenance window is specified for %s, so a restart could come at any time. Add one, such as"
                                    + " `window: {day: saturday, start: \"22:00\", hours: 6, zone: Europe/Berlin}` under `defaults`,"
                                    + " or allow any time with --any-time (`anyTime`).")
                            .formatted(ApplyText.names(unprotected, unprotected.size())));
        }
    }

    /// A fleet that exists holds the machines that a question concerns instead.
    private void requireAnswers() {
        List<String> open = TableFindings.of(files.statedPolicy().tables()).questions().stream()
                .filter(ColumnQuestion::canChangeRestart)
                .map(question -> question.withOptions().toString())
                .toList();
        if (!open.isEmpty()) {
            throw new ProblemException(
                    ProblemType.QUESTION_OPEN,
                    "The fleet was not created, because an answer can change when its servers restart. "
                            + String.join(" ", open));
        }
    }

    /// A window of a machine that the fleet has already stays in UTC, which the user has been warned of.
    private void requireZone(Supplier<List<String>> registered) {
        for (Diagnostic warning : files.diagnostics()) {
            if (warning.code() == DiagnosticCode.WINDOW_IN_UTC
                    && !Set.copyOf(registered.get()).containsAll(facts().keySet())) {
                throw new ProblemException(
                        ProblemType.WINDOW_MISSING,
                        "A maintenance window or freeze has no time zone, so new machines could restart at the wrong time."
                                + " State the fleet's zone at the top of a fleet file, such as `zone: Europe/Berlin` or `zone: UTC`, or give each window its own.");
            }
        }
    }

    private static List<String> warnings(
            DeclaredFleet declared,
            DeclarationResult result,
            List<String> faulty,
            List<String> unanswered,
            List<Diagnostic> diagnostics) {
        List<String> warnings = new ArrayList<>(Diagnostic.messages(
                diagnostics.stream().filter(Diagnostic::comesFirst).toList()));
        if (!unanswered.isEmpty()) {
            warnings.add(
                    "It is unknown whether hotpatching is enabled in Azure for %s, so each gets what its update source offers, and may restart every month. Apply the files with --hotpatching yes or no, or answer under Settings, Set-up."
                            .formatted(ApplyText.names(unanswered, unanswered.size())));
        }
        Predicate<String> unreported = Predicate.not(Set.copyOf(result.reported())::contains);
        List<String> unconfirmed =
                declared.unconfirmed().stream().filter(unreported).toList();
        if (!unconfirmed.isEmpty()) {
            warnings.add(
                    "The `kb` of %s is not a KB number. It counts as unknown until each machine's agent reports, and updates that have already appeared are held until then."
                            .formatted(ApplyText.names(unconfirmed, unconfirmed.size())));
        }
        Caveats.assumed(
                        declared.assessment().eligibility(),
                        declared.fleet().machines().size())
                .ifPresent(sentence -> warnings.add(sentence.replace('\u00a0', ' ')));
        List<String> unknown =
                declared.withoutUpdate().stream().filter(unreported).toList();
        if (!unknown.isEmpty()) {
            warnings.add(
                    "No file specifies the installed update (`kb`) of %s. It stays unknown, so updates that have already appeared are held."
                            .formatted(ApplyText.names(unknown, unknown.size())));
        }
        if (!declared.fleet().events().isEmpty()) {
            warnings.add("The `events` of the files apply only to rehearsals, and are ignored.");
        }
        warnings.addAll(declared.policyWarnings(result.policy()));
        faulty.stream().distinct().forEach(kb -> declared.faultyWarning(kb).ifPresent(warnings::add));
        warnings.addAll(Diagnostic.messages(diagnostics));
        return warnings.stream().distinct().toList();
    }

    private static LocalDate nextPatchTuesday(Instant at) {
        YearMonth month = YearMonth.from(at.atZone(PatchTuesday.ZONE));
        boolean ahead = PatchTuesday.releaseInstant(PatchTuesday.of(month)).isAfter(at);
        return PatchTuesday.of(ahead ? month : month.plusMonths(1));
    }

    private static ProblemException differs(String message, FleetId id) {
        return new ProblemException(ProblemType.FLEET_DIFFERS, message.replace("%s", id.value()));
    }
}
