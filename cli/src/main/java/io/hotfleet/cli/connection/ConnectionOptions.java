package io.hotfleet.cli.connection;

import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.Setting;
import io.hotfleet.stack.terminal.Messages;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Chooses the services of a command: those that its options name, else those of `hotfleet login`, else the local
/// stack.
public final class ConnectionOptions {

    @Option(
            names = "--server",
            paramLabel = "URL",
            split = ",",
            description =
                    "the address of a deployment. If each service has its own, repeat it, or write {service} for the"
                            + " service's name. Uses the token in HOTFLEET_TOKEN, or the one saved for this address")
    private List<String> servers = List.of();

    @Mixin
    private CaCertOption caCert = new CaCertOption();

    @Option(
            names = "--kubectl",
            paramLabel = "COMMAND",
            description = "reach a deployment through this command, such as \"kubectl -n hotfleet\"; needs no"
                    + " address and no token")
    private @Nullable String kubectl;

    @Option(names = "--local", description = "use the local stack although a login is saved")
    private boolean local;

    /// For a command that has a `--server` of its own.
    public static ConnectionOptions of(@Nullable String server, CaCertOption caCert, boolean local) {
        ConnectionOptions options = new ConnectionOptions();
        options.servers = server == null ? List.of() : List.of(server);
        options.caCert = caCert;
        options.local = local;
        return options;
    }

    /// @throws Failure if the local stack is meant and does not run
    public Connection open() {
        Home home = Home.current();
        Optional<String> token = Setting.HOTFLEET_TOKEN.value();
        Optional<Login> named = named();
        if (named.isPresent()) {
            return token.isPresent() || kubectl != null
                    ? Connection.to(named.get(), token)
                    : Connection.withSavedToken(named.get(), Login.saved(home));
        }
        Optional<Login> saved = local ? Optional.empty() : Login.saved(home);
        saved.ifPresent(login -> Messages.print("using " + login.place()));
        saved.ifPresent(login -> Login.trust(login.authority()));
        return saved.map(login -> Connection.to(login, token.or(() -> Optional.ofNullable(login.token()))))
                .orElseGet(() -> Connection.local(home));
    }

    /// Whether [#open] would use the local stack.
    public boolean isLocal() {
        return servers.isEmpty()
                && kubectl == null
                && (local || Login.saved(Home.current()).isEmpty());
    }

    public boolean namesDeployment() {
        return named().isPresent();
    }

    /// The deployment that the options name, without a token.
    Optional<Login> named() {
        if (Stream.of(!servers.isEmpty(), kubectl != null, local)
                        .filter(given -> given)
                        .count()
                > 1) {
            throw Failure.badInput("--server, --kubectl and --local cannot be combined");
        }
        Optional<byte[]> authority = caCert.apply(!servers.isEmpty());
        if (kubectl != null) {
            return Optional.of(Login.through(kubectl));
        }
        if (servers.isEmpty()) {
            return Optional.empty();
        }
        String trusted = authority
                .map(Base64.getEncoder()::encodeToString)
                .or(() -> Login.savedAuthority(Home.current(), servers.getFirst()))
                .orElse(null);
        Login.trust(trusted);
        return Optional.of(Login.at(Addresses.of(servers)).trusting(trusted));
    }
}
