package io.hotfleet.cli.live;

import io.hotfleet.api.FleetView;
import io.hotfleet.cli.connection.Connection;
import io.hotfleet.cli.connection.JsonApi;
import io.hotfleet.domain.Spelling;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Service;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The live fleets of a connection.
record Deployment(Connection connection) {

    private static final int NAMES_SHOWN_MAX = 5;

    JsonApi patch() {
        return connection.api(Service.PATCH);
    }

    Listing<FleetView> fleets() {
        return Listing.of(patch().list("fleets"), FleetView.class);
    }

    List<String> names() {
        return fleets().items().stream().map(FleetView::fleet).toList();
    }

    /// @param name null for the only one
    FleetApi fleet(@Nullable String name) {
        List<String> names = names();
        if (name != null && !names.contains(name)) {
            throw unknown("live fleet", name, names);
        }
        if (names.isEmpty()) {
            throw Failure.badInput("there is no live fleet; create one with 'hotfleet apply FLEET'");
        }
        if (name == null && names.size() > 1) {
            throw Failure.badInput("there are several live fleets; name one of " + some(names));
        }
        return new FleetApi(patch(), name == null ? names.getFirst() : name);
    }

    static Failure unknown(String what, String name, Collection<String> known) {
        return Failure.badInput(Terminal.safe("there is no %s '%s'".formatted(what, name)
                + Spelling.nearest(name, known)
                        .map("; did you mean '%s'?"::formatted)
                        .orElse(known.isEmpty() ? "" : "; choose from " + some(known))));
    }

    static String some(Collection<String> names) {
        String shown = names.stream().limit(NAMES_SHOWN_MAX).collect(Collectors.joining(", "));
        return names.size() > NAMES_SHOWN_MAX ? shown + " and " + (names.size() - NAMES_SHOWN_MAX) + " more" : shown;
    }
}
