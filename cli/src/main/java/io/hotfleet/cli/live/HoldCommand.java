package io.hotfleet.cli.live;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.cli.connection.JsonApi;
import io.hotfleet.cli.connection.Responses;
import io.hotfleet.domain.Names;
import io.hotfleet.domain.fleet.Freeze;
import io.hotfleet.domain.fleet.FreezeCalendar;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.planner.action.PreviewRequest;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.terminal.Messages;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `hotfleet hold`.
@Command(
        name = "hold",
        mixinStandardHelpOptions = true,
        description = "Temporarily hold back the updates of a fleet, ring, cluster, role, application or machine.",
        subcommands = {HoldCommand.Add.class, HoldCommand.ListHolds.class, HoldCommand.Remove.class})
public final class HoldCommand {

    private static final int NAME_CHARACTERS_MAX = 80;

    @Command(
            name = "add",
            description =
                    "Hold the whole fleet, or what matches --ring, --cluster, --role, --application and --machine.")
    static final class Add extends LiveCommand {

        @Parameters(
                paramLabel = "[FLEET] NAME",
                hideParamSyntax = true,
                arity = "1..2",
                description = "the fleet (default: the only one), and a name for the hold")
        private List<String> arguments = List.of();

        @Mixin
        private FleetOption option = new FleetOption();

        @Option(names = "--reason", paramLabel = "TEXT", description = "the reason (default: the name)")
        private @Nullable String reason;

        @Option(
                names = "--until",
                paramLabel = "END",
                description = "the last day, a time, or a duration, such as 2027-01-05, 2027-01-05T18:00Z or 3d;"
                        + " local time unless it has an offset (default: until it is removed)")
        private @Nullable String until;

        @Option(
                names = "--from",
                paramLabel = "DAY",
                description =
                        "the first day of a freeze of the fleet or a ring, in the fleet's zone; --until is then its last day")
        private @Nullable LocalDate from;

        @Option(names = "--ring", paramLabel = "RING", description = "hold only this ring")
        private @Nullable String ring;

        @Option(names = "--cluster", paramLabel = "CLUSTER", description = "hold only this cluster")
        private @Nullable String cluster;

        @Option(names = "--role", paramLabel = "ROLE", description = "hold only machines with this role")
        private @Nullable String role;

        @Option(
                names = "--application",
                paramLabel = "NAME",
                description = "hold only this application, and the restarts that would interrupt it")
        private @Nullable String application;

        @Option(
                names = "--machine",
                paramLabel = "MACHINE",
                description = "hold only this machine; its cluster peers go on")
        private @Nullable String machine;

        @Option(
                names = "--let-rings-continue",
                description = "open later rings without the held machines, unless those are pilots")
        private boolean letRingsContinue;

        @Option(names = "--replace", description = "replace a different hold of the same name")
        private boolean replace;

        @Option(names = "--dry-run", description = DryRun.DESCRIPTION)
        private boolean dryRun;

        @Override
        int run(Deployment deployment) {
            if (from != null) {
                return freeze(deployment.fleet(option.orFirstOfTwo(arguments)), from);
            }
            String name = name(arguments.getLast());
            FleetApi fleet = deployment.fleet(option.orFirstOfTwo(arguments));
            Instant end =
                    until == null ? null : TimeArgument.end(until, fleet.view().at(), ZoneId.systemDefault());
            ObjectNode body = object().put("reason", Objects.requireNonNullElse(reason, arguments.getLast()))
                    .put("until", end == null ? null : end.toString())
                    .put("ring", ring)
                    .put("cluster", cluster)
                    .put("role", role)
                    .put("machine", machine);
            if (application != null) {
                body.put("application", application);
            }
            if (letRingsContinue) {
                body.put("letRingsContinue", true);
            }
            if (!replace
                    && fleet.list("/holds", FleetHold.class).items().stream()
                            .anyMatch(old -> isOther(old, name, end))) {
                throw Failure.badInput("fleet %s has a different hold '%s'; choose another name, or add --replace"
                        .formatted(fleet.name(), name));
            }
            if (dryRun) {
                return new DryRun(this, fleet, PreviewRequest.placeHold(name, body)).print();
            }
            JsonNode hold = fleet.patch().put(fleet.path("/holds/" + name), body);
            return print(hold, () -> table(List.of(Responses.read(hold, FleetHold.class)))
                    .print(""));
        }

        private int freeze(FleetApi fleet, LocalDate first) {
            if (letRingsContinue) {
                throw Failure.badInput("--let-rings-continue does not apply to a freeze");
            }
            if (cluster != null || role != null || application != null || machine != null) {
                throw Failure.badInput(
                        "--from makes a freeze, which covers the whole fleet or one --ring; omit --from to hold these machines from now on");
            }
            if (until == null || !until.matches("[0-9]{4}-[0-9]{2}-[0-9]{2}")) {
                throw Failure.badInput("--from needs the last day, such as --until 2027-01-06");
            }
            Policy policy = fleet.get("/policy", Policy.class);
            String name = freezeName(policy, arguments.getLast());
            if (!replace
                    && policy.allFreezes().stream()
                            .anyMatch(old -> old.name().equals(name)
                                    && !(old.from().equals(first)
                                            && old.to().toString().equals(until)
                                            && Objects.equals(old.ring(), ring)))) {
                throw Failure.badInput("fleet %s has a different freeze '%s'; choose another name, or add --replace"
                        .formatted(fleet.name(), name));
            }
            if (policy.zone() == null) {
                Messages.print("warning: the fleet has no zone, so the days are in UTC; add `zone:` to its fleet file");
            }
            ObjectNode body = object().put("reason", Objects.requireNonNullElse(reason, arguments.getLast()))
                    .put("ring", ring)
                    .put("from", first.toString())
                    .put("to", until);
            if (dryRun) {
                return new DryRun(this, fleet, PreviewRequest.addFreeze(body.put("name", name))).print();
            }
            JsonNode hold = fleet.patch().put(fleet.path("/holds/" + JsonApi.encode(name)), body);
            return print(hold, () -> {
                table(List.of(Responses.read(hold, FleetHold.class))).print("");
                Messages.print("to see when the updates run now: hotfleet plan --fleet " + fleet.name());
            });
        }

