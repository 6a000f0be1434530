package io.hotfleet.simulator.apply;

import io.hotfleet.apply.ApplyRequest;
import io.hotfleet.apply.FilesForm;
import io.hotfleet.apply.FleetFiles;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.HotpatchModel;
import io.hotfleet.rehearsal.RehearsalParameters;
import io.hotfleet.rest.Previewable;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.simulator.fleet.Spelling;
import io.hotfleet.simulator.rehearsal.request.RehearsalRequest;
import io.hotfleet.simulator.upload.Uploads;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jboss.resteasy.reactive.RestForm;
import org.jboss.resteasy.reactive.multipart.FileUpload;
import org.jspecify.annotations.Nullable;

/// The request of `apply` as `multipart/form-data`.
public final class ApplyForm implements Previewable {
    // Generated clients take these fields in this order, so they cannot be inherited from FilesForm.
    @RestForm
    public @Nullable List<FileUpload> files;

    @RestForm
    public @Nullable List<String> columns;

    /// In place of `files`: the id of a stored rehearsal.
    @RestForm
    public @Nullable String rehearsal;

    @RestForm
    public @Nullable String fleet;

    @RestForm
    @Schema(implementation = boolean.class)
    public @Nullable String dryRun;

    @RestForm
    @Schema(implementation = boolean.class)
    public @Nullable String prune;

    @RestForm
    @Schema(implementation = boolean.class)
    public @Nullable String anyTime;

    @RestForm
    public @Nullable String seed;

    @RestForm
    @Schema(implementation = boolean.class)
    public @Nullable String simulate;

    /// The month in which a simulated fleet begins.
    @RestForm
    public @Nullable String from;

    /// Hotpatches that crash the simulated nodes.
    @RestForm
    public @Nullable List<String> faulty;

    /// Further releases for a simulated fleet.
    @RestForm
    public @Nullable FileUpload releases;

    @RestForm
    @Schema(
            description = "How a hotpatch lives in the memory of a new simulated fleet's nodes; `reapply` by default.",
            enumeration = {"fold-in", "reapply"})
    public @Nullable String model;

    @RestForm
    public @Nullable List<String> keepEdits;

    @RestForm
    @Schema(implementation = boolean.class, description = "A new simulated fleet's clock waits for every decision.")
    public @Nullable String practice;

    @RestForm
    @Schema(implementation = boolean.class, description = "With `simulate`: respond with 409 if the fleet exists.")
    public @Nullable String onlyNew;

    /// The conflicts in which the files win, although they have not changed.
    @RestForm
    public @Nullable List<String> overwriteEdits;

    /// Each such as `OLD=NEW`.
    @RestForm
    public @Nullable List<String> renamed;

    @RestForm
    @Schema(implementation = boolean.class)
    public @Nullable String yes;

    @RestForm
    public @Nullable String fingerprint;

    /// @param rehearsals finds a stored rehearsal by its id
    ApplyRequest request(Function<String, RehearsalRequest> rehearsals) {
        String id = ApplyRequest.given(rehearsal);
        if (id != null && files != null && !files.isEmpty()) {
            throw ProblemException.invalid("/rehearsal", "cannot be combined with files");
        }
        RehearsalRequest rehearsed = id == null ? null : rehearsals.apply(id);
        String month = Objects.toString(from, "").strip();
        RehearsalParameters terms = RehearsalParameters.parse(month, month, "", "", "", "");
        List<String> faultyKbs = Objects.requireNonNullElse(faulty, List.of());
        String chosen = ApplyRequest.given(model);
        ApplyRequest.Simulation simulation = null;
        if (ApplyRequest.flag("simulate", simulate)) {
            List<Release> overlay =
                    rehearsed != null && releases == null ? rehearsed.overlay() : Uploads.releases(releases);
            simulation = new ApplyRequest.Simulation(
                    month.isEmpty() ? null : terms.period().from(),
                    faultyKbs,
                    overlay,
                    chosen == null ? null : Spelling.choice(HotpatchModel.class, chosen, "model"),
                    ApplyRequest.flag("practice", practice),
                    ApplyRequest.flag("onlyNew", onlyNew));
        } else if (!month.isEmpty()
                || !faultyKbs.isEmpty()
                || releases != null
                || chosen != null
                || ApplyRequest.flag("practice", practice)
                || ApplyRequest.flag("onlyNew", onlyNew)) {
            throw ProblemException.invalid(
                    "/simulate",
                    "must be true, because from, faulty, model, onlyNew, practice and releases apply only to simulated nodes");
        }

        return rehearsed == null
                ? ApplyRequest.of(options(), FleetFiles.sources(files, columns), null, simulation)
                : ApplyRequest.of(
                        options(), rehearsed.sources(), rehearsed.terms().seed(), simulation);
    }

    @Override
    public boolean previewsOnly() {
        return ApplyRequest.flag("dryRun", dryRun);
    }

    private FilesForm options() {
        FilesForm form = new FilesForm();
        form.fleet = fleet;
        form.dryRun = dryRun;
        form.prune = prune;
        form.keepEdits = keepEdits;
        form.overwriteEdits = overwriteEdits;
        form.renamed = renamed;
        form.yes = yes;
        form.fingerprint = fingerprint;
        form.anyTime = anyTime;
        form.seed = seed;
        form.simulate = simulate;
        return form;
    }
}
