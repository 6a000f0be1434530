package io.hotfleet.domain.fleet;

import io.hotfleet.domain.Kb;
import io.hotfleet.domain.Spelling;
import io.hotfleet.domain.application.ApplicationEntry;
import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.domain.cluster.PlacementLists;
import io.hotfleet.windows.HostName;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// The values that a [PolicySetting] accepts. Files, requests and forms all take their limits from
/// here, and switch over these types instead of over the settings.
@NullMarked
public sealed interface SettingType<T> {
    /// @param faults takes a JSON pointer within the value, and what is wrong there
    default void check(T value, BiConsumer<String, String> faults) {}

    /// Returns the live value if the stated one is only the way in which a fleet file spells it.
    default T respelled(T stated, T live) {
        return stated;
    }

    /// Whether the text is one of the words of a choice, or a misspelling of one.
    default boolean resembles(String text) {
        return false;
    }

    record Choice<E extends Enum<E>>(List<E> constants) implements SettingType<E> {
        Choice(E[] constants) {
            this(List.of(constants));
        }

        public List<String> words() {
            return constants.stream().map(PolicySetting::word).toList();
        }

        /// @param word one of [#words]
        public E constant(String word) {
            return constants.get(words().indexOf(word));
        }

        @Override
        public boolean resembles(String text) {
            String letters = text.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}]", "");
            return Spelling.nearest(letters, words()).isPresent();
        }
    }

    record Flag() implements SettingType<Boolean> {}

    /// A whole number from 0.
    record Count(int max) implements SettingType<Integer> {
        @Override
        public void check(Integer value, BiConsumer<String, String> faults) {
            if (value < 0 || value > max) {
                faults.accept("", String.format(Locale.ROOT, "%d is not between 0 and %,d", value, max));
            }
        }
    }

    /// A duration such as `2h` in a fleet file or a form, and a number of minutes everywhere else.
    record Minutes() implements SettingType<Integer> {
        @Override
        public void check(Integer value, BiConsumer<String, String> faults) {
            new Count(Policy.MINUTES_MAX).check(value, faults);
        }
    }

    /// A list of texts.
    ///
    /// @param expected describes the pattern to a user
    record Texts(int max, Pattern pattern, String expected, String example) implements SettingType<List<String>> {
        public static final Texts KBS =
                new Texts(Policy.EXCLUDED_MAX, Kb.PATTERN, "a KB number such as KB5066131", "KB5066131");
        public static final Texts EVENTS = new Texts(
                Policy.EVERYDAY_MAX,
                Pattern.compile("(?=.{1,160}$)(?![0-9 ]+$)[^/*?:]+(/[0-9]{1,10}(/[^*?]+)?)?"),
                "an event's SOURCE or SOURCE/ID, such as MSSQLSERVER/17806, or a program such as backup.exe",
                "MSSQLSERVER/17806");

        public static final Texts SERVICES = new Texts(
                Policy.ALLOWED_OUTAGES_MAX,
                Pattern.compile(HostName.SPELLING),
                "the name of a cluster or a group, or domain-controllers",
                "domain-controllers");

        public boolean accepts(String text) {
            return pattern.matcher(text).matches();
        }

        @Override
        public void check(List<String> texts, BiConsumer<String, String> faults) {
            if (texts.size() > max || !texts.stream().allMatch(text -> text != null && accepts(text))) {
                faults.accept("", "must list at most %d entries, each %s".formatted(max, expected));
            }
        }
    }

    record Rings() implements SettingType<List<Policy.Ring>> {
        @Override
        public void check(List<Policy.Ring> rings, BiConsumer<String, String> faults) {
            if (rings.size() > Policy.RINGS_MAX) {
                faults.accept("", "at most %d rings are accepted".formatted(Policy.RINGS_MAX));
                return;
            }
            for (RingRules.Fault fault : RingRules.check(rings)) {
                faults.accept(fault.ring() < 0 ? "" : "/" + fault.ring() + "/" + fault.field(), fault.detail());
            }
        }

        /// A file calls a ring without a name by its number.
        @Override
        public List<Policy.Ring> respelled(List<Policy.Ring> stated, List<Policy.Ring> live) {
            return IntStream.range(0, stated.size())
                    .mapToObj(number -> {
                        Policy.Ring ring = stated.get(number);
                        boolean nameless =
                                number < live.size() && live.get(number).name() == null;
                        return nameless && Integer.toString(number).equals(ring.name()) ? ring.named(null) : ring;
                    })
                    .toList();
        }
    }

    record Orders() implements SettingType<List<Policy.Order>> {
        @Override
        public void check(List<Policy.Order> orders, BiConsumer<String, String> faults) {
            if (orders.size() > Policy.ORDERS_MAX) {
                faults.accept("", "at most %d entries are accepted".formatted(Policy.ORDERS_MAX));
                return;
            }
            for (int i = 0; i < orders.size(); i++) {
                Policy.Order order = Objects.requireNonNullElse(orders.get(i), new Policy.Order(null, null));
                String at = "/" + i;
                RingRules.checkNames(order.first()).ifPresent(detail -> faults.accept(at + "/first", detail));
                RingRules.checkNames(order.then()).ifPresent(detail -> faults.accept(at + "/then", detail));
            }
        }
    }

    /// A fleet file states them on its servers and under `failsTogether`.
    record Placements() implements SettingType<List<Placement>> {
        @Override
        public void check(List<Placement> placements, BiConsumer<String, String> faults) {
            PlacementLists.fault(placements).ifPresent(detail -> faults.accept("", detail));
        }
    }

    /// A fleet file states them on its servers and clusters.
    record Applications() implements SettingType<List<ApplicationEntry>> {
        @Override
        public void check(List<ApplicationEntry> entries, BiConsumer<String, String> faults) {
            ApplicationEntry.fault(entries).ifPresent(detail -> faults.accept("", detail));
        }
    }

    record Gate() implements SettingType<FailureGate> {
        @Override
        public void check(FailureGate gate, BiConsumer<String, String> faults) {
            if (gate.isAuto() && !gate.equals(FailureGate.AUTO)) {
                faults.accept(
                        "/auto",
                        "adds no limit; remove it to keep the number or share, because the automatic rules apply in any case");
            }
            if (gate.number() != null && gate.number() < 0) {
                faults.accept("/number", "numbers must not be negative");
            }
            if (gate.sharePercent() != null && !(gate.sharePercent() >= 0 && gate.sharePercent() <= 100)) {
                faults.accept("/sharePercent", "a share must be between 0 and 100");
            }
        }

        @Override
        public FailureGate respelled(FailureGate stated, FailureGate live) {
            return stated.equals(live.withSomeLimit()) ? live : stated;
        }
    }

    record Checks() implements SettingType<List<HealthCheck>> {
        @Override
        public void check(List<HealthCheck> checks, BiConsumer<String, String> faults) {
            if (checks.size() > HealthCheck.CHECKS_MAX) {
                faults.accept("", "at most %d checks are accepted".formatted(HealthCheck.CHECKS_MAX));
                return;
            }
            for (int i = 0; i < checks.size(); i++) {
                String at = "/" + i;
                checks.get(i).fault(checks.subList(0, i)).ifPresent(fault -> faults.accept(at, fault));
            }
        }
    }

    record Steps() implements SettingType<List<UpdateStep>> {
        public static final String NEED_COMMANDS =
                "cannot be combined with installer: external, because steps run only around Hotfleet's own commands; remove one of the two";

        @Override
        public void check(List<UpdateStep> steps, BiConsumer<String, String> faults) {
            if (steps.size() > UpdateStep.STEPS_MAX) {
                faults.accept("", "at most %d steps are accepted".formatted(UpdateStep.STEPS_MAX));
                return;
            }
            for (int i = 0; i < steps.size(); i++) {
                String at = "/" + i;
                Objects.requireNonNullElse(steps.get(i), new UpdateStep("", null, null, null, null))
                        .fault(steps.subList(0, i))
                        .ifPresent(fault -> faults.accept(at, fault));
            }
        }
    }

    record Tables() implements SettingType<TableChoices> {
        @Override
        public void check(TableChoices tables, BiConsumer<String, String> faults) {
            tables.fault().ifPresent(detail -> faults.accept("", detail));
        }

        /// A reading sorts the entries, and drops those that have no effect.
        @Override
        public TableChoices respelled(TableChoices stated, TableChoices live) {
            return stated.sameAs(live) ? live : stated;
        }
    }

    /// The settings about time. They refer to each other, so [ScheduleRules] checks them together.
    sealed interface Timing<T> extends SettingType<T> {}

    record Zone() implements Timing<String> {
        /// A file's Windows name of a zone is read as its IANA name.
        @Override
        public String respelled(String stated, String live) {
            return stated.equals(ScheduleText.zone(live)) ? live : stated;
        }
    }

    /// The text of a schedule, or its name.
    record Schedule() implements Timing<String> {}

    record Schedules() implements Timing<Map<String, String>> {}

    /// A [Schedule] by the name of a ring.
    ///
    /// @param ringField under which a fleet file states it on each ring
    record WindowsByRing(String ringField) implements Timing<Map<String, String>> {}

    record Freezes() implements Timing<List<Freeze>> {}
}
