package io.hotfleet.simulator.fleet;

import io.hotfleet.domain.Assumptions;
import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.catalog.SharedHistory;
import io.hotfleet.domain.fleet.UpdateFault;
import io.hotfleet.node.memory.Setup;
import io.hotfleet.node.memory.Setup.Retention;
import io.hotfleet.node.memory.Setup.Shape;
import io.hotfleet.node.view.FleetView;
import io.hotfleet.node.view.FleetView.ClockForm;
import io.hotfleet.node.view.FleetView.EventForm;
import io.hotfleet.node.view.FleetView.GroupForm;
import io.hotfleet.node.view.FleetView.PolicyForm;
import io.hotfleet.node.workflow.NodeSettings.Withdrawal;
import io.hotfleet.node.workflow.Vbs;
import io.hotfleet.rehearsal.scenario.ScenarioScript;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.hotfleet.simulator.upload.Uploads;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Reads what a caller describes: fills in the defaults, checks it, makes a fleet of it.
final class FleetDefinition {
    private static final int FACTOR = 1;
    private static final int PRODUCT_CHARACTERS_MAX = 200;
    private static final Instant EARLIEST = Instant.parse("2000-01-01T00:00:00Z");
    static final Instant LATEST = Instant.parse("2100-01-01T00:00:00Z");

    private FleetDefinition() {}

    /// @param catalogue gives the releases of a product
    static FleetForm filled(FleetForm told, Instant now, Function<String, List<Release>> catalogue) {
        if (told.nodes() == null || told.nodes().isEmpty() || told.nodes().size() > SimulatedFleet.GROUPS_MAX) {
            throw ProblemException.invalid(
                    "/nodes", "must contain 1 to " + SimulatedFleet.GROUPS_MAX + " groups of nodes");
        }
        if (told.nodes().contains(null)) {
            throw ProblemException.invalid("/nodes", "each group must be an object");
        }
        for (int i = 0; i < told.nodes().size(); i++) {
            // The product becomes part of a request to patch-service, which limits the length of an address.
            String product = told.nodes().get(i).product();
            if (product != null && product.length() > PRODUCT_CHARACTERS_MAX) {
                throw ProblemException.invalid(
                        "/nodes/" + i + "/product", "must have at most " + PRODUCT_CHARACTERS_MAX + " characters");
            }
        }
        Instant from = told.from() == null ? now.truncatedTo(ChronoUnit.SECONDS) : told.from();
        if (from.isBefore(EARLIEST) || from.isAfter(LATEST) || from.getNano() != 0) {
            throw ProblemException.invalid(
                    "/from", "'" + from + "' must be a time in whole seconds between 2000 and 2099");
        }
        ScenarioEvent.requireValues(Objects.requireNonNullElse(told.events(), List.of()));
        List<Release> releases = releases(told.nodes(), Uploads.accepted(told.releases()), catalogue);
        FleetReleases known = new FleetReleases(releases, PolicyForm.DEFAULT);
        return new FleetForm(
                told.seed() == null ? 1L : told.seed(),
                from,
                filled(told.clock()),
                Objects.requireNonNullElse(told.policies(), PolicyForm.DEFAULT),
                told.assumptions(),
                told.patchFleet(),
                told.nodes().stream().map(group -> withKb(group, known, from)).toList(),
                told.events(),
                releases,
                told.faultyReleases());
    }

    /// Whether a request would have made the stored fleet: at the same time, and from the catalogue as it was then.
    ///
    /// @param catalogue today's; it only tells which stored releases came from there and not from the request
    static boolean describes(
            FleetForm told, FleetForm stored, Instant createdAt, Function<String, List<Release>> catalogue) {
        Map<String, Release> storedRows = new HashMap<>();
        stored.releases().forEach(row -> storedRows.put(row.product() + "/" + row.kb(), row));
        try {
            return stored.equals(filled(told, createdAt, product -> catalogue.apply(product).stream()
                    .map(row -> storedRows.get(row.product() + "/" + row.kb()))
                    .filter(Objects::nonNull)
                    .toList()));
        } catch (InvalidInput e) {
            return false;
        } catch (ProblemException e) {
            if (e.type() != ProblemType.INVALID) {
                throw e;
            }
            return false;
        }
    }

