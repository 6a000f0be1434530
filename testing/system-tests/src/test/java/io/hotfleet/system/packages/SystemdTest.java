package io.hotfleet.system.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.system.stack.BesideSharedStack;
import io.hotfleet.system.stack.Cli;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/// The Debian package under a real systemd, with the commands of docs/server.md. The tests share one server.
@BesideSharedStack
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("systemd")
class SystemdTest {
    private static final String HOTFLEET = "sudo -u hotfleet hotfleet ";
    private static final String HOME = "/var/lib/hotfleet/.local/share/hotfleet";
    private static final String CURL = "curl -fsS --cacert " + HOME + "/tls/ca.crt ";
    private static final String ADDRESS = "https://patch.contoso.example";

    /// Nothing listens at the mirror, so imports fail.
    private static final String SETTINGS = """
            hotfleet.releases.mirror=https://localhost:9/
            hotfleet.monitoring.heartbeat-url=http://127.0.0.1:9100/beat
            hotfleet.monitoring.heartbeat-every=2s
            """;

    @TempDir
    private static Path folder;

    private static Container server;
    private static String token;
    private static String page;

    @BeforeAll
    static void install() throws IOException {
        page = Files.readString(Cli.ROOT.resolve("docs/server.md"));
        Path deb = Packages.file("*.deb");
        server = new Container(
                Path.of(Packages.variable("HOTFLEET_TEST_DEBIAN", "a root file system of Debian with systemd")),
                folder);
        Files.copy(deb, server.file("/srv/" + deb.getFileName()));
        Files.writeString(server.file("/etc/hosts"), "127.0.0.1 localhost patch.contoso.example\n");
        // sudo prints a warning unless it can resolve the host name.
        Files.writeString(server.file("/etc/hostname"), "localhost\n");
        // Both save processor time. LinuxPackagesTest covers the creation of start caches.
        Files.writeString(
                server.file("/etc/default/hotfleet"),
                "HOTFLEET_JAVA_OPTIONS=-XX:TieredStopAtLevel=1\nHOTFLEET_LEARN=0\n");
        server.boot();

        String link = server.run(block("sudo apt install ").replaceFirst("hotfleet_\\S+", "" + deb.getFileName()))
                .replaceFirst("(?s).*\nconsole +(\\S+).*", "$1");

        assertThat(server.run(
                        CURL + "-L --cookie-jar /dev/null -o /dev/null -w '%{http_code} %{url_effective}' " + link))
                .endsWith("200 " + ADDRESS + "/");
        server.run(HOTFLEET + "apply --simulate /usr/share/doc/hotfleet/examples/fabrikam.yaml");
        token = server.run(HOTFLEET + "token --role admin 2>/dev/null").strip();
    }

    @AfterAll
    static void shutDown() {
        if (server != null) {
            server.close();
        }
    }

    @Test
    @Order(1)
    void unitIsConfinedAndRootIsPointedToItsUser() {
        assertThat(server.run("stat -c '%U:%G %a' /etc/hotfleet")).isEqualTo("root:hotfleet 750\n");
        server.run("systemd-analyze verify --man=no hotfleet.service hotfleet.path");
        server.run("systemd-analyze security --threshold=25 hotfleet.service");
        assertThat(failing("hotfleet status")).contains("sudo -u hotfleet");
        assertRunsInTheUnit();
    }

    @Test
    @Order(2)
    void badSettingIsNamedAndStopsNothing() {
        List<String> before = processes();
        writeSettings("hotfleet.history.keep=400 days\n" + SETTINGS);

        assertThat(failing(HOTFLEET + "up")).contains("was not applied", "check hotfleet.history.keep:", "400 days");

        assertThat(processes()).isEqualTo(before);
        awaitProblem("SETTINGS_REJECTED");

        writeSettings(block("hotfleet.history.keep") + SETTINGS);
        server.run(HOTFLEET + "up");
        assertThat(get("/patch/api/v1/settings")).contains("400d");
    }

    @Test
    @Order(3)
    void heartbeatReachesOtherMonitoring() {
        server.run("""
                systemd-run systemd-socket-activate --listen=127.0.0.1:9100 --accept --inetd \\
                  sh -c 'head -n 1 >>/srv/beats; printf "HTTP/1.1 204 OK\\r\\nConnection: close\\r\\n\\r\\n"'""");

        server.await("grep '^GET /beat ' beats");
    }

