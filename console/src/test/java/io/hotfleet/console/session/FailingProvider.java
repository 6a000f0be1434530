package io.hotfleet.console.session;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import java.io.IOException;
import java.util.List;

/// An identity provider that is down while the console starts.
public final class FailingProvider extends ProviderDouble {
    static final List<HttpHandler> FAULTS = List.of(
            HttpExchange::close,
            call -> respond(call, 503, "{}"),
            call -> respond(call, 200, "<html>The proxy requires a sign-in.</html>"),
            call -> respond(call, 200, "{}"));

    /// Null when the provider works again.
    volatile HttpHandler fault = FAULTS.getFirst();

    @Override
    void discovery(HttpExchange call) throws IOException {
        if (fault == null) {
            super.discovery(call);
        } else {
            fault.handle(call);
        }
    }

    @Override
    public void inject(TestInjector injector) {
        injector.injectIntoFields(this, new TestInjector.MatchesType(FailingProvider.class));
    }
}
