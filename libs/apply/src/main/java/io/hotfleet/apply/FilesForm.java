package io.hotfleet.apply;

import io.hotfleet.rest.Previewable;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jboss.resteasy.reactive.RestForm;
import org.jboss.resteasy.reactive.multipart.FileUpload;
import org.jspecify.annotations.Nullable;

/// The request of `apply` for real machines as `multipart/form-data`.
public class FilesForm implements Previewable {
    /// Fleet files; later ones take precedence.
    @RestForm
    public @Nullable List<FileUpload> files;

    /// The headings of columns in tables, each such as `name=Server ID`.
    @RestForm
    public @Nullable List<String> columns;

    /// The fleet's name, in place of the one in the files.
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

    /// Only node-simulator accepts true.
    @RestForm
    @Schema(implementation = boolean.class)
    public @Nullable String simulate;

    /// The conflicts in which a change made in the console or the API stays, each such as `ring:APP01`.
    @RestForm
    public @Nullable List<String> keepEdits;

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

    @Override
    public boolean previewsOnly() {
        return ApplyRequest.flag("dryRun", dryRun);
    }
}
