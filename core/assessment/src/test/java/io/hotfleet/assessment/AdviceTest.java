package io.hotfleet.assessment;

import static io.hotfleet.assessment.Results.NOVEMBER;
import static io.hotfleet.assessment.Results.RULES;
import static io.hotfleet.assessment.Results.check;
import static io.hotfleet.assessment.Results.compliance;
import static io.hotfleet.assessment.Results.csv;
import static io.hotfleet.inventory.Sources.aCase;
import static io.hotfleet.inventory.Sources.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.inventory.Source;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Following the advice of a result settles its question. `WorkListCommandsTest` runs the commands.
class AdviceTest {

    private static final Pattern OPTION = Pattern.compile("--column (\\w+=(\"[^\"]*\"|\\w*))");

    @Test
    void buildIsReadWithoutAProductBesideIt() {
        assertThat(compliance(
                        NOVEMBER,
                        csv("name,product", "ORD-APP35,Windows Server 2025 Standard"),
                        aCase("ORD-APP35.registry.json")))
                .containsExactly("ORD-APP35 SUFFICES");
        assertThat(compliance(NOVEMBER, csv("PSComputerName,CurrentBuild,UBR", "a1,20348,5761", "a2,26200,9911")))
                .containsExactly("a1 MISSING", "a2 SUFFICES");
    }

    @Test
    void viewOfConfigurationManagerIsRead() {
        Source file = aCase("configmgr-sql.csv");
        assertThat(compliance(NOVEMBER, new Source(file.name(), file.opener(), List.of("name=Name0"))))
                .isEqualTo(compliance(NOVEMBER, file))
                .containsExactly("ORD-APP60 SUFFICES", "ORD-DC60 SUFFICES");
    }

    @Test
    void collectorComesFirstOnlyIfMuchIsUnknown() {
        assertThat(List.of(aCase("systeminfo.csv"), csv("web-1", "web-2")))
                .map(file -> check(NOVEMBER, file).workList().getFirst().command())
                .allMatch(command -> command.contains("Collect-HotfleetInventory.ps1"));
        assertThat(check(
                                NOVEMBER,
                                text("f.yaml", "defaults: {hotpatching: enabled}\nservers: [{name: a, vbs: unknown}]"))
                        .workList())
                .noneMatch(item -> item.remedy().equals("COLLECT_INVENTORY"));
    }

    /// Where the advice leaves the heading to the user, it is the first.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "Asset1,Owner\nweb-1,IT",
                "Kiste\nweb-1",
                "Asset,Kind,Owner\nweb-1,Server,IT\nnb-1,Laptop,IT",
                "Name,Version,Vendor\nweb-1,2,Contoso",
                "Name,Publisher\nweb-1,IT",
                "ComputerName,VMName\nhv-1,web-1\nhv-1,mail",
                "name,cluster\nweb-1,yes",
                "name,window\nweb-1,at night",
                "name,Software\nweb-1,Windows Server 2025",
                "name,os,Level\nweb-1,WS2025,10.0.26100.33730",
                "[{\"name\": \"web-1\", \"os\": \"WS2025\", \"level\": \"26100.33730\", \"disks\": []}]"
            })
    void everyColumnSuggestionWorks(String table) {
        Source file = csv(table);
        Matcher advice = OPTION.matcher(messages(file));
        assertThat(advice.find()).as(messages(file)).isTrue();
        String mapping = advice.group(1).replace("\"", "").replace("HEADING", table.split("[,\n]", -1)[0]);

        Source mapped = new Source(file.name(), file.opener(), List.of(mapping));

        assertThat(RULES.fleet(List.of(mapped), true).machines().getFirst().name())
                .isEqualTo("web-1");
        assertThat(messages(mapped)).doesNotContain("--column");
    }

    private static String messages(Source file) {
        try {
            return String.join("\n", check(NOVEMBER, file).warnings());
        } catch (FleetInvalid e) {
            return e.getMessage();
        }
    }
}
