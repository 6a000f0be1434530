package io.hotfleet.console.rehearsal;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.console.page.Address;
import io.hotfleet.domain.eligibility.HotpatchAnswer;
import io.hotfleet.rest.ProblemException;
import io.vertx.core.buffer.Buffer;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jboss.resteasy.reactive.RestForm;
import org.jboss.resteasy.reactive.client.api.ClientMultipartForm;
import org.jboss.resteasy.reactive.multipart.FileUpload;

/// What a person hands in. The simulator judges all of it; a field that is left empty says nothing.
public final class RehearsalForm {
    private static final String SETTINGS_FILE = "form.yaml";

    @RestForm
    public List<FileUpload> files;

    @RestForm
    public FileUpload releases;

    /// The fleet file that the set-up has written for the tables.
    @RestForm
    public FileUpload setup;

    /// The set-up's choices of columns and rows, and the answer about hotpatching.
    @RestForm
    public List<String> mapping = List.of();

    /// Whether a rehearsal takes hotpatching to be enabled wherever the files do not say otherwise.
    @RestForm
    public boolean assumeHotpatching;

    /// The day of the check; empty for today.
    @RestForm
    public String at;

    /// Lines such as `name=Server ID`.
    @RestForm
    public String columns;

    @RestForm
    public String name;

    @RestForm
    public String from;

    @RestForm
    public String to;

    @RestForm
    public String pricePlan;

    @RestForm
    public String seed;

    @RestForm
    public String runs;

    @RestForm
    public String outOfBand;

    @RestForm
    public String ifRestartNeeded;

    @RestForm
    public String knownIssues;

    @RestForm
    public String clusterSoak;

    @RestForm
    public String hotpatchInstall;

    @RestForm
    public String cumulativeInstall;

    @RestForm
    public String restart;

    @RestForm
    public String drainPerRole;

    @RestForm
    public String machine;

    /// The request to explain one machine, if one is named.
    ///
    /// @param selected from the list of machines; it takes precedence over the form's field
    Optional<ClientMultipartForm> question(String selected) {
        return told(selected).or(() -> told(machine)).map(named -> check().attribute("machines", named, null));
    }

    /// The answer Yes assumes the prerequisites, which would leave nothing on the work list.
    ClientMultipartForm check() {
        ClientMultipartForm parts = uploads(mappingsWithout(HotpatchAnswer.YES));
        told(at).ifPresent(day -> parts.attribute("at", day, null));
        return parts;
    }

    /// Whoever has not enabled hotpatching yet wants to know what it would save.
    ClientMultipartForm savings() {
        return assumeHotpatching
                ? uploads(mappingsWithout(HotpatchAnswer.NO)).attribute("columns", HotpatchAnswer.YES.choice(), null)
                : uploads();
    }

    ClientMultipartForm rehearsal() {
        ClientMultipartForm parts = savings();
        told(from).ifPresent(value -> parts.attribute("from", value, null));
        told(to).ifPresent(value -> parts.attribute("to", value, null));
        told(pricePlan).ifPresent(value -> parts.attribute("pricePlan", value, null));
        told(seed).ifPresent(value -> parts.attribute("seed", value, null));
        told(runs).ifPresent(value -> parts.attribute("runs", value, null));
        return parts;
    }

    ClientMultipartForm uploads() {
        return uploads(mapping);
    }

    private List<String> mappingsWithout(HotpatchAnswer answer) {
        return mapping.stream()
                .filter(choice -> !choice.equals(answer.choice()))
                .toList();
    }

    private ClientMultipartForm uploads(List<String> mappings) {
        if (chosenFiles().isEmpty()) {
            throw ProblemException.invalid("/files", "is missing; select at least one inventory file");
        }
        ClientMultipartForm parts = ClientMultipartForm.create();
        if (setup != null) {
            parts.binaryFileUpload(
                    "files", setup.fileName(), setup.uploadedFile().toString(), MediaType.APPLICATION_OCTET_STREAM);
        }
        ChoiceParts.add(parts, mappings);
        told(columns).stream()
                .flatMap(String::lines)
                .filter(line -> !line.isBlank())
                .forEach(line -> parts.attribute("columns", line.strip(), null));
        Stream.concat(chosenFiles().stream(), Stream.ofNullable(releases))
                .filter(RehearsalForm::isChosen)
                .forEach(file -> parts.binaryFileUpload(
                        file.name(),
                        file.fileName(),
                        file.uploadedFile().toString(),
                        MediaType.APPLICATION_OCTET_STREAM));
        ObjectNode settings = settings();
        if (!settings.isEmpty()) {
            parts.binaryFileUpload(
                    "files", SETTINGS_FILE, Buffer.buffer(settings.toString()), MediaType.APPLICATION_OCTET_STREAM);
        }
        return parts;
    }

    /// One more fleet file: it comes last, so what it says counts.
    private ObjectNode settings() {
        ObjectNode file = JsonNodeFactory.instance.objectNode();
        told(name).ifPresent(value -> file.put("fleet", value));
        told(outOfBand).ifPresent(value -> file.withObject("policy").put("outOfBand", value));
        told(ifRestartNeeded).ifPresent(value -> file.withObject("policy").put("ifRestartNeeded", value));
        told(knownIssues).ifPresent(value -> file.withObject("policy").put("knownIssues", value));
        told(clusterSoak).ifPresent(value -> file.withObject("policy").put("clusterSoak", value + "m"));
        told(hotpatchInstall).ifPresent(value -> file.withObject("assumptions").put("hotpatchInstall", value + "m"));
        told(cumulativeInstall)
                .ifPresent(value -> file.withObject("assumptions").put("cumulativeInstall", value + "m"));
        told(restart).ifPresent(value -> file.withObject("assumptions").put("restart", value + "m"));
        told(drainPerRole).ifPresent(value -> file.withObject("assumptions").put("drainPerRole", value + "s"));
        return file;
    }

    private List<FileUpload> chosenFiles() {
        return files == null
                ? List.of()
                : files.stream().filter(RehearsalForm::isChosen).toList();
    }

    /// A browser sends a part without a name for a field in which no file was chosen.
    private static boolean isChosen(FileUpload file) {
        return told(file.fileName()).isPresent();
    }

    private static Optional<String> told(String field) {
        return Optional.ofNullable(Address.orNull(field));
    }
}
