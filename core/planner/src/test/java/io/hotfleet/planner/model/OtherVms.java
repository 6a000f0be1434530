package io.hotfleet.planner.model;

import io.hotfleet.planner.cluster.ReportedVm;
import io.hotfleet.planner.model.HostWorld.Feature;
import io.hotfleet.planner.model.VirtualEstate.Server;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// The virtual machines on the hosts that are no machines of the fleet: foreign ones, and the copy of a guest.
final class OtherVms {
    private final List<Vm> all = new ArrayList<>();

    /// Null if there is none.
    Vm copy;

    static final class Vm {
        final String name;
        final Server host;
        boolean running;

        /// Whether its automatic start action is "Nothing".
        boolean staysOff;

        /// Whether it starts with its host, unless that is broken.
        boolean returns;

        /// Null unless it is a copy.
        Server original;

        boolean isDismissed;

        Vm(String name, Server host, boolean running) {
            this.name = name;
            this.host = host;
            this.running = running;
            this.returns = running;
        }

        ReportedVm reported() {
            return new ReportedVm(name, null, null, running, false, staysOff);
        }
    }

    /// Only hosts that report their guests show them.
    OtherVms(HostWorld world) {
        if (world.has(Feature.DECLARED_PLACEMENTS)) {
            return;
        }
        if (world.has(Feature.FOREIGN_VMS)) {
            world.estate.hosts.forEach(host -> addForeign(host, world.dice));
        }
        if (world.has(Feature.COPY)) {
            addCopy(world.estate, world.dice);
        }
    }

    /// Those that do not return although they should are always fewer than half.
    private void addForeign(Server host, Dice dice) {
        int kind = dice.below(4);
        for (int i = 0; i < 3; i++) {
            Vm vm = new Vm("linux-" + host.number + "-" + i, host, kind != 0);
            vm.staysOff = kind == 1;
            vm.returns = kind == 2 || (kind == 3 && i > 0);
            all.add(vm);
        }
    }

    private void addCopy(VirtualEstate estate, Dice dice) {
        dice.find(estate.servers, one -> one.host != null && !one.migrates() && !estate.hosts.contains(one))
                .ifPresent(guest -> dice.find(estate.hosts, host -> !host.equals(guest.host))
                        .ifPresent(host -> {
                            copy = new Vm(guest.name.toUpperCase(Locale.ROOT), host, dice.oneIn(2));
                            copy.original = guest;
                            all.add(copy);
                        }));
    }

    List<Vm> on(Server host) {
        return all.stream().filter(vm -> vm.host.equals(host)).toList();
    }

    boolean hasCopy(Server guest) {
        return copy != null && copy.original.equals(guest);
    }

    /// Whether a copy counts as its original.
    boolean misleads() {
        return copy != null && copy.returns && !copy.isDismissed;
    }
}