        /// Replacing such a hold could release machines that it covers.
        private boolean isOther(FleetHold old, String name, @Nullable Instant end) {
            return old.hold().equals(name)
                    && !Arrays.asList(
                                    old.until(),
                                    old.ring(),
                                    old.cluster(),
                                    old.role(),
                                    old.machine(),
                                    old.exceptMachine(),
                                    applicationKey(old.application()))
                            .equals(Arrays.asList(
                                    end, ring, cluster, role, machine, null, applicationKey(application)));
        }

        private static @Nullable String applicationKey(@Nullable String name) {
            return name == null ? null : Names.key(name);
        }
    }

    @Command(name = "list", description = "List a fleet's holds and freezes. JSON has only the holds.")
    static final class ListHolds extends LiveCommand {

        @Parameters(paramLabel = "FLEET", arity = "0..1", description = "the fleet (default: the only one)")
        private @Nullable String name;

        @Mixin
        private FleetOption option = new FleetOption();

        @Override
        int run(Deployment deployment) {
            FleetApi fleet = deployment.fleet(option.or(name));
            Listing<FleetHold> holds = fleet.list("/holds", FleetHold.class);
            return print(holds, () -> table(withFreezes(fleet, holds)).print("No holds."));
        }
    }

    @Command(name = "remove", description = "Remove a hold, so that updates continue.")
    static final class Remove extends LiveCommand {

        @Parameters(
                paramLabel = "[FLEET] NAME",
                hideParamSyntax = true,
                arity = "1..2",
                description = "the fleet (default: the only one), and the hold")
        private List<String> arguments = List.of();

        @Mixin
        private FleetOption option = new FleetOption();

        @Override
        int run(Deployment deployment) {
            FleetApi fleet = deployment.fleet(option.orFirstOfTwo(arguments));
            List<String> holds = withFreezes(fleet, fleet.list("/holds", FleetHold.class)).stream()
                    .map(hold -> hold.hold())
                    .toList();
            String typed = arguments.getLast();
            String freeze = freezeName(fleet.get("/policy", Policy.class), typed);
            String name =
                    Stream.of(typed, freeze).filter(holds::contains).findFirst().orElseGet(() -> name(typed));
            if (!holds.contains(name)) {
                throw Deployment.unknown("hold", typed, holds);
            }
            fleet.patch().delete(fleet.path("/holds/" + JsonApi.encode(name)));
            return print(
                    object().put("hold", name).put("removed", true),
                    () -> Terminal.line("Hold %s of fleet %s is removed.".formatted(name, fleet.name())));
        }
    }

    private static List<FleetHold> withFreezes(FleetApi fleet, Listing<FleetHold> holds) {
        return Stream.concat(
                        holds.items().stream(),
                        FreezeCalendar.of(fleet.get("/policy", Policy.class)).periods().stream()
                                .map(FleetHold::of))
                .toList();
    }

    /// That of the freeze which the user means, or else the name for a new one. A stored name may have hyphens for
    /// its spaces.
    private static String freezeName(Policy policy, String typed) {
        List<String> names = policy.allFreezes().stream().map(Freeze::name).toList();
        String hyphenated = typed.strip().replaceAll("\\h+", "-");
        return Names.find(names, typed).or(() -> Names.find(names, hyphenated)).orElse(typed.strip());
    }

    /// What the API accepts for a name such as `Year end freeze`.
    static String name(String typed) {
        String name = typed.replaceFirst("^[^A-Za-z0-9]+", "").strip().replaceAll("[^A-Za-z0-9._-]+", "-");
        if (name.isEmpty() || name.length() > NAME_CHARACTERS_MAX) {
            throw Failure.badInput("the name of a hold needs 1 to %d letters or digits; put longer text in --reason"
                    .formatted(NAME_CHARACTERS_MAX));
        }
        return name;
    }

    static Table table(List<FleetHold> holds) {
        Table table = new Table("HOLD", "COVERS", "SINCE", "UNTIL", "REASON");
        for (FleetHold hold : holds) {
            String covers = Stream.of(
                            scope("ring", hold.ring()),
                            scope("cluster", hold.cluster()),
                            scope("role", hold.role()),
                            scope("application", hold.application()),
                            scope("machine", hold.machine()))
                    .flatMap(Optional::stream)
                    .collect(Collectors.joining(", "));
            String exception = scope(" except", hold.exceptMachine()).orElse("");
            table.add(
                    hold.hold(),
                    (covers.isEmpty() ? "whole fleet" : covers)
                            + exception
                            + (hold.letRingsContinue() ? " (rings continue)" : ""),
                    Terminal.time(hold.since()),
                    Terminal.time(hold.until()),
                    Terminal.message(hold.why()));
        }
        return table;
    }

    private static Optional<String> scope(String kind, @Nullable String name) {
        return Optional.ofNullable(name).map(known -> kind + " " + known);
    }
}
