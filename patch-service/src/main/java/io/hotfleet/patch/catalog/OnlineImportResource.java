package io.hotfleet.patch.catalog;

import io.hotfleet.api.ImportPreview;
import io.hotfleet.domain.InvalidInput;
import io.hotfleet.inventory.vendor.Section;
import io.hotfleet.inventory.vendor.VendorDocument;
import io.hotfleet.postgres.audit.Audited;
import io.hotfleet.proxy.EnvironmentProxy;
import io.hotfleet.publication.OnlineSources;
import io.hotfleet.publication.Publication;
import io.hotfleet.publication.PublicationImport;
import io.hotfleet.rest.CurrentCaller;
import io.hotfleet.rest.JsonBody;
import io.hotfleet.rest.Previewable;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

@NullMarked
@Path("/api/v1/online-imports")
@Tag(name = "Releases")
@RunOnVirtualThread
class OnlineImportResource {
    private final OnlineImport imports;
    private final ReleaseConfig config;
    private final CurrentCaller caller;
    private final Clock clock;

    /// The security feed is large, so one download runs at a time.
    private final ReentrantLock downloading = new ReentrantLock();

    OnlineImportResource(OnlineImport imports, ReleaseConfig config, CurrentCaller caller, Clock clock) {
        this.imports = imports;
        this.config = config;
        this.caller = caller;
        this.clock = clock;
    }

    @JsonBody
    record ImportConfirmation(@Nullable String digest) implements Previewable {
        @Override
        public boolean previewsOnly() {
            return digest == null;
        }
    }

    @POST
    @Audited("release")
    @Consumes(MediaType.APPLICATION_JSON)
    @Produces(MediaType.APPLICATION_JSON)
    @Operation(
            summary = "Preview or import Microsoft's current releases",
            description =
                    "Downloads the publications, from `hotfleet.releases.mirror` if that is set. Without `digest` nothing is stored. With the digest of a preview, the changes are stored if they are still the same; otherwise the response is 409.")
    public ImportPreview run(@NotNull ImportConfirmation confirmed) {
        if (!downloading.tryLock()) {
            return failed(confirmed, "another download is running");
        }
        try {
            OnlineSources sources = config.mirror().map(OnlineSources::mirror).orElse(OnlineSources.MICROSOFT);
            HttpClient.Builder client = EnvironmentProxy.clientBuilder(System.getenv());
            List<String> lines = new ArrayList<>();
            List<String> failures = new ArrayList<>();
            List<Publication> publications =
                    new ArrayList<>(sources.download(client, clock.instant(), lines::add, failures::add));
            publications.addAll(sources.downloadExploited(client, lines::add));
            PublicationImport result = imports.compare(publications);
            VendorDocument changes = result.changes();
            String digest = digest(changes);
            if (digest == null && !failures.isEmpty()) {
                // "Nothing is new" would be a guess.
                return failed(confirmed, String.join("; ", failures));
            }
            if (confirmed.digest() != null && digest != null) {
                if (!digest.equals(confirmed.digest())) {
                    return failed(confirmed, "the publications or the catalogue have changed since the preview");
                }
                imports.store(result, caller.get().subject(), "online import");
            }
            lines.addAll(0, result.lines());
            failures.forEach(failure -> lines.addFirst("skipped: " + failure));
            return new ImportPreview(
                    digest,
                    changes.rows(Section.RELEASES).size(),
                    changes.rows(Section.OTHER_UPDATES).size(),
                    lines,
                    null);
        } catch (InvalidInput e) {
            return failed(confirmed, String.valueOf(e.getMessage()));
        } finally {
            downloading.unlock();
        }
    }

    private static ImportPreview failed(ImportConfirmation confirmed, String why) {
        if (confirmed.digest() != null) {
            throw new ProblemException(
                    ProblemType.RELEASE_CONFLICT, "The import failed: %s. Preview it again.".formatted(why));
        }
        return new ImportPreview(null, 0, 0, List.of(), why);
    }

    private static @Nullable String digest(VendorDocument changes) {
        String rows = PublicationImport.SECTIONS.stream()
                .flatMap(section -> changes.json(section).valueStream())
                .map(Object::toString)
                .sorted()
                .collect(Collectors.joining());
        return rows.isEmpty()
                ? null
                : UUID.nameUUIDFromBytes(rows.getBytes(StandardCharsets.UTF_8)).toString();
    }
}
