package io.hotfleet.cli.command;

import io.hotfleet.cli.azure.AzureMachine;
import io.hotfleet.cli.azure.Journal;
import io.hotfleet.cli.azure.MachineSetting;
import io.hotfleet.cli.azure.Permissions;
import io.hotfleet.cli.azure.WritePlan;
import io.hotfleet.cli.wave.WavePlan;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.client.InputFile;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The commands that talk to Azure.
@Command(
        name = "azure",
        mixinStandardHelpOptions = true,
        description = "Read a fleet from Azure, plan update waves, and turn hotpatching on or off.",
        footer = {
            "",
            "Signs in with the AZURE_* variables, az login or a managed identity. See docs/integrations/azure.md#sign-in."
        },
        subcommands = {AzureConnectCommand.class, AzurePlanCommand.class})
final class AzureCommand {
    /// What all writes ask for.
    static final class WriteOptions {
        @Option(names = "--apply", description = "send the requests instead of only showing them")
        private boolean apply;

        @Option(
                names = "--max",
                paramLabel = "N",
                defaultValue = "20",
                description = "change nothing if more machines than this would change (default: ${DEFAULT-VALUE})")
        private int machinesMax;

        @Mixin
        private AzureOptions azure;

        void run(BiConsumer<WritePlan, List<AzureMachine>> planner) {
            azure.use((arm, subscriptions) -> {
                WritePlan plan = new WritePlan(arm);
                planner.accept(plan, AzureMachine.all(subscriptions));
                plan.describe(System.out::println);
                if (plan.machines() == 0) {
                    System.out.println("Nothing to change.");
                } else if (apply) {
                    Journal journal = new Journal(azure.folder().resolve("writes.jsonl"));
                    plan.apply(machinesMax, journal, System.out::println);
                    System.out.println("Machines changed: " + plan.machines() + ". Journal: " + journal.file());
                } else {
                    System.out.println(
                            "Dry run. Machines to change: " + plan.machines() + ". To change them, add --apply"
                                    + (plan.machines() > machinesMax ? " --max " + plan.machines() : ""));
                }
            });
        }
    }

    /// What `enable` and `disable` share.
    static final class SwitchOptions {
        static final String FOOTER =
                "Azure virtual machines have only the opt-in. Each request is awaited for up to 20 minutes, and its result is read back. The first failure stops the command with exit code 1; running it again is safe.";

        @Parameters(
                paramLabel = "MACHINE",
                arity = "1..*",
                description = "a host name, resource name or resource id; @FILE for a list with one per line")
        private List<String> machines;

        @Option(
                names = "--only",
                paramLabel = "SETTING",
                description = "change only the licence or only the opt-in: licence or opt-in (default: both)")
        private String only;

        @Mixin
        private WriteOptions write;

        void run(String wanted, MachineSetting... inOrder) {
            List<MachineSetting> settings = Stream.of(inOrder)
                    .filter(setting -> only == null || only.equals(setting.toString()))
                    .toList();
            if (settings.isEmpty()) {
                throw Failure.badInput("--only must be licence or opt-in, but is " + only);
            }
            List<String> names = InputFile.expanded(machines);
            write.run((plan, all) ->
                    AzureMachine.named(names, all).forEach(machine -> plan.hotpatching(machine, settings, wanted)));
        }
    }

    @Command(
            mixinStandardHelpOptions = true,
            description = "Show the identity's permissions, and warn about unnecessary ones.",
            footer =
                    "Roles on resource groups, role conditions and deny assignments are not evaluated. Exits with 1 if the identity cannot read all machines of a subscription.")
    void permissions(@Mixin AzureOptions azure) {
        azure.use((arm, subscriptions) -> {
            System.out.println("Signed in as " + arm.identity());
            boolean enough = true;
            for (String subscription : subscriptions.ids()) {
                Permissions permissions = Permissions.of(arm, subscription);
                System.out.println("\nSubscription " + subscription);
                permissions.lines().forEach(line -> System.out.println("  " + line));
                enough &= permissions.readsMachines();
            }
            if (!enough) {
                throw Failure.of("the identity cannot read all machines; give it the Reader role on each subscription");
            }
        });
    }

    @Command(
            mixinStandardHelpOptions = true,
            description = "Enable the hotpatch licence, which Azure may bill, and opt machines in.",
            footer = SwitchOptions.FOOTER)
    void enable(@Mixin SwitchOptions options) {
        options.run(MachineSetting.ENABLED, MachineSetting.LICENCE, MachineSetting.OPT_IN);
    }

    @Command(
            mixinStandardHelpOptions = true,
            description = "Opt machines out of hotpatching, and disable their licence.",
            footer = SwitchOptions.FOOTER)
    void disable(@Mixin SwitchOptions options) {
        options.run(MachineSetting.DISABLED, MachineSetting.OPT_IN, MachineSetting.LICENCE);
    }

    @Command(mixinStandardHelpOptions = true, description = "Tag machines so that the schedules of a plan select them.")
    void tag(
            @Parameters(paramLabel = "FILE", description = "the waves.json that azure plan wrote") String file,
            @Mixin WriteOptions write) {
        Map<String, String> tags = WavePlan.tags(InputFile.of(file));
        write.run((plan, all) ->
                AzureMachine.named(tags.keySet(), all).forEach(machine -> plan.tag(machine, tags.get(machine.id()))));
    }
}
