package io.hotfleet.system.reference;

import static io.hotfleet.fixtures.ReferencePage.code;
import static io.hotfleet.fixtures.ReferencePage.plain;

import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.fixtures.ReferencePage;
import io.hotfleet.inventory.fact.SourceField;
import io.hotfleet.inventory.lint.Rule;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The generated pages about input files.
@Tag("unit")
class InputReferenceTest {
    @Test
    void diagnosticCodesAreUpToDate() {
        ReferencePage.of("docs/diagnostics.md", "DiagnosticCode")
                .add("# Diagnostic codes")
                .add("""
                        These are the warnings about [input files](inputs.md#diagnostics) and rehearsals. `{machines}` stands for the
                        machines concerned. Every other placeholder is an entry of `arguments`.""")
                .table(
                        List.of("Code", "Severity", "Message"),
                        Stream.of(DiagnosticCode.values())
                                .map(one -> List.of(
                                        code(one),
                                        one.severity().name(),
                                        plain(one.template().replaceAll("\\{\\w+}", "`$0`"))))
                                .toList())
                .requireUpToDate();
    }

    @Test
    void exportFieldsAreUpToDate() {
        ReferencePage.of("docs/export-fields.md", "SourceField")
                .add("# Fields of exports")
                .add("""
                        Each field that Hotfleet reads either [proves a fact or only suggests it](evidence.md#what-each-field-proves).
                        In the headings of tables, `_` stands for a space.""")
                .table(
                        List.of("Source", "Fields", "Evidence"),
                        Stream.of(SourceField.values())
                                .map(InputReferenceTest::row)
                                .toList())
                .requireUpToDate();
    }

    private static List<String> row(SourceField field) {
        String strength = field.strength().name().toLowerCase(Locale.ROOT).replace('_', ' ');
        return List.of(
                field.origin().title(),
                field.fields().stream().map(ReferencePage::code).collect(Collectors.joining(", ")),
                "**" + strength + "** " + field.reading());
    }

    @Test
    void lintRulesAreUpToDate() {
        ReferencePage.of("docs/lint.md", "Rule by InputReferenceTest")
                .add("""
                        # Lint

                        `hotfleet lint FILE...` finds Azure patch settings that will not deploy, prevent hotpatching or waste a licence. It applies [these rules](#rules).

                        ```
                        $ hotfleet lint examples/template.json
                        examples/template.json:5: error: web-1: Hotpatching needs patchMode AutomaticByPlatform: patchMode is AutomaticByOS (the default of parameter patchMode), enableHotpatching is true [hotpatch-patch-mode]
                        ```

                        An unreadable file gives the exit code 2.

                        ## Files

                        | Source | How to get it |
                        |---|---|
                        | existing machines | an [Azure export](evidence.md#azure-resource-graph) |
                        | ARM template | the file and its parameter files, their folder, or the portal's ZIP download (up to 100 files and 16 MiB); linked templates are not read |
                        | Bicep | `az bicep build --file main.bicep --stdout > main.json` |
                        | Terraform (azurerm, azapi) | `terraform plan -out plan`, then `terraform show -json plan > plan.json` |

                        In a template, an omitted setting has Azure's default. In an export, it is unknown and triggers no rule.

                        Expressions are evaluated from variables, parameter files, defaults and the values passed to modules. A rule that needs any other value is reported as unchecked.
                        A loop counts once, and a resource is skipped only if its condition is always false.

                        A template is checked once for each of its parameter files, which are matched by file name, folder and declared parameters. Secure values, Key Vault
                        references and pipeline tokens such as `#{name}#` stay unchecked.""")
                .add("## Rules")
                .add("""
                        The rules follow the REST specifications of `Microsoft.Compute` and
                        `Microsoft.Maintenance`, Azure's documented limits for maintenance configurations, and the [gates](gates.md).
                        The `terraform-` rules follow the source of the azurerm provider, which makes these checks only during `apply`.
                        They skip state files and the resources that a plan leaves unchanged.""")
                .table(
                        List.of("Rule", "Level", "Reason"),
                        Stream.of(Rule.values())
                                .map(rule ->
                                        List.of(code(rule.id()), rule.level().word(), plain(rule.why()) + "."))
                                .toList())
                .requireUpToDate();
    }
}
