package io.hotfleet.planner.entitlement;

import io.hotfleet.domain.time.Minutes;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// A fleet's entitlements by machine and time. Immutable; equal ones are one instance.
public final class Entitlements {
    public static final Entitlements NONE = new Entitlements(new Entitlement[0][], 0);

    private static final Entitlement[] NEVER_ANY = {};

    private final Entitlement[][] byMachine;
    private final int revision;

    /// One machine's entitlement from a moment on.
    public record Entry(int machine, Entitlement entitlement) {}

    private Entitlements(Entitlement[][] byMachine, int revision) {
        this.byMachine = byMachine;
        this.revision = revision;
    }

    /// The fleet's count of changes that is contained.
    public int revision() {
        return revision;
    }

    /// The same with further entries; one of the same machine and `from` replaces the other.
    public Entitlements with(List<Entry> entries, int newRevision) {
        Addition addition = new Addition(this);
        entries.forEach(addition::add);
        return addition.result(newRevision);
    }

    /// Takes entries one by one. Most machines have the same as others: they share it.
    public static final class Addition {
        private final Map<List<Entitlement>, Entitlement[]> shared = new HashMap<>();
        private Entitlement[][] byMachine;

        public Addition(Entitlements held) {
            byMachine = held.byMachine.clone();
        }

        public void add(Entry entry) {
            int machine = entry.machine();
            if (machine >= byMachine.length) {
                byMachine = Arrays.copyOf(byMachine, machine + machine / 2 + 1);
            }
            Entitlement[] all = merged(byMachine[machine], entry.entitlement());
            byMachine[machine] = shared.computeIfAbsent(List.of(all), unused -> all);
        }

        /// The result shares the table instead of copying it: do not use it after a further [#add].
        public Entitlements result(int revision) {
            return new Entitlements(byMachine, revision);
        }
    }

    /// The gates, without the baseline, that keep the machine from hotpatching at a minute; empty where none does.
    public List<Gate> gates(int machine, long minute) {
        Entitlement latest = latest(machine, minute);
        return latest == null ? Entitlement.gatesWithout() : latest.gatesAt(minute);
    }

    /// The machine's last entitlement that has begun by a minute, expired or not; null if there is none.
    public Entitlement latest(int machine, long minute) {
        Entitlement[] own = own(machine);
        for (int i = own.length - 1; i >= 0; i--) {
            if (own[i].from() <= minute) {
                return own[i];
            }
        }
        return null;
    }

    /// The first minute after this one in which the machine's entitlement expires or another begins; or NEVER.
    public long nextChange(int machine, long minute) {
        Entitlement[] own = own(machine);
        long next = Minutes.NEVER;
        for (int i = own.length - 1; i >= 0; i--) {
            if (own[i].from() <= minute) {
                return own[i].until() > minute ? Math.min(next, own[i].until()) : next;
            }
            next = own[i].from();
        }
        return next;
    }

    private Entitlement[] own(int machine) {
        return machine < byMachine.length && byMachine[machine] != null ? byMachine[machine] : NEVER_ANY;
    }

    /// All of one machine's, in order of `from`.
    public List<Entitlement> of(int machine) {
        return List.of(own(machine));
    }

    private static Entitlement[] merged(Entitlement[] own, Entitlement added) {
        if (own == null) {
            return new Entitlement[] {added};
        }
        Map<Long, Entitlement> byFrom = new HashMap<>();
        for (Entitlement one : own) {
            byFrom.put(one.from(), one);
        }
        byFrom.put(added.from(), added);
        Entitlement[] all = byFrom.values().toArray(new Entitlement[0]);
        Arrays.sort(all, (a, b) -> Long.compare(a.from(), b.from()));
        return all;
    }
}
