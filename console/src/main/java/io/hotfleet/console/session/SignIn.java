package io.hotfleet.console.session;

import io.hotfleet.rest.filter.IdentityProviders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Named;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The ways to sign in, and the page that follows, for templates.
@Named("signIn")
@RequestScoped
@NullMarked
public class SignIn {
    private static final String OVERVIEW = "/";

    /// Percent-encoded, it must still fit into the URL of a form.
    private static final int NEXT_CHARS_MAX = 1_300;

    private final RoutingContext call;
    private final IdentityProviders providers;
    private final boolean provider;

    SignIn(
            RoutingContext call,
            IdentityProviders providers,
            @ConfigProperty(name = "hotfleet.oidc.enabled") boolean provider) {
        this.call = call;
        this.providers = providers;
        this.provider = provider;
    }

    public boolean directory() {
        return providers.directory().isPresent();
    }

    public boolean provider() {
        return provider;
    }

    /// Whether this request belongs to a session at the identity provider.
    public boolean atProvider() {
        return ProviderSession.token(call).isPresent();
    }

    /// The page that the user wanted to see. A provider's response and a submitted form cannot be repeated.
    public String next() {
        HttpServerRequest request = call.request();
        if (call.normalizedPath().startsWith("/sign-in")) {
            return ownPage(request.getParam("next"));
        }
        return request.method().equals(HttpMethod.GET) && !call.normalizedPath().equals(OVERVIEW)
                ? ownPage(request.uri())
                : OVERVIEW;
    }

    /// Passes [#next] on to a form's action.
    public String query() {
        return "?next=" + URLEncoder.encode(next(), StandardCharsets.UTF_8);
    }

    /// Anybody can send a link with any `next`, so it must neither leave the console nor sign in as somebody else.
    static String ownPage(@Nullable String address) {
        if (address == null || address.length() > NEXT_CHARS_MAX || !address.matches("/(?!/)[!-~]*")) {
            return OVERVIEW;
        }
        try {
            return new URI(address).getPath().matches("(?s)/sign-.*|.*(/\\.\\.?/|//).*") ? OVERVIEW : address;
        } catch (URISyntaxException e) {
            return OVERVIEW;
        }
    }
}
