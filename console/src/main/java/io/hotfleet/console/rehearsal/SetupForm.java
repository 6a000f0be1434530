package io.hotfleet.console.rehearsal;

import io.hotfleet.console.page.Address;
import io.hotfleet.domain.apply.SetupProposal;
import io.hotfleet.rest.ProblemException;
import io.vertx.core.buffer.Buffer;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jboss.resteasy.reactive.RestForm;
import org.jboss.resteasy.reactive.client.api.ClientMultipartForm;
import org.jboss.resteasy.reactive.multipart.FileUpload;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The fields of all steps of the guided setup.
@NullMarked
public final class SetupForm {
    private static final String RING = "ring=";

    @RestForm
    public @Nullable List<FileUpload> files;

    @RestForm
    public @Nullable String fleet;

    /// The mappings that were suggested, such as `name=Server`.
    @RestForm
    public List<String> found = List.of();

    /// The chosen mapping of each column; empty for one that is not read.
    @RestForm
    public List<String> column = List.of();

    @RestForm
    public @Nullable String zone;

    @RestForm
    public @Nullable String test;

    @RestForm
    public List<String> rings = List.of();

    @RestForm
    public @Nullable String window;

    @RestForm
    public @Nullable String testWindow;

    @RestForm
    public boolean approval;

    /// Whether the user has confirmed that the groups which seem to be exempt get updates.
    @RestForm
    public boolean patchExempt;

    @RestForm
    public boolean prune;

    @RestForm
    public boolean anyTime;

    /// The keys of the risks that were confirmed.
    @RestForm
    public List<String> accepted = List.of();

    ClientMultipartForm survey() {
        return uploads(ClientMultipartForm.create(), mappings());
    }

    /// Keeps the order of the rings when the user returns to the questions.
    ClientMultipartForm ordered() {
        ClientMultipartForm parts = survey();
        rings.forEach(ring -> parts.attribute("rings", ring, null));
        return parts;
    }

    ClientMultipartForm answers(String name) {
        ClientMultipartForm parts = ordered()
                .attribute("fleet", name, null)
                .attribute("zone", Address.required("/zone", zone), null)
                .attribute("window", Objects.toString(window, ""), null)
                .attribute("testWindow", Objects.toString(testWindow, ""), null)
                .attribute("approval", String.valueOf(approval), null);
        Address.names(test).forEach(entry -> parts.attribute("test", entry, null));
        return parts;
    }

    /// Tables alone never change the policy, so their patch groups count only beside a fleet file.
    ClientMultipartForm apply(String name, SetupProposal proposal, boolean dryRun) {
        ClientMultipartForm parts = ClientMultipartForm.create()
                .attribute("fleet", name, null)
                .attribute("prune", String.valueOf(prune), null)
                .attribute("anyTime", String.valueOf(anyTime), null)
                .attribute("dryRun", String.valueOf(dryRun), null);
        if (proposal.fleetFile() != null) {
            parts.binaryFileUpload(
                    "files", "setup.yaml", Buffer.buffer(proposal.fleetFile()), MediaType.APPLICATION_OCTET_STREAM);
        }
        boolean alone = proposal.fleetFile() == null && proposal.namedFleet() == null;
        return uploads(
                parts,
                proposal.mappings().stream()
                        .filter(mapping -> !(alone && mapping.startsWith(RING)))
                        .toList());
    }

    /// Only what differs from the suggestion, because two tables may have different headings for one column.
    private List<String> mappings() {
        if (found.isEmpty()) {
            return List.of();
        }
        Stream<String> off = found.stream()
                .map(mapping -> mapping.substring(0, mapping.indexOf('=') + 1))
                .distinct()
                .filter(label -> label.length() > 1 && column.stream().noneMatch(chosen -> chosen.startsWith(label)));
        return Stream.concat(
                        column.stream()
                                .filter(chosen ->
                                        !chosen.isEmpty() && (chosen.startsWith(RING) || !found.contains(chosen))),
                        off)
                .toList();
    }

    private ClientMultipartForm uploads(ClientMultipartForm parts, List<String> mappings) {
        if (files == null || files.isEmpty()) {
            throw ProblemException.invalid("/files", "is missing; select at least one inventory file");
        }
        mappings.forEach(mapping -> parts.attribute("columns", mapping, null));
        files.forEach(file -> parts.binaryFileUpload(
                "files", file.fileName(), file.uploadedFile().toString(), MediaType.APPLICATION_OCTET_STREAM));
        return parts;
    }
}
