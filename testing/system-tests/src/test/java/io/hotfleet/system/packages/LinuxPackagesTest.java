package io.hotfleet.system.packages;

import static io.hotfleet.system.packages.Packages.RESTARTS;
import static io.hotfleet.system.packages.Packages.bash;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.hotfleet.stack.process.Ports;
import io.hotfleet.system.cluster.Rendering;
import io.hotfleet.system.stack.BesideSharedStack;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.CommandBlock;
import io.hotfleet.system.stack.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@BesideSharedStack
@Tag("packages")
class LinuxPackagesTest {
    /// Defines `user`, which runs a command as `nobody` with no checkout, JDK or Maven within reach.
    private static final String ORDINARY_USER = """
            chmod 755 . && mkdir -p 'my home' && chown nobody 'my home'
            user() {
              unshare -m bash -c '
                for hidden in "$CHECKOUT" "$HOME/.m2" "$JAVA_HOME" /usr/lib/jvm /usr/share/maven; do
                  [ ! -d "$hidden" ] || mount -t tmpfs none "$hidden"
                done
                cd "my home"
                exec setpriv --reuid=65534 --regid=65534 --clear-groups env -i PATH=/usr/bin:/bin HOME="$PWD" \\
                  HOTFLEET_JAVA_OPTIONS=-XX:TieredStopAtLevel=1 "$@"' bash "$@"
            }
            """;

    /// Defines `sign_in`, which follows the link in the output of `up`, trusting only the authority that it names.
    private static final String BROWSER = """
            sign_in() {
              curl -sSL --noproxy '*' --cookie-jar /dev/null --output /dev/null \\
                --write-out 'signed in: %{http_code} %{url_effective}\\n' \\
                --cacert "$(sed -n 's/^authority  *//p' <<<"$1")" "$(sed -n 's/^console  *//p' <<<"$1")"
            }
            """;

    @TempDir
    private Path folder;

    @Test
    void archiveRunsFromAReadOnlyFolderAsAnOrdinaryUser() throws IOException {
        Path archive = Packages.file("*-linux-*.tar.gz");
        Packages.assumeRoot();
        List<String> page = CommandBlock.ARCHIVE.lines(2);

        String output = bash(
                folder,
                Map.of(
                        "ARCHIVE",
                        archive,
                        "UNPACK",
                        forThisProcessor(page.getFirst()),
                        "START",
                        page.getLast(),
                        "PUBLISH",
                        publishing(page.subList(0, 1)).replaceFirst("\\S+", "").replace("8443", "" + Ports.free())),
                ORDINARY_USER + BROWSER + """
                (cd 'my home' && ln -s "$ARCHIVE" . && eval "$UNPACK" && rm "${ARCHIVE##*/}")
                user bash -c "$START"
                mv 'my home'/hotfleet-* 'opt ü'
                hotfleet="$PWD/opt ü/bin/hotfleet"
                trap 'user "$hotfleet" down' EXIT
                user "$hotfleet" rehearse "$PWD/opt ü/examples/contoso.yaml" --from 2025-01
                sign_in "$(user "$hotfleet" $PUBLISH)"
                user "$hotfleet" apply --simulate "$PWD/opt ü/examples/fabrikam.yaml"
                user "$hotfleet" backup backup.zip
                user "$hotfleet" fleet delete fabrikam --yes
                timeout 600 sh -c 'until grep "start caches" "$0"; do sleep 1; done' \\
                  'my home/.local/share/hotfleet/log/supervisor.log'
                user "$hotfleet" down
                user "$hotfleet" restore backup.zip --force
                user "$hotfleet" up
                user "$hotfleet" status
                cat "/proc/$(user "$hotfleet" status | awk '$1 == "patch-service" { print $4 }')/cmdline"
                echo "restored: $(user "$hotfleet" fleet list | grep -c fabrikam)"
                user "$hotfleet" audit verify
                "$hotfleet" uninstall || echo "uninstall: exit code $?"
                """);

        assertThat(output)
                .containsPattern(RESTARTS)
                .containsPattern("(?m)^Hotfleet \\d+\\.\\d+\\.\\d+$")
                .containsPattern("(?m)^console +ready")
                .contains("restored: 1")
                .contains("signed in: 200 https://localhost:", "-XX:AOTCache=", "-Djavax.net.ssl.trustStore=")
                .contains("stop it first with: hotfleet down", "uninstall: exit code 1", "hotfleet: stopped")
                .doesNotContain("./hotfleet");
        assertThat(folder.resolve("my home/.local/share/hotfleet/database")).isDirectory();
        assertThat(folder.resolve("opt ü/lib/cache")).doesNotExist();
        assertThat(folder.resolve("opt ü/runtime/lib/security/cacerts")).doesNotExist();
    }