    @Test
    @Order(4)
    void failedBackupAndImportAreProblemsOfTheFleet() {
        server.run("install -d -o hotfleet /mnt/backup");
        server.run("sudo -u hotfleet " + block("hotfleet up --backup-folder").strip() + " --backup-every 1d");
        server.await("ls /mnt/backup/hotfleet/scheduled-*");
        server.run("chmod a-w /mnt/backup/hotfleet");

        awaitProblem("BACKUP_FAILED");
        awaitProblem("IMPORT_FAILED");
        server.await(request("/patch/api/v1/fleets/fabrikam/metrics")
                + " | grep -E '^hotfleet_problems.*BACKUP_FAILED.* 1'");

        server.run("chmod u+w /mnt/backup/hotfleet; " + HOTFLEET + "up --backup-every 2d");
        server.await(HOTFLEET + "status");
    }

    @Test
    @Order(5)
    void onlyTheCrashedMemberIsRestartedAndItIgnoresAnEditedFile() {
        List<String> before = processes();
        String console = before.stream()
                .filter(line -> line.startsWith("console "))
                .findFirst()
                .orElseThrow();
        writeSettings("hotfleet.limits.caller-rate=many\n" + SETTINGS);

        server.run("kill -KILL " + console.replace("console ", ""));
        server.await("grep 'restarted the parts' " + HOME + "/log/supervisor.log");

        assertThat(processes())
                .filteredOn(line -> !before.contains(line))
                .singleElement()
                .asString()
                .startsWith("console ");
        server.run(HOTFLEET + "status");
    }

    /// The file is still invalid.
    @Test
    @Order(6)
    void rebootStartsTheServerWithItsLastWorkingSettings() throws IOException {
        server.reboot();

        assertRunsInTheUnit();
        assertThat(get("/patch/api/v1/settings")).contains("400d");
        assertThat(failing(HOTFLEET + "status")).contains("check hotfleet.limits.caller-rate:");
        assertThat(server.run("cat " + HOME + "/log/supervisor.log"))
                .containsSubsequence("restarted the parts", "stopped", "started version");

        writeSettings(block("hotfleet.history.keep") + SETTINGS);
        server.run(HOTFLEET + "up; " + HOTFLEET + "status");
    }

    @Test
    @Order(7)
    void restoreBringsTheFleetBackInTheUnit() {
        server.run(block("sudo -u hotfleet hotfleet backup"));
        server.run(HOTFLEET + "fleet delete fabrikam --yes");

        server.run(block("sudo -u hotfleet hotfleet down"));

        assertRunsInTheUnit();
        assertThat(get("/patch/api/v1/fleets")).contains("fabrikam");
    }

    @Test
    @Order(8)
    void systemdRestartsACrashedSupervisor() {
        server.run("systemctl kill --kill-whom=main --signal=KILL hotfleet");

        server.await("[ $(systemctl show -P NRestarts hotfleet) = 1 ] && systemctl is-active hotfleet");
        assertRunsInTheUnit();
        assertThat(get("/patch/api/v1/fleets")).contains("fabrikam");
    }

    @Test
    @Order(9)
    void removalLeavesTheDataAndNoProcess() {
        server.run("apt remove -y hotfleet");

        assertThat(server.run("grep -ls \"^Uid:.$(id -u hotfleet)\\b\" /proc/[0-9]*/status || true"))
                .isEmpty();
        assertThat(server.file(HOME + "/database")).isDirectory();
    }

    private static void assertRunsInTheUnit() {
        server.await("systemctl is-active hotfleet");
        assertThat(processes()).hasSize(7).allSatisfy(line -> assertThat(
                        server.run("cat /proc/%s/cgroup".formatted(line.replaceFirst(".* ", ""))))
                .contains("/hotfleet.service"));
    }

    /// The name and process id of the supervisor and of each ready member.
    private static List<String> processes() {
        return server.run(HOTFLEET + """
                        status 2>/dev/null | awk '$2 == "ready" { print $1, $4 } $1 == "supervisor" { print $1, $3 + 0 }'""").lines().toList();
    }

    private static void awaitProblem(String kind) {
        server.await(request("/patch/api/v1/fleets/fabrikam/problems") + " | grep " + kind);
    }

    private static String get(String path) {
        return server.run(request(path));
    }

    private static String request(String path) {
        return CURL + "-H 'Authorization: Bearer %s' %s%s".formatted(token, ADDRESS, path);
    }

    private static String failing(String command) {
        return server.run("status=0; %s || status=$?; [ $status = 1 ]".formatted(command));
    }

    private static void writeSettings(String text) {
        server.run("sudo -u hotfleet tee %s/settings.properties <<'END'\n%sEND".formatted(HOME, text));
    }

    /// The code block of the page that begins with this text.
    private static String block(String start) {
        return Pattern.compile("(?s)```\\w*\n(" + Pattern.quote(start) + ".*?)```")
                .matcher(page)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }
}
