package io.hotfleet.cli.live;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.api.Webhook;
import io.hotfleet.cli.connection.JsonApi;
import io.hotfleet.cli.connection.Responses;
import io.hotfleet.stack.Failure;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `hotfleet webhook`.
@NullMarked
@Command(
        name = "webhook",
        mixinStandardHelpOptions = true,
        description = "Send a fleet's events to a program, such as your monitoring.",
        subcommands = {WebhookCommand.Add.class, WebhookCommand.ListWebhooks.class, WebhookCommand.Remove.class})
public final class WebhookCommand {
    private static final String WEBHOOKS = "/webhooks";

    abstract static class NamedWebhookCommand extends LiveCommand {
        @Parameters(
                paramLabel = "[FLEET] NAME",
                hideParamSyntax = true,
                arity = "1..2",
                description = "the fleet (default: the only one), and the webhook's name")
        private List<String> arguments = List.of();

        @Mixin
        private FleetOption option = new FleetOption();

        @Override
        final int run(Deployment deployment) {
            FleetApi fleet = deployment.fleet(option.orFirstOfTwo(arguments));
            List<String> known = fleet.list(WEBHOOKS, Webhook.class).items().stream()
                    .map(Webhook::webhook)
                    .toList();
            return run(fleet, arguments.getLast(), known);
        }

        abstract int run(FleetApi fleet, String name, List<String> known);
    }

    @Command(name = "add", description = "Add a receiver of CloudEvents. It needs a global administrator.")
    static final class Add extends NamedWebhookCommand {
        @Option(names = "--url", paramLabel = "URL", required = true, description = "the receiver's address")
        private String url = "";

        @Option(
                names = "--events",
                paramLabel = "KIND",
                description = "rollouts (the default), or restarts for the beginning and end of each machine's restart")
        private @Nullable String events;

        @Option(
                names = "--signing-secret",
                paramLabel = "NAME",
                description = "the file in the service's folder hotfleet.webhooks.secrets that signs the events")
        private @Nullable String signingSecret;

        @Option(
                names = "--authorization-secret",
                paramLabel = "NAME",
                description = "the file in that folder with the value of the header Authorization")
        private @Nullable String authorizationSecret;

        @Option(names = "--replace", description = "replace a webhook of the same name, with all its settings")
        private boolean replace;

        @Override
        int run(FleetApi fleet, String name, List<String> known) {
            if (known.contains(name) && !replace) {
                throw Failure.badInput(
                        "there is already a webhook '%s'; choose another name, or add --replace".formatted(name));
            }
            JsonNode stored = fleet.patch()
                    .put(
                            path(fleet, name),
                            object().put("kind", "cloudevents")
                                    .put("url", url)
                                    .put("events", events)
                                    .put("signingSecret", signingSecret)
                                    .put("authorizationSecret", authorizationSecret));
            return print(stored, () -> show(List.of(Responses.read(stored, Webhook.class))));
        }
    }

    @Command(name = "list", description = "List a fleet's webhooks, and whether their events arrive.")
    static final class ListWebhooks extends LiveCommand {
        @Parameters(paramLabel = "FLEET", arity = "0..1", description = "the fleet (default: the only one)")
        private @Nullable String name;

        @Mixin
        private FleetOption option = new FleetOption();

        @Override
        int run(Deployment deployment) {
            Listing<Webhook> webhooks = deployment.fleet(option.or(name)).list(WEBHOOKS, Webhook.class);
            return print(webhooks, () -> show(webhooks.items()));
        }
    }

    @Command(name = "remove", description = "Remove a webhook with its deliveries.")
    static final class Remove extends NamedWebhookCommand {
        @Override
        int run(FleetApi fleet, String name, List<String> known) {
            if (!known.contains(name)) {
                throw Deployment.unknown("webhook", name, known);
            }
            fleet.patch().delete(path(fleet, name));
            return print(
                    object().put("webhook", name).put("removed", true),
                    () -> Terminal.line("Webhook %s of fleet %s is removed.".formatted(name, fleet.name())));
        }
    }

    private static String path(FleetApi fleet, String name) {
        return fleet.path(WEBHOOKS + "/" + JsonApi.encode(name));
    }

    private static String eventsOf(Webhook.Receiver target) {
        return target.kind().equals("alertmanager")
                ? "restarts"
                : Objects.requireNonNullElse(target.events(), "rollouts");
    }

    private static void show(List<Webhook> webhooks) {
        Table table = new Table("WEBHOOK", "KIND", "URL", "EVENTS", "PROBLEM");
        for (Webhook one : webhooks) {
            Webhook.Receiver target = one.target();
            table.add(
                    one.webhook(),
                    target.kind(),
                    target.url(),
                    eventsOf(target),
                    one.failing() == null ? "" : one.failing().error());
        }
        table.compact().print("The fleet has no webhooks. Add one with 'hotfleet webhook add'.");
    }
}