    @Test
    void commandArchiveRunsOnJava21() {
        Path archive = Packages.file("hotfleet-cli-*[0-9].[0-9].zip");
        String java = Packages.variable("HOTFLEET_TEST_JAVA_21", "a JDK 21");

        String output = bash(
                folder, Map.of("ARCHIVE", archive, "JAVA_HOME", java, "HOTFLEET_HOME", folder.resolve("data")), """
                unzip -q "$ARCHIVE" && mv hotfleet-cli-* program
                program/bin/hotfleet rehearse program/examples/contoso.yaml --from 2025-01 --html report.html
                program/bin/hotfleet up || echo "up: exit code $?"
                program/bin/hotfleet uninstall
                """);

        assertThat(output).containsPattern(RESTARTS).contains("only the command", "up: exit code 1");
        assertThat(folder.resolve("report.html")).isNotEmptyFile();
        assertThat(folder.resolve("program")).doesNotExist();
    }

    /// apt works on overlays of the system's folders, which vanish with the test. No systemd runs there, so `systemctl`
    /// is a function that runs the unit's command with its capability. Port 443 is that of a private network
    /// namespace. [SystemdTest] has the real systemd.
    @Test
    void debianPackageInstallsServesAndUninstalls() throws IOException {
        Path deb = Packages.file("*.deb");
        Packages.assumeRoot();

        String output = bash(
                folder,
                Map.of(
                        "DEB",
                        deb,
                        "PAGE",
                        forThisProcessor(CommandBlock.DEBIAN.script()),
                        "PUBLISH",
                        publishing(CommandBlock.DEBIAN.lines().subList(0, 2)),
                        "STEPS",
                        BROWSER + """
                ip link set lo up
                for top in usr etc var; do
                  mkdir -p "upper/$top" "work/$top"
                  mount -t overlay none -o "lowerdir=/$top,upperdir=$PWD/upper/$top,workdir=$PWD/work/$top" "/$top"
                done
                mount -t tmpfs none /run
                echo 'path-include=/usr/share/*' >/etc/dpkg/dpkg.cfg.d/zz-manuals
                ln -s "$DEB" .
                service() { setpriv --reuid=hotfleet --regid=hotfleet --clear-groups --reset-env "$@"; }
                unit() { sed -n "s/^$1=//p" /usr/lib/systemd/system/hotfleet.service; }
                sudo() { if [ "$1 $2" = '-u hotfleet' ]; then service "${@:3}"; else "$@"; fi; }
                systemctl() {
                  [ "$*" = 'enable --now hotfleet' ]
                  install -d -o hotfleet /run/hotfleet
                  capability=+$(unit AmbientCapabilities | sed 's/^CAP_//' | tr A-Z a-z)
                  (cd / && service --inh-caps="$capability" --ambient-caps="$capability" \\
                    env RUNTIME_DIRECTORY=/run/hotfleet $(unit ExecStart))
                  echo "serving: $(<"$(unit PIDFile)")"
                }
                trap '[ ! -x /usr/bin/hotfleet ] || service hotfleet down' EXIT

                eval "$PAGE"
                sign_in "$(eval "$PUBLISH")"
                cd /var/lib/hotfleet
                service hotfleet rehearse /usr/share/doc/hotfleet/examples/contoso.yaml --from 2025-01
                grep -F '.SS "hotfleet check"' /usr/share/man/man1/hotfleet.1
                (source /usr/share/bash-completion/completions/hotfleet && complete -p hotfleet)
                ! command -v systemd-analyze >/dev/null || systemd-analyze verify --man=no hotfleet.service

                service hotfleet down
                hotfleet uninstall || echo "uninstall: exit code $?"
                dpkg --purge hotfleet
                test ! -e /usr/lib/hotfleet -a ! -L /usr/bin/hotfleet -a -d .local/share/hotfleet/database
                """),
                "unshare -m -n bash -euo pipefail -c \"$STEPS\"");

        assertThat(output)
                .containsPattern(RESTARTS)
                .containsPattern("(?m)^console +http://127[.0]+1:\\d+/sign-in/\\S+$")
                .contains("signed in: 200 https://localhost/\n")
                .containsPattern("serving: \\d+")
                .contains("sudo apt remove hotfleet", "uninstall: exit code 1");
    }

