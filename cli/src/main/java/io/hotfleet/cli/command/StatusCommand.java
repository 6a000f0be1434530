package io.hotfleet.cli.command;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.cli.connection.Connection;
import io.hotfleet.cli.doctor.SchedulingCheck;
import io.hotfleet.cli.vendor.LocalVendorData;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.server.BackupState;
import io.hotfleet.stack.server.FreeSpace;
import io.hotfleet.stack.supervisor.StackStatus;
import io.hotfleet.stack.supervisor.SupervisorClient;
import io.hotfleet.stack.supervisor.SystemdUnit;
import io.hotfleet.stack.terminal.Messages;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Shows what runs.
@Command(
        name = "status",
        mixinStandardHelpOptions = true,
        description =
                "Show the address, process, health and memory of each part of the local stack, and its last backup.",
        footer = {
            "",
            "Exits with 0 if everything is ready, and with 1 otherwise, or if a fleet is not scheduled, the disk is full, or a backup, the certificate or the settings need attention."
        })
final class StatusCommand implements Callable<Integer> {
    @Option(names = "--json", description = "print JSON")
    private boolean json;

    @Override
    public Integer call() throws JsonProcessingException {
        Optional<SupervisorClient> supervisor = SupervisorClient.find(Home.current());
        Optional<StackStatus> status = supervisor.flatMap(SupervisorClient::status);
        FreeSpace space = FreeSpace.of(Home.current());
        space.warning().ifPresent(Messages::print);
        SystemdUnit unit = SystemdUnit.of(Home.current());
        unit.otherUserHint().ifPresent(Messages::print);
        if (status.isEmpty()) {
            unit.failure().ifPresent(reason -> Messages.print("the systemd unit did not start: " + reason));
            Messages.print("the local stack is not running");
            return 1;
        }
        if (status.get().healthy()) {
            LocalVendorData.warnIfOutOfDate();
        }
        Optional<String> unscheduled = status.get().healthy() ? unscheduled() : Optional.empty();
        BackupState backup = backup(status.get());
        if (json) {
            JsonMapper mapper = JsonMapper.builder()
                    .enable(SerializationFeature.INDENT_OUTPUT)
                    .build();
            ObjectNode shown = mapper.valueToTree(status.get());
            shown.put("diskFull", space.isFull());
            shown.put("fleetsUnscheduled", unscheduled.isPresent());
            shown.set("backup", mapper.valueToTree(backup));
            System.out.println(mapper.writeValueAsString(shown));
        } else {
            print(status.get());
            print(backup);
        }
        status.get().problems().forEach(Messages::print);
        unscheduled.ifPresent(trouble -> Messages.print(trouble + "; see the log of patch-service"));
        boolean needsAttention = !status.get().problems().isEmpty() || space.isFull() || unscheduled.isPresent();
        return status.get().healthy() && !needsAttention ? 0 : 1;
    }

    private static BackupState backup(StackStatus status) {
        return status.members().stream().anyMatch(member -> member.state().equals(StackStatus.EXTERNAL))
                ? BackupState.without(BackupState.Schedule.EXTERNAL_DATABASE)
                : BackupState.of(Home.current(), Instant.now());
    }

    private static void print(BackupState backup) {
        String text =
                switch (backup.schedule()) {
                    case ON ->
                        backup.newest() == null
                                ? "none in the backup folder; by default, daily backups begin once there is a real fleet"
                                : "%s, %s".formatted(backup.newestAt(), backup.newest());
                    case OFF -> "turned off; hotfleet up --backup-every 1d turns them on";
                    case EXTERNAL_DATABASE -> "none; back up your own PostgreSQL with its tools";
                };
        System.out.printf("last scheduled backup  %s%n", text);
    }

    private static Optional<String> unscheduled() {
        if (!Connection.isReady(Home.current(), Service.PATCH)) {
            return Optional.empty();
        }
        try (Connection local = Connection.local(Home.current())) {
            return new SchedulingCheck(local.api(Service.PATCH)).trouble();
        }
    }

    private static void print(StackStatus status) {
        System.out.printf("%-18s %-10s %-24s %8s %12s %s%n", "member", "state", "address", "process", "memory", "log");
        for (StackStatus.Member member : status.members()) {
            System.out.printf(
                    "%-18s %-10s %-24s %8d %8d MiB %s%n",
                    member.name(), member.state(), member.address(), member.pid(), member.residentMiB(), member.log());
        }
        System.out.printf(
                "supervisor             process %d, %s%n",
                status.supervisorPid(),
                status.stays() ? "runs until hotfleet down" : "stops when the last command that uses it exits");
        if (status.training() != null) {
            print(status.training());
        }
    }

    private static void print(StackStatus.Training training) {
        String state = training.state().equals(StackStatus.Training.RUNNING)
                ? "process %d is creating start caches at the lowest priority".formatted(training.pid())
                : "failed, so the services start more slowly; it runs again after the next start";
        System.out.printf("training               %s; see %s%n", state, training.log());
    }
}
