package io.hotfleet.cli.command;

import io.hotfleet.access.Caller;
import io.hotfleet.access.Role;
import io.hotfleet.access.Share;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.access.ClusterKey;
import io.hotfleet.stack.access.IssuedToken;
import io.hotfleet.stack.access.IssuedTokens;
import io.hotfleet.stack.access.KeyRotation;
import io.hotfleet.stack.access.KeyStore;
import io.hotfleet.stack.access.StackKey;
import io.hotfleet.stack.process.Kubectl;
import io.hotfleet.stack.terminal.Messages;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Tokens for others than this command line.
@Command(
        name = "token",
        mixinStandardHelpOptions = true,
        description = "Prints a token with which somebody else, or another program, may call the services.",
        footer = {
            "",
            "curl -H \"Authorization: Bearer $(./hotfleet token)\" http://127.0.0.1:8082/api/v1/releases",
            "./hotfleet token --role admin --kubectl \"kubectl -n hotfleet\" is for a deployment on Kubernetes.",
            "Who has the token may do what it says until it ends, or until it is taken back with --revoke."
        })
final class TokenCommand implements Callable<Integer> {
    private static final int DAYS_MAX = 366;
    /// Services read their files again after a second, and calls may be on their way.
    private static final Duration FILE_SPREAD = Duration.ofSeconds(5);
    /// The kubelet takes its time to bring a Secret to the pods.
    private static final Duration SECRET_SPREAD = Duration.ofMinutes(2);

    private static final String ROW = "%-14s %-18s %-16s %-16s %s%n";
    private static final DateTimeFormatter MINUTE =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm").withZone(ZoneOffset.UTC);

    @Option(
            names = "--role",
            paramLabel = "ROLE",
            defaultValue = "viewer",
            description = "${COMPLETION-CANDIDATES}, in small letters, too; may be repeated (${DEFAULT-VALUE})")
    private Set<Role> roles;

    @Option(
            names = "--fleet",
            paramLabel = "FLEET",
            defaultValue = Caller.ALL_FLEETS,
            description = "a fleet by name; may be repeated (all fleets)")
    private Set<String> fleets;

    @Option(
            names = "--days",
            paramLabel = "N",
            defaultValue = "1",
            description = "how long it holds (${DEFAULT-VALUE})")
    private int days;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            defaultValue = "${sys:user.name}",
            description = "who gets it (${DEFAULT-VALUE})")
    private String name;

    @Option(names = "--list", description = "shows the tokens that have not ended, in place of making one")
    private boolean list;

    @Option(
            names = "--machine",
            paramLabel = "NAME",
            description =
                    "with --role node: a machine that it speaks for, or all that begin alike, as in 'web-*'; may be repeated (all)")
    private Set<String> machines;

    @Option(names = "--rotate-key", description = "signs with a new key from now on; tokens of former keys still hold")
    private boolean rotate;

    @Option(names = "--retire-keys", description = "ends all tokens of former keys")
    private boolean retire;

    @Option(
            names = "--revoke",
            paramLabel = "ID",
            description = "takes back the token that --list shows under this id; may be repeated")
    private List<String> revoked = List.of();

    @Option(
            names = "--kubectl",
            paramLabel = "COMMAND",
            description = "of the deployment that this command sees, such as \"kubectl -n hotfleet\"; else of the stack"
                    + " of this machine")
    private String kubectl;

    @Override
    public Integer call() {
        KeyStore store = kubectl == null ? new StackKey(Home.current()) : new ClusterKey(Kubectl.of(kubectl));
        KeyRotation keys = new KeyRotation(store, kubectl == null ? FILE_SPREAD : SECRET_SPREAD);
        if (rotate) {
            Messages.print("publishing a new key, which signs in %d s"
                    .formatted(keys.spread().toSeconds()));
            keys.rotate();
        }
        if (retire) {
            Messages.print(
                    "retiring former keys in %d s".formatted(keys.spread().toSeconds()));
            keys.retire();
        }
        IssuedTokens tokens = new IssuedTokens(store);
        revoked.forEach(tokens::revoke);
        if (list) {
            print(tokens.list());
        } else if (revoked.isEmpty() && !rotate && !retire) {
            System.out.println(make(tokens));
        }
        return 0;
    }

    private String make(IssuedTokens tokens) {
        if (days < 1 || days > DAYS_MAX) {
            throw Failure.badInput("--days %d: 1 to %d are accepted".formatted(days, DAYS_MAX));
        }
        if (fleets.stream().anyMatch(String::isBlank)) {
            throw Failure.badInput("--fleet: the name of a fleet is accepted, or * for all");
        }
        if (machines != null && !roles.equals(Set.of(Role.NODE))) {
            throw Failure.badInput("--machine is for --role node alone: other roles are for whole fleets");
        }
        Share share = machines == null ? Share.WHOLE : new Share(machines);
        return tokens.issue(new Caller(name, roles, fleets, share, Optional.empty()), Duration.ofDays(days));
    }

    private static void print(List<IssuedToken> tokens) {
        System.out.printf(ROW, "id", "until (UTC)", "roles", "fleets", "name");
        for (IssuedToken token : tokens) {
            System.out.printf(
                    ROW,
                    token.id(),
                    token.revoked() ? "revoked" : MINUTE.format(token.end()),
                    String.join(",", token.roles()),
                    String.join(",", token.fleets()),
                    token.name());
        }
    }
}