    /// @param form as [#filled] made it
    static SimulatedFleet fleet(
            FleetForm form, long number, FleetId id, Instant createdAt, Optional<ScenarioScript> script) {
        List<NodeGroup> groups = new ArrayList<>();
        for (GroupForm group : form.nodes()) {
            groups.add(group(group, "nodes/" + groups.size()));
        }
        List<ScenarioEvent> events = events(form);
        PolicyForm policies = form.policies();
        SimulatedFleet fleet = new SimulatedFleet(
                number,
                id,
                createdAt,
                form.seed(),
                form.from().getEpochSecond(),
                clock(form.clock()),
                Spelling.choice(Retention.class, policies.retention(), "policies/retention"),
                Spelling.choice(Withdrawal.class, policies.withdrawal(), "policies/withdrawal"),
                assumptions(form),
                Optional.ofNullable(form.patchFleet()),
                List.copyOf(groups),
                events,
                new FleetReleases(form.releases(), policies),
                faulty(form),
                script);
        groups.forEach(group -> fleet.releases().require(group.product(), group.kb()));
        checkOffers(fleet);
        checkFaults(fleet.faults(), form.releases());
        return fleet;
    }

    static List<UpdateFault> faulty(FleetForm form) {
        List<String> texts = Objects.requireNonNullElse(form.faultyReleases(), List.of());
        return IntStream.range(0, texts.size())
                .mapToObj(i -> UpdateFault.parse("/faultyReleases/" + i, Objects.toString(texts.get(i), "")))
                .toList();
    }

    private static void checkFaults(List<UpdateFault> faults, List<Release> releases) {
        for (int i = 0; i < faults.size(); i++) {
            String kb = faults.get(i).kb();

            if (releases.stream().noneMatch(row -> row.kb().equals(kb))) {
                throw ProblemException.invalid(
                        "/faultyReleases/" + i, "'%s' is not a release of the fleet's products".formatted(kb));
            }
        }
    }

    private static Assumptions assumptions(FleetForm form) {
        return form.assumptions() == null ? Assumptions.DEFAULTS : form.allAssumptions();
    }

    /// Asked once, when the fleet is made: a stored one has passed.
    static void checkNames(SimulatedFleet fleet) {
        long size =
                fleet.groups().stream().mapToLong(group -> group.names().size()).sum();
        if (size > SimulatedFleet.NODES_MAX) {
            throw ProblemException.invalid("/nodes", size + " nodes are too many; the limit is 1,000,000");
        }
        for (int i = 0; i < fleet.groups().size(); i++) {
            for (int j = 0; j < i; j++) {
                if (fleet.groups().get(i).names().overlaps(fleet.groups().get(j).names())) {
                    throw ProblemException.invalid(
                            "/nodes/" + i + "/names",
                            "contains a node that is already listed in /nodes/" + j + "/names");
                }
            }
        }
    }

    /// In the order in which they happen.
    private static List<ScenarioEvent> events(FleetForm form) {
        List<EventForm> told = Objects.requireNonNullElse(form.events(), List.of());
        if (told.size() > ScenarioEvent.EVENTS_MAX) {
            throw ProblemException.invalid(
                    "/events", told.size() + " events are too many; the limit is " + ScenarioEvent.EVENTS_MAX);
        }
        List<ScenarioEvent> events = new ArrayList<>();
        for (EventForm event : told) {
            events.add(ScenarioEvent.of(event, events.size(), form.from().getEpochSecond()));
        }
        return events.stream()
                .sorted(Comparator.comparingLong(ScenarioEvent::atSeconds).thenComparingInt(ScenarioEvent::number))
                .toList();
    }

