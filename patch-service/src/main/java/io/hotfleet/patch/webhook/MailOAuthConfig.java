package io.hotfleet.patch.webhook;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

@NullMarked
@ConfigMapping(prefix = "hotfleet.mail.oauth")
interface MailOAuthConfig {
    /// The token endpoint for signing in to the mail server with
    /// [OAuth](../integrations/messages.md#microsoft-365) instead of a password.
    Optional<String> tokenUrl();

    /// The application (client) ID.
    Optional<String> clientId();

    /// The name of the file in `hotfleet.webhooks.secrets` that contains the client's secret.
    Optional<String> clientSecretFile();

    /// The scope of the token.
    @WithDefault("https://outlook.office365.com/.default")
    String scope();
}
