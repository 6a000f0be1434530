package io.hotfleet.inventory.fleetfile;

import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.fleet.HotpatchModel;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.ScenarioFigure;
import io.hotfleet.domain.fleet.UpdateFault;
import io.hotfleet.inventory.FleetRings;
import io.hotfleet.inventory.Scenario;
import io.hotfleet.inventory.document.Value;
import java.time.YearMonth;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The period of a scenario, and what is expected of it.
@NullMarked
final class ScenarioSection {
    private static final int MONTHS_MAX = 24;
    private static final int FAULTY_MAX = 100;
    private static final int NAMES_MAX = 10_000;
    private static final List<String> FIELDS =
            List.of("from", "to", "seed", "faulty", "model", "expect", "doesNotReconnect", "reconnectScripts");
    private static final Pattern MONTH = Pattern.compile("20[0-9]{2}-(0[1-9]|1[0-2])");
    private static final String MONTH_ACCEPTED = "a month such as 2026-10";
    private static final Pattern ANY_TEXT = Pattern.compile(".{1,200}");
    private static final String FAULTY_ACCEPTED = "an update such as KB5131077 or KB5131077:leak@sql-server+6h";

    private ScenarioSection() {}

    static Scenario read(Value value) {
        Value.Mapping section = value.mapping(FIELDS);
        Map<String, Value> fields = section.fields();
        Value first = section.require("from", MONTH_ACCEPTED);
        Value last = fields.getOrDefault("to", first);
        YearMonth from = YearMonth.parse(first.text(MONTH, MONTH_ACCEPTED));
        YearMonth to = YearMonth.parse(last.text(MONTH, MONTH_ACCEPTED));
        YearMonth latest = from.plusMonths(MONTHS_MAX - 1);
        if (to.isBefore(from) || to.isAfter(latest)) {
            throw last.notAccepted("a month from " + from + " to " + latest);
        }
        Value seed = fields.get("seed");
        Value faulty = fields.get("faulty");
        Value model = fields.get("model");
        Value expect = fields.get("expect");
        Value applications = fields.get("doesNotReconnect");
        Value scripts = fields.get("reconnectScripts");
        return new Scenario(
                value.place().fileAndLine(),
                from,
                to,
                seed == null ? FleetRings.DEFAULT_SEED : seed.integer(0, Integer.MAX_VALUE),
                faulty == null ? List.of() : faulty(faulty),
                model == null ? HotpatchModel.SCENARIO_DEFAULT : model(model),
                expect == null ? Map.of() : limits(expect),
                new Scenario.Reconnecting(
                        applications == null ? List.of() : applications(applications),
                        scripts == null ? List.of() : machines(scripts)),
                List.of());
    }

    private static List<Scenario.Named> applications(Value value) {
        List<Value> items =
                value instanceof Value.Scalar ? List.of(value) : value.list(NAMES_MAX, "a list of applications");
        return items.stream()
                .map(item -> new Scenario.Named(item.place().fileAndLine(), MachineEntry.label(item)))
                .toList();
    }

    private static List<Scenario.Named> machines(Value value) {
        return GroupEntry.names(value, NAMES_MAX).stream()
                .map(member -> new Scenario.Named(member.place().fileAndLine(), member.name()))
                .toList();
    }

    private static List<Scenario.Faulty> faulty(Value value) {
        List<Value> items = value instanceof Value.Scalar ? List.of(value) : value.list(FAULTY_MAX, FAULTY_ACCEPTED);
        return items.stream().map(ScenarioSection::faultyUpdate).toList();
    }

    private static Scenario.Faulty faultyUpdate(Value item) {
        String text = item.text(ANY_TEXT, FAULTY_ACCEPTED);
        try {
            UpdateFault.parse("faulty", text);
        } catch (InvalidInput e) {
            throw item.place().invalid(e.violations().getFirst().detail());
        }
        return new Scenario.Faulty(item.place().fileAndLine(), text);
    }

    private static HotpatchModel model(Value value) {
        List<HotpatchModel> models = List.of(HotpatchModel.values());
        List<String> words = models.stream().map(PolicySetting::word).toList();
        return models.get(words.indexOf(value.choice(words)));
    }

    private static Map<ScenarioFigure, Long> limits(Value value) {
        Map<String, Value> stated = value.mapping(Stream.of(ScenarioFigure.values())
                        .map(ScenarioFigure::key)
                        .toList())
                .fields();
        Map<ScenarioFigure, Long> limits = new EnumMap<>(ScenarioFigure.class);
        for (ScenarioFigure figure : ScenarioFigure.values()) {
            Value limit = stated.get(figure.key());
            if (limit != null) {
                limits.put(figure, (long) limit.integer(0, Integer.MAX_VALUE));
            }
        }
        return limits;
    }
}
