package io.hotfleet.simulator.fleet.node;

import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.node.workflow.Fault;
import io.hotfleet.node.workflow.NodeInput;
import io.hotfleet.node.workflow.Vbs;
import io.hotfleet.postgres.Statements;
import io.hotfleet.simulator.fleet.FleetService.Present;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// A node owns its VBS and its connection to Arc, so a file or an event that changes these facts gives it inputs.
@NullMarked
@ApplicationScoped
public class FactInputs {

    private static final String DECLARED =
            "select node, declared_vbs, declared_arc from live_link where fleet = $1 and declared_vbs is not null";
    private static final String DECLARE = """
            insert into live_link (fleet, node, seq, told, declared_vbs, declared_arc) values ($1, $2, 0, '', $3, $4)
            on conflict (fleet, node) do update set declared_vbs = $3, declared_arc = $4""";

    private static final Instant NO_END = Instant.parse("9999-12-31T23:59:59Z");

    private final Statements sql;
    private final InputLog log;

    FactInputs(Statements sql, InputLog log) {
        this.sql = sql;
        this.log = log;
    }

    private record Declared(String vbs, String arc) {}

    /// VBS starts and stops with the node's next restart.
    public static List<InputForm> of(Map<Fact, String> changed) {
        return NodeInput.ofFacts(changed).stream()
                .map(input -> switch (input) {
                    case NodeInput.VbsSwitched(Vbs.Enabler enabler, boolean on) -> InputForm.vbs(enabler, on);
                    case NodeInput.Injected(Fault fault, int value) -> InputForm.fault(fault, value);
                    case NodeInput.Healed(Fault fault) -> InputForm.heal(fault);
                    case NodeInput.Entitled _ -> InputForm.entitlement(NO_END);
                    default -> throw new IllegalStateException("A change of facts cannot cause " + input);
                })
                .toList();
    }

    /// Gives each node what the files have changed since they were last applied. What happened to the node in the
    /// meantime otherwise stays, as it does in the other services. Blocks.
    public void declare(Present present, Map<String, Facts> machines) {
        long fleet = present.fleet().number();
        Map<String, Declared> stored = new HashMap<>();
        sql.query(DECLARED, fleet)
                .forEach(row -> stored.put(row.getString(0), new Declared(row.getString(1), row.getString(2))));
        machines.forEach((node, facts) -> present.fleet().find(node).ifPresent(place -> {
            Declared before = stored.getOrDefault(
                    node, new Declared(present.fleet().firstVbs(place).fact(), "connected"));
            Map<Fact, String> changed = new HashMap<>();
            Map.of(Fact.VBS, before.vbs(), Fact.ARC, before.arc()).forEach((fact, old) -> {
                String value = facts.values().getOrDefault(fact, Facts.UNKNOWN);
                if (!value.equals(Facts.UNKNOWN) && !value.equals(old)) {
                    changed.put(fact, value);
                }
            });
            if (!changed.isEmpty()) {
                InputLog.Key key = new InputLog.Key(fleet, node);
                of(changed).forEach(input -> log.append(key, present.nowSeconds(), input, null, true));
                sql.query(
                        DECLARE,
                        fleet,
                        node,
                        changed.getOrDefault(Fact.VBS, before.vbs()),
                        changed.getOrDefault(Fact.ARC, before.arc()));
            }
        }));
    }
}