    /// What an event offers must be a release of every product that has nodes here.
    private static void checkOffers(SimulatedFleet fleet) {
        for (ScenarioEvent event : fleet.events()) {
            if (event.what().offer() != null) {
                fleet.groups().forEach(group -> fleet.releases()
                        .require(group.product(), event.what().offer()));
            }
        }
    }

    private static ClockForm filled(ClockForm told) {
        String mode = told == null || told.mode() == null ? "manual" : told.mode();
        boolean live = mode.equals("live");
        if (!live && told != null && told.factor() != null) {
            throw ProblemException.invalid("/clock/factor", "applies only to a live clock");
        }
        return new ClockForm(mode, live ? Objects.requireNonNullElse(told.factor(), FACTOR) : null);
    }

    private static FleetClock clock(ClockForm form) {
        return switch (form.mode()) {
            case "manual" -> new FleetClock.Manual();
            case "live" -> {
                if (form.factor() < 1 || form.factor() > FleetView.FACTOR_MAX) {
                    throw ProblemException.invalid(
                            "/clock/factor", form.factor() + " must be between 1 and " + FleetView.FACTOR_MAX);
                }
                yield new FleetClock.Live(form.factor());
            }
            default -> throw ProblemException.invalid("/clock/mode", "'" + form.mode() + "' must be manual or live");
        };
    }

    private static GroupForm withKb(GroupForm group, FleetReleases known, Instant from) {
        if (group.kb() != null) {
            return group;
        }
        String newest = known.newestBaseline(group.product(), from)
                .map(Release::kb)
                .orElseThrow(() -> ProblemException.invalid(
                        "/from", "no baseline of " + group.product() + " had been released by " + from));
        return group.with(newest);
    }

    private static NodeGroup group(GroupForm form, String field) {
        Vbs vbs = new Vbs(
                form.vbs().enablers().stream()
                        .map(text -> Spelling.choice(Vbs.Enabler.class, text, field + "/vbs/enablers"))
                        .collect(Collectors.toSet()),
                form.vbs().running() && !form.vbs().enablers().isEmpty());
        Shape shape = Spelling.choice(Shape.class, form.shape(), field + "/shape");
        try {
            new Setup(0, shape, form.tableBytes(), Retention.REFERENCED);
        } catch (IllegalArgumentException e) {
            throw ProblemException.invalid("/" + field + "/tableBytes", e.getMessage());
        }
        if (form.cores() < 1 || form.cores() > FleetView.CORES_MAX) {
            throw ProblemException.invalid(
                    "/" + field + "/cores", form.cores() + " must be between 1 and " + FleetView.CORES_MAX);
        }
        List<String> roles = Objects.requireNonNullElse(form.roles(), List.of());
        if (roles.stream().anyMatch(Objects::isNull)) {
            throw ProblemException.invalid("/" + field + "/roles", "each role must be a name");
        }
        return new NodeGroup(
                NodeNames.of(form.names(), field + "/names"),
                form.product(),
                form.kb(),
                shape,
                vbs,
                form.tableBytes(),
                form.entitled(),
                form.cores(),
                roles);
    }

    private static List<Release> releases(
            List<GroupForm> groups, List<Release> overlay, Function<String, List<Release>> catalogue) {
        List<Release> all = new ArrayList<>(overlay);
        for (String product : groups.stream()
                .map(group -> SharedHistory.calendarOf(group.product()))
                .collect(Collectors.toCollection(TreeSet::new))) {
            for (Release row : catalogue.apply(product)) {
                boolean replaced = overlay.stream()
                        .anyMatch(other ->
                                other.kb().equals(row.kb()) && other.product().equals(row.product()));
                if (!replaced) {
                    all.add(row);
                }
            }
        }
        return all;
    }
}
