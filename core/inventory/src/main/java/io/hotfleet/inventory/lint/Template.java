package io.hotfleet.inventory.lint;

import io.hotfleet.inventory.document.Row;
import io.hotfleet.inventory.document.Value;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/// Resources of an ARM template, which is also what Bicep becomes: nested ones and nested deployments included.
/// Conditions and loops are not evaluated: each resource counts once, as if it were deployed.
final class Template {
    private static final int NESTED_MAX = 10;
    private static final String DEPLOYMENT = "microsoft.resources/deployments";

    private final LintedResources resources;

    Template(LintedResources resources) {
        this.resources = resources;
    }

    void read(Value.Mapping template) {
        read(template, new Expressions(new Row(template)), 0);
    }

    private void read(Value.Mapping template, Expressions expressions, int depth) {
        if (depth > NESTED_MAX) {
            throw template.place().invalid("lies more than " + NESTED_MAX + " deployments deep");
        }
        for (Value.Mapping resource : children(template)) {
            resource(resource, "", "", expressions, depth);
        }
    }

    /// A list, or as of language version 2.0 an object of them by symbolic name.
    private static List<Value.Mapping> children(Value.Mapping parent) {
        List<? extends Value> items =
                switch (new Row(parent).value("resources")) {
                    case Value.Sequence list -> list.items();
                    case Value.Mapping byName -> List.copyOf(byName.fields().values());
                    case null, default -> List.of();
                };
        return items.stream()
                .filter(Value.Mapping.class::isInstance)
                .map(Value.Mapping.class::cast)
                .toList();
    }

    private void resource(
            Value.Mapping resource, String parentType, String parentName, Expressions expressions, int depth) {
        Row row = new Row(resource);
        String own = row.text("type");
        Value named = row.value("name");
        if (own == null || named == null || Boolean.TRUE.equals(row.flag("existing"))) {
            resources.passOver(own == null ? "without type" : own.toLowerCase(Locale.ROOT));
            return;
        }
        String type = own.contains(".") || parentType.isEmpty() ? own : parentType + "/" + own;
        String name = parentName.isEmpty() || own.contains(".")
                ? expressions.name(named)
                : parentName + "/" + expressions.name(named);
        if (type.equalsIgnoreCase(DEPLOYMENT)) {
            nested(row, expressions, depth);
        } else {
            resources.body(type, name, resource, true, expressions);
        }
        for (Value.Mapping child : children(resource)) {
            resource(child, type, name, expressions, depth);
        }
    }

    /// A nested deployment has parameters of its own only where it says so.
    private void nested(Row deployment, Expressions outer, int depth) {
        if (deployment.value("properties", "template") instanceof Value.Mapping inner) {
            String scope = deployment.text("properties", "expressionEvaluationOptions", "scope");
            boolean own = "inner".equalsIgnoreCase(scope);
            read(inner, own ? new Expressions(new Row(inner), handed(deployment)) : outer, depth + 1);
        } else {
            resources.note(outer.name(deployment.value("name")) + ": its template is linked, it is not checked");
        }
    }

    private static Set<String> handed(Row deployment) {
        return deployment.rows("properties", "parameters").stream()
                .flatMap(parameters -> parameters.keys().stream())
                .collect(Collectors.toSet());
    }
}
