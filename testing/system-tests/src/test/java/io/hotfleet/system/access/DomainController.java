package io.hotfleet.system.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.stack.postgres.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/// A real Samba domain controller of `contoso.example`, in a network namespace of its own. It needs root.
final class DomainController implements AutoCloseable {
    static final String ENABLED = "HOTFLEET_TEST_SAMBA";
    static final String HOST = "dc1.contoso.example";
    static final String DOMAIN = "DC=contoso,DC=example";

    /// Of every user.
    static final String PASSWORD = "Pä$$ *()\\ wört 7";

    /// The two ends of the link, from the range for benchmarks (RFC 2544).
    static final String NEAR_ADDRESS = "198.19.236.1";

    private static final String ADDRESS = "198.19.236.2";
    private static final String NAMESPACE = "hotfleet-directory";
    private static final String LINK = "hotfleet-dc";

    /// Samba's sockets need a short path.
    private final Path folder = Files.createTempDirectory("hotfleet-dc");

    private final String database = "--url=" + folder.resolve("private/sam.ldb");
    private Process process;

    DomainController() throws IOException {
        removeNetwork();
        run("ip netns add " + NAMESPACE);
        run("ip link add %s type veth peer name eth0 netns %s".formatted(LINK, NAMESPACE));
        run("ip address add %s/30 dev %s".formatted(NEAR_ADDRESS, LINK));
        run("ip link set %s up".formatted(LINK));
        run("ip -n %s address add %s/30 dev eth0".formatted(NAMESPACE, ADDRESS));
        run("ip -n %s link set eth0 up".formatted(NAMESPACE));
        run("ip -n %s link set lo up".formatted(NAMESPACE));
        Files.writeString(folder.resolve("empty.conf"), "");
        run(
                "ip netns exec " + NAMESPACE + " samba-tool domain provision --realm=CONTOSO.EXAMPLE --domain=CONTOSO"
                        + " --host-name=dc1 --server-role=dc --dns-backend=NONE",
                "--targetdir=" + folder,
                "--configfile=" + folder.resolve("empty.conf"),
                "--option=vfs objects = dfs_samba4 acl_xattr xattr_tdb");
        authority("ca");
    }

    /// Names resolve without DNS. The domain's own name, which referrals contain, leads back to the test.
    Path hostsFile() throws IOException {
        return Files.writeString(
                folder.resolve("hosts"),
                "127.0.0.1 localhost\n%s %s\n%s contoso.example\n".formatted(ADDRESS, HOST, NEAR_ADDRESS));
    }

    Path authority(String name) {
        Path certificate = folder.resolve(name + ".crt");
        if (!Files.exists(certificate)) {
            run("openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=Contoso -keyout %1$s.key -out %1$s.crt"
                    .formatted(name));
        }
        return certificate;
    }

    /// Starts or restarts it with a new certificate.
    void start(String authority, String host) throws IOException {
        stop();
        authority(authority);
        run(("openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=%2$s -CA %1$s.crt -CAkey %1$s.key -keyout dc.key"
                        + " -out dc.crt -addext subjectAltName=DNS:%2$s -addext basicConstraints=CA:FALSE")
                .formatted(authority, host));
        Stream<String> options = Stream.of(
                "server services = ldap",
                "tls keyfile = " + folder.resolve("dc.key"),
                "tls certfile = " + folder.resolve("dc.crt"),
                "tls cafile =",
                "pid directory = " + folder,
                "ncalrpc dir = " + folder.resolve("ncalrpc"),
                "log file = " + folder.resolve("samba.log"));
        Stream<String> command = Stream.of(
                "ip", "netns", "exec", NAMESPACE, "samba", "--interactive", "--model=single", configuration());
        // An interactive Samba ends with its standard input, so it cannot outlive the test.
        process = new ProcessBuilder(
                        Stream.concat(command, options.map("--option="::concat)).toList())
                .redirectErrorStream(true)
                .redirectOutput(Path.of("target/samba.log").toFile())
                .start();
        Awaitility.await()
                .atMost(Duration.ofMinutes(3))
                .failFast("Samba has ended: see target/samba.log", () -> !process.isAlive())
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(() -> {
                    try (Socket probe = new Socket()) {
                        probe.connect(new InetSocketAddress(ADDRESS, 636));
                    }
                });
    }

    void stop() {
        if (process != null) {
            process.destroyForcibly().onExit().join();
        }
    }

    /// While it is cut off, packets vanish instead of being refused.
    void setReachable(boolean reachable) {
        run("ip -n %s route %s blackhole %s/32".formatted(NAMESPACE, reachable ? "del" : "add", NEAR_ADDRESS));
    }

    static String name(String commonName) {
        return "CN=%s,CN=Users,%s".formatted(commonName, DOMAIN);
    }

    static String user(String commonName, String logonName) {
        return """
                dn: %s
                changetype: add
                objectClass: user
                sAMAccountName: %2$s
                userPrincipalName: %2$s@contoso.example
                userAccountControl: 512
                unicodePwd:: %3$s

                """.formatted(name(commonName), logonName, encoded(PASSWORD));
    }

    static String group(String name, String... members) {
        return "dn: %s\nchangetype: add\nobjectClass: group\n%s\n"
                .formatted(
                        name,
                        String.join(
                                "",
                                Stream.of(members)
                                        .map(member -> "member: " + name(member) + "\n")
                                        .toList()));
    }

    static String encoded(String password) {
        return Base64.getEncoder().encodeToString(('"' + password + '"').getBytes(StandardCharsets.UTF_16LE));
    }

    void change(String ldif) throws IOException {
        run(
                "ldbmodify",
                database,
                configuration(),
                Files.writeString(folder.resolve("change.ldif"), ldif).toString());
    }

    /// The result as LDIF, with its referrals.
    String search(String filter, String attribute) {
        return run("ldbsearch", database, configuration(), filter, attribute);
    }

    String sid(String commonName) {
        return search("(cn=" + commonName + ")", "objectSid").replaceFirst("(?s).*objectSid: (\\S+).*", "$1");
    }

    @Override
    public void close() throws IOException {
        stop();
        removeNetwork();
        Folders.delete(folder);
    }

    private String configuration() {
        return "--configfile=" + folder.resolve("etc/smb.conf");
    }

    private void removeNetwork() {
        if (Files.exists(Path.of("/sys/class/net", LINK))) {
            run("ip link delete " + LINK);
        }
        if (Files.exists(Path.of("/run/netns", NAMESPACE))) {
            run("ip netns delete " + NAMESPACE);
        }
    }

    /// @param words separated by spaces
    /// @param arguments which may contain spaces
    private String run(String words, String... arguments) {
        List<String> command =
                Stream.concat(Stream.of(words.split(" ")), Stream.of(arguments)).toList();
        try {
            Process running = new ProcessBuilder(command)
                    .directory(folder.toFile())
                    .redirectErrorStream(true)
                    .start();
            String output = new String(running.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(running.onExit().join().exitValue())
                    .as("%s: %s", command, output)
                    .isZero();
            return output;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
