package io.hotfleet.cli.live;

import io.hotfleet.access.Onboarding.UnverifiedMachine;
import io.hotfleet.api.AgentCondition;
import io.hotfleet.api.AgentCounts;
import io.hotfleet.api.AgentStatus;
import io.hotfleet.api.FleetOverview;
import io.hotfleet.api.MachineRow;
import io.hotfleet.domain.message.Message;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// What agents report about themselves, as text.
final class AgentText {
    private AgentText() {}

    static Table table(List<MachineRow> rows) {
        Table table = new Table("MACHINE", "VERSION", "MODE", "LAST SEEN", "SELF-TEST", "CONDITION");
        for (MachineRow row : rows) {
            AgentStatus agent = row.agent();
            String condition = row.condition() == null
                    ? ""
                    : Terminal.message(Message.joined("; ", row.condition().lines()));
            if (agent == null) {
                table.add(
                        row.machine(),
                        row.has(MachineRow.Contact.NEVER) ? "" : AgentCounts.UNKNOWN,
                        "",
                        MachineCommand.lastSeen(row),
                        "",
                        condition);
            } else {
                table.add(
                        row.machine(),
                        agent.version(),
                        Terminal.word(agent.mode()),
                        MachineCommand.lastSeen(row),
                        selfTest(agent.selfTest()),
                        condition);
            }
        }
        return table.compact();
    }

    static void printUnverified(List<UnverifiedMachine> machines) {
        Table table = new Table("MACHINE", "PRODUCT", "CLUSTER", "HARDWARE ID", "LAST ATTEMPT");
        for (UnverifiedMachine one : machines) {
            table.add(one.machine(), one.product(), one.cluster(), one.hardwareId(), Terminal.time(one.lastSeen()));
        }
        table.print("No server has been refused.");
        if (!machines.isEmpty()) {
            Terminal.line(
                    "Anyone who has an agent package can claim a name. If a server is yours, add it to your files,");
            Terminal.line(
                    "run 'hotfleet apply', and install its agent again. The same package works until it expires.");
        }
    }

    /// The lines of `machine show`.
    static void print(@Nullable AgentStatus agent) {
        if (agent == null) {
            return;
        }
        Terminal.field(
                "Agent",
                "%s, mode %s%s%s"
                        .formatted(
                                agent.version(),
                                Terminal.word(agent.mode()),
                                agent.observes() ? "" : ", no health signals",
                                agent.reconnectScript() ? ", with a reconnect script" : ""));
        Terminal.field("Self-test", selfTest(agent.selfTest()));
        if (agent.selfTest() != null) {
            agent.selfTest().failures().forEach(one -> Terminal.field("", one.check() + ": " + one.detail()));
            agent.selfTest().warnings().forEach(one -> Terminal.field("Warning", one.check() + ": " + one.detail()));
        }
    }

    static void printCondition(@Nullable AgentCondition condition) {
        if (condition != null) {
            condition.lines().forEach(line -> Terminal.field("Condition", Terminal.message(line)));
            printDiagnoses(condition.diagnoses());
        }
    }

    static void printDiagnoses(List<Message> diagnoses) {
        diagnoses.forEach(one -> Terminal.field("Diagnosis", Terminal.message(one)));
    }

    /// The lines of `fleet show`.
    static void print(FleetOverview overview) {
        AgentCounts agents = overview.agents();
        Terminal.field(
                "Agents",
                agents.versions().stream()
                                .map(one -> "%d of version %s".formatted(one.machines(), one.version()))
                                .collect(Collectors.joining(", "))
                        + (agents.reportOnly() > 0 ? "; %d report-only".formatted(agents.reportOnly()) : ""));
    }

    private static String selfTest(AgentStatus.@Nullable SelfTest test) {
        if (test == null) {
            return "not run yet";
        }
        return test.failed() == 0
                ? "%d passed, %d skipped".formatted(test.passed(), test.skipped())
                        + test.warnings().stream()
                                .map(one -> "; warning: " + one.check())
                                .collect(Collectors.joining())
                : Terminal.explained(
                        test.failed() + " failed",
                        Deployment.some(test.failures().stream()
                                .map(AgentStatus.FailedCheck::check)
                                .toList()));
    }
}
