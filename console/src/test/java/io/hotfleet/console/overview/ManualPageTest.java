package io.hotfleet.console.overview;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ManualPageTest {
    @Test
    void linksLeadOnlyToPagesAndAnchorsThatAreServed() {
        String html = ManualPage.html("integrations/slots.md", """
                <!-- Generated -->
                # The `apply` command, today
                ## Limits
                ## Limits
                [rules](../rules.md#rings), [values](../../k8s/chart/values.yaml),
                [the `Main` class](../../cli/Main.java) and <GROUP>
                """);

        assertThat(html)
                .contains("id=\"the-apply-command-today\"", "id=\"limits\"", "id=\"limits-1\"")
                .contains("<a href=\"/help/manual/rules.md#rings\">rules</a>")
                .contains("<a href=\"/help/manual/source/k8s/chart/values.yaml\">values</a>")
                .contains("the <code>Main</code> class (<code>cli/Main.java</code>) and &lt;GROUP&gt;")
                .doesNotContain("Generated");
    }
}
