package io.hotfleet.cli.live;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.api.MessageTarget;
import io.hotfleet.cli.connection.JsonApi;
import io.hotfleet.cli.connection.Responses;
import io.hotfleet.stack.Failure;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `hotfleet notify`.
@Command(
        name = "notify",
        mixinStandardHelpOptions = true,
        description = "Choose who gets e-mail and Teams messages about a fleet.",
        subcommands = {
            NotifyCommand.Add.class,
            NotifyCommand.ListTargets.class,
            NotifyCommand.SendTest.class,
            NotifyCommand.Remove.class
        })
public final class NotifyCommand {
    private static final String TARGETS = "/message-targets";

    abstract static class TargetCommand extends LiveCommand {
        @Parameters(
                paramLabel = "[FLEET] NAME",
                hideParamSyntax = true,
                arity = "1..2",
                description = "the fleet (default: the only one), and the target's name")
        private List<String> arguments = List.of();

        @Mixin
        private FleetOption option = new FleetOption();

        @Override
        final int run(Deployment deployment) {
            FleetApi fleet = deployment.fleet(option.orFirstOfTwo(arguments));
            String name = arguments.getLast();
            checkName(
                    name,
                    fleet.list(TARGETS, MessageTarget.class).items().stream()
                            .map(MessageTarget::target)
                            .toList());
            return run(fleet, name, fleet.path(TARGETS + "/" + JsonApi.encode(name)));
        }

        abstract int run(FleetApi fleet, String name, String path);

        void checkName(String name, List<String> known) {
            if (!known.contains(name)) {
                throw Deployment.unknown("message target", name, known);
            }
        }
    }

    @Command(name = "add", description = "Add e-mail recipients or a Teams channel as a target.")
    static final class Add extends TargetCommand {
        private static final int ADDRESS_BYTES_MAX = 8_192;

        @Option(names = "--email", paramLabel = "ADDRESS", split = ",", description = "the recipients")
        private @Nullable List<String> email;

        @Option(
                names = "--teams",
                paramLabel = "FILE",
                description = "a file with the channel's Workflows address, which is a secret; - for standard input")
        private @Nullable String teams;

        @Option(
                names = "--teams-secret",
                paramLabel = "NAME",
                description = "instead of --teams, a file in the service's folder hotfleet.webhooks.secrets")
        private @Nullable String secret;

        @Option(
                names = "--lang",
                paramLabel = "LANGUAGE",
                description = "the messages' language: en (the default) or de")
        private @Nullable String language;

        @Option(
                names = "--events",
                paramLabel = "EVENT",
                split = ",",
                description =
                        "some of hold, finding, failure, not-back, approval, deadline, restarts, end and summary (default: all)")
        private @Nullable List<String> events;

        @Option(
                names = "--zone",
                paramLabel = "ZONE",
                description = "the readers' time zone (default: this computer's)")
        private @Nullable String zone;

        @Option(
                names = "--restarts-at",
                paramLabel = "TIME",
                description = "when the next 24 hours' restarts are announced (default: 15:00)")
        private @Nullable String restartsAt;

        @Option(
                names = "--application",
                paramLabel = "NAME",
                description = "send only restarts and end, for this application's servers and those that interrupt it")
        private @Nullable String application;

        @Option(names = "--replace", description = "replace a target of the same name")
        private boolean replace;

        @Override
        void checkName(String name, List<String> known) {
            if (known.contains(name) && !replace) {
                throw Failure.badInput("there is already a message target '%s'; choose another name, or add --replace"
                        .formatted(name));
            }
        }

