package io.hotfleet.console.rehearsal;

import io.hotfleet.console.calendar.Catalogue;
import io.hotfleet.console.fleet.Rollouts;
import io.hotfleet.console.page.Address;
import io.hotfleet.console.page.Trouble;
import io.hotfleet.domain.Product;
import io.hotfleet.domain.apply.ApplyResult;
import io.hotfleet.domain.apply.NextUpdate;
import io.hotfleet.domain.time.PatchTuesday;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.client.CallRefused;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import jakarta.ws.rs.core.Response;
import java.time.Instant;
import java.time.YearMonth;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.client.api.ClientMultipartForm;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Creates simulated copies of a fleet, whose clock waits for every decision.
@NullMarked
@Named("practice")
@Singleton
public class PracticeFleets {

    /// Leaves room for the suffix.
    private static final int NAME_MAX = 52;

    private static final int ATTEMPTS_MAX = 10;
    private static final int MONTHS_OFFERED = 12;

    private final Rehearsals simulator;
    private final Rollouts rollouts;
    private final Catalogue catalogue;

    PracticeFleets(@RestClient Rehearsals simulator, @RestClient Rollouts rollouts, @RestClient Catalogue catalogue) {
        this.catalogue = catalogue;
        this.simulator = simulator;
        this.rollouts = rollouts;
    }

    /// Windows Server 2025 decides which months count as baselines.
    public PracticeMonths months() {
        String product = Product.SERVER_2025.id();
        YearMonth newest = catalogue.products().items().stream()
                .filter(span -> span.product().equals(product))
                .flatMap(span -> Stream.ofNullable(span.newestMonth()))
                .findFirst()
                .orElseThrow();
        return new PracticeMonths(
                catalogue.calendar(product, newest.minusMonths(MONTHS_OFFERED - 1), newest).months().stream()
                        .filter(month -> !month.releases().isEmpty())
                        .toList());
    }

    /// Returns the name of the copy, which is paused. It never replaces a fleet.
    ///
    /// @param files makes a request with only the files and their columns
    public String create(String original, PracticeForm choices, Supplier<ClientMultipartForm> files) {
        String stem = original.substring(0, Math.min(original.length(), NAME_MAX)) + "-trial";
        Set<String> taken = new HashSet<>();
        while (true) {
            String name = freeName(stem, taken);
            try {
                return createAs(name, choices, files);
            } catch (CallRefused refused) {
                // Another visitor may have chosen the same name at the same moment.
                taken.add(name);
                if (refused.status() != Response.Status.CONFLICT.getStatusCode() || taken.size() == ATTEMPTS_MAX) {
                    throw refused;
                }
            }
        }
    }

    private String createAs(String name, PracticeForm choices, Supplier<ClientMultipartForm> files) {
        Supplier<ClientMultipartForm> request = () -> files.get()
                .attribute("fleet", name, null)
                .attribute("simulate", "true", null)
                .attribute("practice", "true", null)
                .attribute("onlyNew", "true", null)
                .attribute("anyTime", "true", null);
        PracticeMonths months = months();
        YearMonth first = month("/firstMonth", choices.firstMonth, months.first());
        ClientMultipartForm creation = request.get().attribute("from", first.toString(), null);
        if (choices.faulty) {
            YearMonth faulty = month("/faultyMonth", choices.faultyMonth, months.faultyAfter(first));
            if (faulty.isBefore(first)) {
                throw ProblemException.invalid("/faultyMonth", "must not be before the first month");
            }
            ApplyResult preview = simulator.apply(
                    request.get().attribute("from", faulty.toString(), null).attribute("dryRun", "true", null));
            creation.attribute("faulty", firstUpdate(preview, faulty), null);
        }
        return simulator.apply(creation).fleet();
    }

    private static YearMonth month(String pointer, @Nullable String chosen, YearMonth byDefault) {
        String text = Address.orNull(chosen);
        try {
            return text == null ? byDefault : YearMonth.parse(text);
        } catch (DateTimeParseException e) {
            throw ProblemException.invalid(pointer, "must be a month such as 2026-10");
        }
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
    private static String firstUpdate(ApplyResult preview, YearMonth month) {
        Instant nextRelease = PatchTuesday.releaseInstant(PatchTuesday.of(month.plusMonths(1)));
        return preview.next().stream()
                .filter(update ->
                        update.notBefore() != null && update.notBefore().isBefore(nextRelease))
                .min(Comparator.comparing((NextUpdate update) -> Objects.requireNonNull(update.notBefore()))
                        .thenComparing(NextUpdate::restart))
                .map(NextUpdate::kb)
                .orElseThrow(() -> ProblemException.invalid(
                        "/faultyMonth", "has no update that these servers would install; choose another month"));
    }
}
