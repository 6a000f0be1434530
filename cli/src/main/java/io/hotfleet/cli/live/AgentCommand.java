package io.hotfleet.cli.live;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.hotfleet.access.Onboarding.UnverifiedMachine;
import io.hotfleet.api.MachineRow;
import io.hotfleet.cli.connection.JsonApi;
import io.hotfleet.cli.connection.Responses;
import io.hotfleet.cli.output.OutputFile;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.process.PrivateFile;
import io.hotfleet.stack.terminal.Messages;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `hotfleet agent`.
@Command(
        name = "agent",
        mixinStandardHelpOptions = true,
        description = "Download the Windows agent for a fleet, and list its agents.",
        subcommands = {AgentCommand.Download.class, AgentCommand.ListAgents.class, AgentCommand.ListUnverified.class})
public final class AgentCommand {

    @Command(
            name = "package",
            description = "Write a ZIP file with the agent, the address, the issuer to trust and an onboarding token.")
    static final class Download extends LiveCommand {
        private static final String ZIP = "application/zip";

        @Parameters(paramLabel = "FLEET", arity = "0..1", description = "the fleet (default: the only one)")
        private @Nullable String name;

        @Mixin
        private FleetOption option = new FleetOption();

        @Option(
                names = {"-o", "--output"},
                paramLabel = "FILE",
                description = "the file (default: hotfleet-agent-FLEET.zip)")
        private @Nullable String output;

        @Option(names = "--valid-hours", paramLabel = "N", description = "how long the token is valid (default: 24)")
        private @Nullable Integer hours;

        @Option(
                names = "--machines",
                paramLabel = "N",
                description = "how many machines the token can connect (default: as many as the fleet has)")
        private @Nullable Long machines;

        @Option(names = "--no-token", description = "omit the token; the package can then only upgrade")
        private boolean noToken;

        /// What the package's `hotfleet.json` says, apart from its secret.
        record Contents(
                @Nullable String url,
                @Nullable String patchUrl,
                @Nullable Instant expires) {}

        @Override
        int run(Deployment deployment) {
            if (noToken && (hours != null || machines != null)) {
                throw Failure.badInput("--no-token cannot be combined with --valid-hours or --machines");
            }
            FleetApi fleet = deployment.fleet(option.or(name));
            OutputFile file =
                    OutputFile.of(Objects.requireNonNullElse(output, "hotfleet-agent-" + fleet.name() + ".zip"));
            if (file.standardOutput() || (Files.exists(file.path()) && !Files.isRegularFile(file.path()))) {
                throw Failure.badInput("--output must name a regular file");
            }
            long uses = machines != null ? machines : Math.max(1, fleet.view().machines());
            JsonApi licensing = deployment.connection().api(Service.LICENSING);
            try (InputStream body = noToken
                    ? licensing.download(fleet.path("/agent-packages/upgrade"), ZIP)
                    : licensing.download(
                            fleet.path("/agent-packages"),
                            object().put("label", "agent package")
                                    .put("validHours", hours)
                                    .put("usesMax", uses),
                            ZIP)) {
                byte[] zip = body.readAllBytes();
                Contents contents = contents(zip);
                PrivateFile.write(file.path(), zip);
                return report(file.shown(), contents, noToken ? 0 : uses);
            } catch (IOException e) {
                throw Failure.of("cannot write " + file.shown(), e);
            }
        }

        private int report(String file, Contents contents, long uses) {
            String url = Terminal.text(contents.url() == null ? contents.patchUrl() : contents.url());
            if (url.matches("https?://(localhost|127\\.0\\.0\\.1)(:.*)?")) {
                Messages.print(
                        "other servers cannot reach %s; run 'hotfleet up --url https://NAME', and create the package again"
                                .formatted(url));
            }
            return print(
                    object().put("file", file)
                            .put("url", url)
                            .put("expires", Objects.toString(contents.expires(), null))
                            .put("machines", uses),
                    () -> {
                        Terminal.field("Package", file);
                        Terminal.field("Address", url);
                        Terminal.field(
                                "Token",
                                noToken
                                        ? "none; the package only upgrades"
                                        : "for %d %s, until %s; keep the file private"
                                                .formatted(
                                                        uses,
                                                        uses == 1 ? "machine" : "machines",
                                                        Terminal.time(contents.expires())));
                        Terminal.line("Unpack it on Windows, and run one of these as an administrator:");
                        Terminal.line("  .\\Install-HotfleetAgent.ps1");
                        Terminal.line("  .\\Deploy-HotfleetAgent.ps1 -ComputerName web-01, web-02");
                        Terminal.line("  .\\Deploy-HotfleetAgent.ps1 -SearchBase 'OU=Servers,DC=contoso,DC=example'");
                    });
        }

        private static Contents contents(byte[] zip) throws IOException {
            try (ZipInputStream in = new ZipInputStream(new ByteArrayInputStream(zip))) {
                for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                    if (entry.getName().equals("hotfleet.json")) {
                        return Responses.read(new ObjectMapper().readTree(in), Contents.class);
                    }
                }
            }
            throw Failure.of("the service's response is not an agent package");
        }
    }

    @Command(name = "list", description = "List each machine's agent with its version, mode and self-test.")
    static final class ListAgents extends LiveCommand {
        @Parameters(paramLabel = "FLEET", arity = "0..1", description = "the fleet (default: the only one)")
        private @Nullable String name;

        @Mixin
        private FleetOption option = new FleetOption();

        @Option(
                names = "--only",
                paramLabel = "AGENTS",
                description = "a version, unknown (version), none, report-only or self-test-failed")
        private @Nullable String only;

        @Override
        int run(Deployment deployment) {
            Listing<MachineRow> rows =
                    deployment.fleet(option.or(name)).list(JsonApi.with("/inventory", "agent", only), MachineRow.class);
            return print(rows, () -> AgentText.table(rows.items()).print("No machines match."));
        }
    }

    @Command(name = "unverified", description = "List the servers that could not enrol, because the fleet lacks them.")
    static final class ListUnverified extends LiveCommand {
        @Parameters(paramLabel = "FLEET", arity = "0..1", description = "the fleet (default: the only one)")
        private @Nullable String name;

        @Mixin
        private FleetOption option = new FleetOption();

        /// The list is shorter than a page.
        record Unverified(List<UnverifiedMachine> items) {}

        @Override
        int run(Deployment deployment) {
            FleetApi fleet = deployment.fleet(option.or(name));
            JsonNode list = deployment.connection().api(Service.LICENSING).get(fleet.path("/unverified-machines"));
            return print(
                    list,
                    () -> AgentText.printUnverified(
                            Responses.read(list, Unverified.class).items()));
        }
    }
}