        @Override
        int run(FleetApi fleet, String name, String path) {
            if (Stream.of(email, teams, secret).filter(Objects::nonNull).count() != 1) {
                throw Failure.badInput("specify exactly one of --email, --teams and --teams-secret");
            }
            ObjectNode body = object().put("kind", email == null ? MessageTarget.TEAMS : MessageTarget.EMAIL)
                    .put("url", teams == null ? null : address(teams))
                    .put("urlSecret", secret)
                    .put("language", language)
                    .put("zone", zone == null ? ZoneId.systemDefault().getId() : zone)
                    .put("restartsAt", restartsAt);
            if (application != null) {
                body.put("application", application);
            }
            if (email != null) {
                email.stream().map(String::strip).forEach(body.putArray("to")::add);
            }
            if (events != null) {
                events.stream().map(String::strip).forEach(body.putArray("events")::add);
            }
            JsonNode stored = fleet.patch().put(path, body);
            return print(stored, () -> {
                show(List.of(Responses.read(stored, MessageTarget.class)));
                Terminal.line("Try it with 'hotfleet notify test %s %s'.".formatted(fleet.name(), name));
            });
        }

        private static String address(String file) {
            if (file.contains("://")) {
                throw Failure.badInput(
                        "--teams takes a file with the address, or - for standard input, because other users can read a command line");
            }
            try (InputStream in = file.equals("-") ? System.in : Files.newInputStream(Path.of(file))) {
                // An address is ASCII, so this also reads the UTF-16 and the byte order marks of Windows PowerShell.
                return new String(in.readNBytes(ADDRESS_BYTES_MAX), StandardCharsets.ISO_8859_1)
                        .replaceAll("^\\P{ASCII}+|\\x00", "")
                        .strip();
            } catch (IOException e) {
                throw Failure.badInput("%s does not exist or is not a readable file".formatted(file));
            }
        }
    }

    @Command(name = "list", description = "List a fleet's targets, and whether their messages arrive.")
    static final class ListTargets extends LiveCommand {
        @Parameters(paramLabel = "FLEET", arity = "0..1", description = "the fleet (default: the only one)")
        private @Nullable String name;

        @Mixin
        private FleetOption option = new FleetOption();

        @Override
        int run(Deployment deployment) {
            Listing<MessageTarget> targets = deployment.fleet(option.or(name)).list(TARGETS, MessageTarget.class);
            return print(targets, () -> show(targets.items()));
        }
    }

    @Command(
            name = "test",
            description =
                    "Send a test message. If it is accepted, failed messages are sent again; if not, the exit code is 1.")
    static final class SendTest extends TargetCommand {
        @Override
        int run(FleetApi fleet, String name, String path) {
            JsonNode response = fleet.patch().post(path + "/test", null);
            MessageTarget.TestResult result = Responses.read(response, MessageTarget.TestResult.class);
            print(
                    response,
                    () -> Terminal.line(
                            result.delivered()
                                    ? "The test message to %s was accepted. Check that it has arrived.".formatted(name)
                                    : "The test message to %s failed: %s".formatted(name, result.error())));
            return result.delivered() ? 0 : 1;
        }
    }

    @Command(name = "remove", description = "Remove a target, with the messages that it has not received.")
    static final class Remove extends TargetCommand {
        @Override
        int run(FleetApi fleet, String name, String path) {
            fleet.patch().delete(path);
            return print(
                    object().put("target", name).put("removed", true),
                    () -> Terminal.line("Message target %s of fleet %s is removed.".formatted(name, fleet.name())));
        }
    }

    private static void show(List<MessageTarget> targets) {
        Table table = new Table(
                "TARGET", "KIND", "TO", "LANGUAGE", "EVENTS", "APPLICATION", "LAST DELIVERED", "UNSENT", "PROBLEM");
        for (MessageTarget one : targets) {
            MessageTarget.Settings settings = one.settings();
            table.add(
                    one.target(),
                    settings.kind(),
                    one.destination(),
                    settings.language(),
                    settings.events().equals(MessageTarget.EVENTS) ? "all" : String.join(",", settings.events()),
                    Objects.toString(settings.application(), ""),
                    Terminal.time(one.lastDelivered()),
                    one.pending() + one.dead(),
                    one.error() == null
                            ? ""
                            : "failing since %s: %s".formatted(Terminal.time(one.failingSince()), one.error()));
        }
        table.compact().print("Nobody gets messages. Add a target with 'hotfleet notify add'.");
    }
}