    @Test
    void installationFromACloneOutlivesTheClone() {
        Packages.folder();
        List<String> page = CommandBlock.CLONE_AND_INSTALL.lines(2);
        String clone = page.getFirst().replace("REPOSITORY_URL", "\"file://$CHECKOUT\"");

        String output = bash(
                folder,
                Map.of("HOTFLEET_HOME", folder.resolve("data"), "CLONE", clone, "INSTALL", page.getLast()),
                """
                prefix="$PWD/my programs"
                (eval "$CLONE"; eval "$INSTALL" '--prefix "$prefix"')
                rm -rf hotfleet
                'my programs/bin/hotfleet' rehearse 'my programs/lib/hotfleet/examples/contoso.yaml' --from 2025-01
                'my programs/bin/hotfleet' import 'my programs/lib/hotfleet/examples/releases-may-baseline.json'
                'my programs/bin/hotfleet' uninstall
                test -z "$(find 'my programs' ! -type d)"
                """);

        assertThat(output)
                .containsPattern("hotfleet: installed .*/my programs/bin/hotfleet; the manual and the examples are in ")
                .containsPattern(RESTARTS)
                .doesNotContain("logging failed");
        assertThat(folder.resolve("data/vendor/pending.json")).exists();
    }

    @Test
    void chartArchiveRendersWhatItsSourcesDo() {
        String values = "--values=" + Rendering.CHART.resolve("examples/ha.yaml");

        Rendering.ofChart(Packages.file("hotfleet-*.tgz"), values)
                .assertEqualTo(Rendering.ofChart(Rendering.CHART, values));
    }

    @Test
    void singleManifestEqualsTheOverlayDevWithTheConsole() throws IOException {
        Rendering.parse(Files.readString(Packages.file("hotfleet-*.yaml")))
                .assertEqualTo(Rendering.ofKustomize("overlays/dev", "console"));
    }

    @Test
    void pageAppliesTheSingleManifestWithTheImagesOfTheRegistry() {
        String applied = bash(folder, Map.of("PACKAGES", Packages.folder()), """
                mkdir target && ln -s "$PACKAGES" target/dist
                kubectl() { [ "$*" = 'apply -f -' ] && cat; }
                """ + CommandBlock.MANIFEST.script());

        Rendering.parse(applied).assertImagesAreFrom("registry.example/hotfleet");
    }

    /// The Windows package is built only where Wine can test it.
    @Test
    void packagesThatThePagesNameExist() {
        Path packages = Packages.folder();

        assertThat(Stream.of(Page.values()).flatMap(page -> page.spans().stream()))
                .filteredOn(span -> span.matches("hotfleet[-_]\\S*\\d\\.\\d\\S*"))
                .filteredOn(name -> !name.contains("-windows-") || System.getenv("HOTFLEET_TEST_WINE") != null)
                .isNotEmpty()
                .allSatisfy(name -> assertThat(packages.resolve(name)).exists());
    }

    @Test
    void checksumsAndBillOfMaterialsCoverThePackages() throws IOException {
        String checked = bash(Packages.folder(), Map.of(), "sha256sum --check SHA256SUMS");
        JsonNode bill = new JsonMapper().readTree(Packages.file("*.cdx.json").toFile());
        List<String> components = bill.path("components")
                .valueStream()
                .map(part -> part.path("name").asText())
                .toList();

        try (var files = Files.list(Packages.folder())) {
            assertThat(checked.lines()).hasSize((int) files.count() - 1);
        }
        assertThat(components)
                .contains("cli", "console", "patch-service", "picocli", "quarkus-core", "openjdk", "postgresql");
    }

    /// The command that follows these in docs/server.md, for `localhost`.
    private static String publishing(List<String> before) throws IOException {
        List<String> page = Files.readAllLines(Cli.ROOT.resolve("docs/server.md"));
        assertThat(page).containsSequence(before);
        String command = page.get(Collections.indexOfSubList(page, before) + before.size());
        return command.replaceFirst("https://[^: ]+", "https://localhost");
    }

    private static String forThisProcessor(String command) {
        return System.getProperty("os.arch").equals("aarch64") ? command.replace("amd64", "arm64") : command;
    }
}
