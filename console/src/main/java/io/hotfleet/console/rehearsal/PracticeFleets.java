package io.hotfleet.console.rehearsal;

import io.hotfleet.console.fleet.Rollouts;
import io.hotfleet.console.page.Trouble;
import io.hotfleet.domain.apply.ApplyResult;
import io.hotfleet.domain.apply.NextUpdate;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.time.PatchTuesday;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.client.CallRefused;
import jakarta.inject.Singleton;
import jakarta.ws.rs.core.Response;
import java.time.YearMonth;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.client.api.ClientMultipartForm;
import org.jspecify.annotations.NullMarked;

/// Creates simulated copies of a fleet, whose clock waits for every decision.
@NullMarked
@Singleton
public class PracticeFleets {

    /// Leaves room for the suffix.
    private static final int NAME_MAX = 52;

    private static final int ATTEMPTS_MAX = 10;

    private final Rehearsals simulator;
    private final Rollouts rollouts;

    PracticeFleets(@RestClient Rehearsals simulator, @RestClient Rollouts rollouts) {
        this.simulator = simulator;
        this.rollouts = rollouts;
    }

    /// Returns the name of the copy, which is paused. It never replaces a fleet.
    ///
    /// @param files makes a request with only the files and their columns
    public String create(String original, boolean faulty, Supplier<ClientMultipartForm> files) {
        String stem = original.substring(0, Math.min(original.length(), NAME_MAX)) + "-trial";
        Set<String> taken = new HashSet<>();
        while (true) {
            String name = freeName(stem, taken);
            try {
                return createAs(name, faulty, files);
            } catch (CallRefused refused) {
                // Another visitor may have chosen the same name at the same moment.
                taken.add(name);
                if (refused.status() != Response.Status.CONFLICT.getStatusCode() || taken.size() == ATTEMPTS_MAX) {
                    throw refused;
                }
            }
        }
    }

    private String createAs(String name, boolean faulty, Supplier<ClientMultipartForm> files) {
        Supplier<ClientMultipartForm> request = () -> files.get()
                .attribute("fleet", name, null)
                .attribute("simulate", "true", null)
                .attribute("practice", "true", null)
                .attribute("onlyNew", "true", null)
                .attribute("anyTime", "true", null);
        ApplyResult preview = dryRun(request.get());
        ClientMultipartForm creation = request.get();
        if (preview.diagnostics().stream().anyMatch(one -> one.code() == DiagnosticCode.LATEST_UPDATE_NOT_IMPORTED)) {
            // Some servers would get no update in that month.
            String earlier = YearMonth.from(preview.at().atZone(PatchTuesday.ZONE))
                    .minusMonths(1)
                    .toString();
            creation.attribute("from", earlier, null);
            preview = dryRun(request.get().attribute("from", earlier, null));
        }
        if (faulty) {
            creation.attribute("faulty", firstUpdate(preview), null);
        }
        return simulator.apply(creation).fleet();
    }

    private ApplyResult dryRun(ClientMultipartForm request) {
        return simulator.apply(request.attribute("dryRun", "true", null));
    }

    private String freeName(String stem, Set<String> taken) {
        return Stream.iterate(1, number -> number + 1)
                .map(number -> number == 1 ? stem : stem + "-" + number)
                .filter(name -> !taken.contains(name)
                        && Trouble.unlessMissing(() -> rollouts.fleet(name)).isEmpty())
                .findFirst()
                .orElseThrow();
    }

    /// One that the first servers install, and a hotpatch if they have any.
    private static String firstUpdate(ApplyResult preview) {
        return preview.next().stream()
                .filter(update -> update.notBefore() != null)
                .min(Comparator.comparing((NextUpdate update) -> Objects.requireNonNull(update.notBefore()))
                        .thenComparing(NextUpdate::restart))
                .map(NextUpdate::kb)
                .orElseThrow(() -> ProblemException.invalid(
                        "/faulty", "is not possible, because no update is planned for these servers"));
    }
}
