package io.hotfleet.system.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.system.stack.Cli;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Files that cannot read the version from the parent pom have to repeat it.
@Tag("unit")
class VersionTest {
    @ParameterizedTest
    @CsvSource({
        "agent-windows/module/Status.ps1,AgentVersion = .([\\d.]+)",
        "k8s/components/images/kustomization.yaml,newTag: (\\S+)",
        "k8s/overlays/test/kustomization.yaml,newTag: (\\S+)",
        "k8s/scenarios/failover/database/kustomization.yaml,newTag: (\\S+)",
        "k8s/chart/Chart.yaml,(?m)^(?:version|appVersion): (\\S+)",
        "k8s/chart/examples/test.yaml,hotfleet/postgres:(\\S+)",
        "testing/system-tests/src/test/java/io/hotfleet/system/cluster/NetworkTest.java,hotfleet/bootstrap:(\\S+)",
        "docs/kubernetes.md,hotfleet-(\\d+\\.\\d+\\.\\d+)",
        "docs/server.md,hotfleet[-_](\\d+\\.\\d+\\.\\d+)",
        "k8s/base/kustomization.yaml,version: (\\d+\\.\\d+\\.\\d+)",
        "docs/install.md,hotfleet(?:-cli)?[-_](\\d+\\.\\d+\\.\\d+)"
    })
    void fileNamesTheVersionOfThePom(String file, String pattern) throws IOException {
        assertThat(found(file, pattern))
                .containsOnly(found("pom.xml", "<version>(.+)</version>").getFirst());
    }

    private static List<String> found(String file, String pattern) throws IOException {
        return Pattern.compile(pattern)
                .matcher(Files.readString(Cli.ROOT.resolve(file)))
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
