package io.hotfleet.cli.command;

import io.hotfleet.stack.Home;
import io.hotfleet.stack.supervisor.OrphanReaper;
import io.hotfleet.stack.supervisor.SupervisorClient;
import io.hotfleet.stack.supervisor.SystemdUnit;
import io.hotfleet.stack.terminal.Messages;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/// Ends whatever runs.
@Command(
        name = "down",
        mixinStandardHelpOptions = true,
        description =
                "Stop PostgreSQL and the services, including any that a killed command left running. Data is kept.")
final class DownCommand implements Callable<Integer> {
    @Override
    public Integer call() {
        Home home = Home.current();
        SystemdUnit unit = SystemdUnit.of(home);
        unit.otherUserHint().ifPresent(Messages::print);
        unit.awaitStart();
        Optional<SupervisorClient> supervisor = SupervisorClient.find(home);
        supervisor.ifPresent(SupervisorClient::stop);
        boolean anyOrphan = OrphanReaper.reap(home);
        Messages.print(supervisor.isPresent() || anyOrphan ? "stopped" : "the local stack is not running");
        if (unit.failure().isPresent()) {
            Messages.print(
                    "the systemd unit failed to start; if it is still retrying, run: sudo systemctl stop hotfleet");
        }
        return 0;
    }
}
