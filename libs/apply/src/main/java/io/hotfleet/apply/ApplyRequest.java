package io.hotfleet.apply;

import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.HotpatchModel;
import io.hotfleet.inventory.Source;
import io.hotfleet.rest.ProblemException;
import java.time.YearMonth;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What a caller asks of `apply`, validated.
///
/// @param fleet null for the name in the files
/// @param seed null for 1, or for that of the existing fleet
/// @param simulation null for real machines
public record ApplyRequest(
        List<Source> files,
        @Nullable String fleet,
        boolean dryRun,
        boolean prune,
        boolean anyTime,
        @Nullable Long seed,
        @Nullable Simulation simulation,
        Consent consent) {

    public ApplyRequest(
            List<Source> files,
            @Nullable String fleet,
            boolean dryRun,
            boolean prune,
            boolean anyTime,
            @Nullable Long seed,
            @Nullable Simulation simulation) {
        this(files, fleet, dryRun, prune, anyTime, seed, simulation, Consent.NONE);
    }

    /// @param from null to derive it from the installed updates
    /// @param model null for that of the existing fleet, or the default
    /// @param onlyNew whether an existing fleet of that name is refused
    public record Simulation(
            @Nullable YearMonth from,
            List<String> faulty,
            List<Release> releases,
            @Nullable HotpatchModel model,
            boolean practice,
            boolean onlyNew) {}

    /// @param defaultSeed used if the form has none
    public static ApplyRequest of(
            FilesForm form, List<Source> files, @Nullable Long defaultSeed, @Nullable Simulation simulation) {
        if (simulation == null && flag("simulate", form.simulate)) {
            throw ProblemException.invalid("/simulate", "is accepted only by node-simulator; send the request there");
        }
        String seed = given(form.seed);
        return new ApplyRequest(
                files,
                given(form.fleet),
                flag("dryRun", form.dryRun),
                flag("prune", form.prune),
                flag("anyTime", form.anyTime),
                seed == null ? defaultSeed : seed(seed),
                simulation,
                Consent.of(form));
    }

    public ApplyRequest asDryRun() {
        return new ApplyRequest(files, fleet, true, prune, anyTime, seed, simulation, consent);
    }

    private static Long seed(String text) {
        try {
            return Long.valueOf(text);
        } catch (NumberFormatException e) {
            throw ProblemException.invalid("/seed", "'%s' must be a whole number".formatted(text));
        }
    }

    public static @Nullable String given(@Nullable String text) {
        return text == null || text.isBlank() ? null : text.strip();
    }

    /// Strict, because `dryRun=yes` must not count as false.
    public static boolean flag(String field, @Nullable String text) {
        // Generated Python clients send `True`.
        if (text != null && !text.equalsIgnoreCase("true") && !text.equalsIgnoreCase("false")) {
            throw ProblemException.invalid("/" + field, "must be true or false, not '" + text + "'");
        }
        return "true".equalsIgnoreCase(text);
    }
}
