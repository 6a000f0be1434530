package io.hotfleet.cli.command;

import io.hotfleet.access.Caller;
import io.hotfleet.access.Role;
import io.hotfleet.access.Share;
import io.hotfleet.domain.fleet.UpdateStep;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.access.AccessLog;
import io.hotfleet.stack.access.ClusterKey;
import io.hotfleet.stack.access.IssuedToken;
import io.hotfleet.stack.access.IssuedTokens;
import io.hotfleet.stack.access.KeyRotation;
import io.hotfleet.stack.access.KeyStore;
import io.hotfleet.stack.access.SignInLink;
import io.hotfleet.stack.access.StackKey;
import io.hotfleet.stack.process.Kubectl;
import io.hotfleet.stack.supervisor.RunningStack;
import io.hotfleet.stack.supervisor.StackStatus;
import io.hotfleet.stack.supervisor.SupervisorClient;
import io.hotfleet.stack.terminal.Messages;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// Tokens for others than this command line.
@Command(
        name = "token",
        mixinStandardHelpOptions = true,
        description = "Create a token with which a user or program can call the services.",
        footer = {
            "",
            "Examples:",
            "  curl -H \"Authorization: Bearer $(hotfleet token)\" http://127.0.0.1:8082/api/v1/releases",
            "  hotfleet token --role admin --link",
            "  hotfleet token --role admin --kubectl \"kubectl -n hotfleet\"",
            "",
            "Anyone who has the token can use it until it expires or is revoked with --revoke."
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
            description = "${COMPLETION-CANDIDATES}, in upper or lower case; repeatable (default: ${DEFAULT-VALUE})")
    private Set<Role> roles;

    @Option(
            names = "--fleet",
            paramLabel = "FLEET",
            defaultValue = Caller.ALL_FLEETS,
            description = "limit the token to this fleet; repeatable (default: all fleets)")
    private Set<String> fleets;

    @Option(
            names = "--days",
            paramLabel = "N",
            defaultValue = "1",
            description = "how many days the token is valid (default: ${DEFAULT-VALUE})")
    private int days;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "the name of the token's user (default: your user name, also under sudo)")
    private String name;

    @Option(
            names = "--link",
            description = "print a link that signs one browser in to the console for 12 hours; it expires after 15"
                    + " minutes, and works even if the identity provider does not")
    private boolean link;

    @Option(names = "--list", description = "list the unexpired tokens instead of creating one")
    private boolean list;

    @Option(
            names = "--machine",
            paramLabel = "NAME",
            description =
                    "with --role node: a machine that the token may report for, or a prefix such as 'web-*'; repeatable (default: all)")
    private Set<String> machines;

    @Option(
            names = "--step",
            paramLabel = "NAME",
            description = "with --role step: the step that the token may fetch and answer")
    private String step;

    @Option(names = "--rotate-key", description = "sign with a new key from now on; tokens of earlier keys stay valid")
    private boolean rotate;

    @Option(names = "--retire-keys", description = "revoke all tokens of earlier keys")
    private boolean retire;

    @Option(
            names = "--revoke",
            paramLabel = "ID",
            description = "revoke the token with this id (see --list); repeatable")
    private List<String> revoked = List.of();

    @Option(
            names = "--allow",
            paramLabel = "ID",
            description = "make a token valid again that a restore on Kubernetes has suspended; repeatable")
    private List<String> allowed = List.of();

    @Option(
            names = "--kubectl",
            paramLabel = "COMMAND",
            description =
                    "manage the tokens of the deployment that this command reaches, such as \"kubectl -n hotfleet\""
                            + " (default: the local stack)")
    private String kubectl;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        if (link) {
            System.out.println(link());
            return 0;
        }
        KeyStore store = kubectl == null ? new StackKey(Home.current()) : new ClusterKey(Kubectl.of(kubectl));
        KeyRotation keys = new KeyRotation(store, kubectl == null ? FILE_SPREAD : SECRET_SPREAD);
        if (rotate) {
            Messages.print("publishing a new key; it will be used for signing in %d s"
                    .formatted(keys.spread().toSeconds()));
            keys.rotate();
        }
        if (retire) {
            Messages.print(
                    "revoking the earlier keys in %d s".formatted(keys.spread().toSeconds()));
            keys.retire();
        }
        IssuedTokens tokens = new IssuedTokens(store);
        revoked.forEach(tokens::revoke);
        allowed.forEach(tokens::allow);
        if (list) {
            print(tokens.list(), Set.copyOf(tokens.suspended()));
        } else if (revoked.isEmpty() && allowed.isEmpty() && !rotate && !retire) {
            System.out.println(make(tokens));
        }
        return 0;
    }

    private String make(IssuedTokens tokens) {
        if (days < 1 || days > DAYS_MAX) {
            throw Failure.badInput("--days must be between 1 and %d, not %d".formatted(DAYS_MAX, days));
        }
        Caller caller = caller();
        if (kubectl == null) {
            // The supervisor cannot see the work of a token's holder, so it must not restart the services later.
            RunningStack.endQuickStart();
        }
        return tokens.issue(caller, Duration.ofDays(days));
    }

    private String link() {
        for (String other : List.of(
                "--days", "--list", "--machine", "--step", "--revoke", "--allow", "--rotate-key", "--retire-keys")) {
            if (spec.commandLine().getParseResult().hasMatchedOption(other)) {
                throw Failure.badInput("--link cannot be combined with " + other);
            }
        }
        if (kubectl != null) {
            throw Failure.badInput("--link works only for a local stack; on Kubernetes, omit it and enter the token on"
                    + " the console's page /sign-in");
        }
        Caller person = caller();
        Home home = Home.current();
        StackStatus status = SupervisorClient.find(home)
                .flatMap(SupervisorClient::status)
                .filter(running -> running.members().stream()
                        .anyMatch(member -> member.name().equals(Service.CONSOLE.module())))
                .orElseThrow(() -> Failure.of("the console is not running; start it with hotfleet up"));
        return new SignInLink(home).make(status.publicUrl(Service.CONSOLE), person);
    }

    private Caller caller() {
        if (fleets.stream().anyMatch(String::isBlank)) {
            throw Failure.badInput("--fleet must be the name of a fleet, or * for all fleets");
        }
        if (machines != null && !roles.equals(Set.of(Role.NODE))) {
            throw Failure.badInput(
                    "--machine requires --role node and no other role, because other roles apply to whole fleets");
        }
        if (step == null ? roles.contains(Role.STEP) : !roles.equals(Set.of(Role.STEP))) {
            throw Failure.badInput("a step's token needs both --role step and --step NAME, and no other role");
        }
        if (step != null && !UpdateStep.NAME.matcher(step).matches()) {
            throw Failure.badInput("--step must be %s, not '%s'".formatted(UpdateStep.NAME_ACCEPTED, step));
        }
        Share share = machines == null ? Share.WHOLE : new Share(machines);
        return new Caller(name == null ? AccessLog.shellUser() : name, roles, fleets, share, Optional.empty())
                .withSteps(step == null ? Set.of() : Set.of(step));
    }

    private static void print(List<IssuedToken> tokens, Set<String> suspended) {
        System.out.printf(ROW, "id", "until (UTC)", "roles", "fleets", "name");
        for (IssuedToken token : tokens) {
            String until = suspended.contains(token.id()) ? "suspended" : MINUTE.format(token.end());
            System.out.printf(
                    ROW,
                    token.id(),
                    token.revoked() ? "revoked" : until,
                    String.join(",", token.roles()),
                    String.join(",", token.fleets()),
                    token.name());
        }
    }
}
