package io.hotfleet.console.rehearsal;

import io.hotfleet.console.page.Address;
import io.hotfleet.domain.apply.SetupProposal;
import io.hotfleet.domain.apply.SetupProposal.PatchGroup;
import io.hotfleet.domain.eligibility.HotpatchAnswer;
import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.fleet.ColumnUse;
import io.hotfleet.domain.fleet.Pace;
import io.hotfleet.domain.fleet.TableChoices;
import io.hotfleet.rest.ProblemException;
import io.vertx.core.buffer.Buffer;
import jakarta.ws.rs.core.MediaType;
import java.util.ArrayList;
import java.util.Comparator;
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

    @RestForm
    public @Nullable List<FileUpload> files;

    @RestForm
    public @Nullable String fleet;

    /// The user's choices of columns and rows in earlier steps, and for earlier uploads.
    @RestForm
    public List<String> kept = List.of();

    /// The mapping that was shown for each column, such as `name=Server`.
    @RestForm
    public List<String> found = List.of();

    /// The chosen mapping of each column, which begins with `=` for one that is not read.
    @RestForm
    public List<String> column = List.of();

    /// For each question about a column, the choices of its answer, one on each line.
    @RestForm
    public List<String> answer = List.of();

    /// The key of each question that was shown. Leaving it open does not show it again.
    @RestForm
    public List<String> asked = List.of();

    /// Whether each patch group gets a ring, even if that delays servers.
    @RestForm
    public boolean ownRings;

    /// What was shown as left out, such as `group=Manual`.
    @RestForm
    public List<String> foundLeftOut = List.of();

    @RestForm
    public List<String> leaveOut = List.of();

    /// The order of the patch groups that was suggested.
    @RestForm
    public List<String> suggested = List.of();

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

    @RestForm
    public @Nullable String pace;

    @RestForm
    public boolean prune;

    /// `yes` or `no`; empty to answer later.
    @RestForm
    public @Nullable String hotpatching;

    /// Whether an update crashes the servers of a simulated copy.
    @RestForm
    public boolean faulty;

    @RestForm
    public boolean anyTime;

    /// The keys of the risks that were confirmed.
    @RestForm
    public List<String> accepted = List.of();

    /// The conflicts in which the change made in the console stays.
    @RestForm
    public List<String> keepEdits = List.of();

    /// For each cluster `NAME=KIND`, followed by the server of its file share if one is entered.
    @RestForm
    public List<String> witness = List.of();

    /// The roles whose servers restart one at a time.
    @RestForm
    public List<String> keepApart = List.of();

    ClientMultipartForm survey() {
        return uploads(ClientMultipartForm.create(), sent()).attribute("fleet", Objects.toString(fleet, ""), null);
    }

    ClientMultipartForm answers(String name, SetupProposal surveyed, String hotpatchingByDefault) {
        ClientMultipartForm parts = uploads(ClientMultipartForm.create(), sent())
                .attribute("fleet", name, null)
                .attribute("zone", Address.required("/zone", zone), null)
                .attribute("window", Objects.toString(window, ""), null)
                .attribute("testWindow", Objects.toString(testWindow, ""), null)
                .attribute("approval", String.valueOf(approval), null)
                .attribute("pace", chosenPace(), null);
        // Among the mappings and not in the fleet file, so that the savings and the work list can each replace it.
        String enabled = Objects.toString(Address.orNull(hotpatching), hotpatchingByDefault);
        if (!enabled.isEmpty()) {
            parts.attribute("columns", HotpatchAnswer.parse(enabled).choice(), null);
        }
        Address.names(test).forEach(entry -> parts.attribute("test", entry, null));
        keepApart.forEach(role -> parts.attribute("keepApart", role, null));
        for (String cluster : surveyed.withoutWitness()) {
            String kind = witnessKind(cluster);
            String host = witnessHost(cluster);
            if (!host.isEmpty() && (kind.isEmpty() || kind.equals("file-share"))) {
                parts.attribute("witness", cluster + "=//" + host.replaceFirst("^[\\\\/]+", ""), null);
            } else if (!kind.isEmpty()) {
                parts.attribute("witness", cluster + "=" + kind, null);
            }
        }
        if (ownRings || isReordered(surveyed)) {
            ordered(surveyed).forEach(group -> parts.attribute("rings", group.name(), null));
        }
        return parts;
    }

    ClientMultipartForm apply(String name, SetupProposal proposal, boolean dryRun) {
        ClientMultipartForm parts = proposed(proposal)
                .attribute("fleet", name, null)
                .attribute("prune", String.valueOf(prune), null)
                .attribute("anyTime", String.valueOf(anyTime), null)
                .attribute("dryRun", String.valueOf(dryRun), null);
        keepEdits.forEach(id -> parts.attribute("keepEdits", id, null));
        return parts;
    }

    ClientMultipartForm proposed(SetupProposal proposal) {
        ClientMultipartForm parts = ClientMultipartForm.create();
        if (proposal.fleetFile() != null) {
            parts.binaryFileUpload(
                    "files", "setup.yaml", Buffer.buffer(proposal.fleetFile()), MediaType.APPLICATION_OCTET_STREAM);
        }
        return uploads(parts, proposal.mappings());
    }

    /// The value of an [#answer].
    public String lines(List<String> choices) {
        return String.join("\n", choices);
    }

    boolean hasSeen(ColumnQuestion question) {
        return asked.contains(question.key());
    }

    /// Without the rows that a question may settle which the user has yet to see.
    public List<SetupProposal.Omission> omissions(SetupProposal proposal) {
        boolean asksProducts =
                proposal.questions().stream().anyMatch(question -> question.no().isEmpty() && !hasSeen(question));
        return proposal.omissions().stream()
                .filter(row -> !(asksProducts && row.lacksProduct()))
                .toList();
    }

    /// For a viewer, who gets no preview.
    public List<String> leftOut(SetupProposal answered) {
        return ApplyPreview.leftOut(answered.diagnostics());
    }

    public int unusableRows(SetupProposal proposal) {
        return (int)
                omissions(proposal).stream().filter(row -> row.doubt() != null).count();
    }

    public List<String> witnessKinds() {
        return List.of("cloud", "file-share", "disk", "none");
    }

    /// Empty if it is not answered.
    public String witnessKind(String cluster) {
        return witness.stream()
                .filter(one -> label(one).equals(cluster + "="))
                .map(SetupForm::heading)
                .findFirst()
                .orElse("");
    }

    public String witnessHost(String cluster) {
        return witness.stream()
                .dropWhile(one -> !label(one).equals(cluster + "="))
                .skip(1)
                .findFirst()
                .filter(next -> !next.contains("="))
                .orElse("")
                .strip();
    }

    /// The roles that restart together, or would without the user's answer.
    public List<String> roles(SetupProposal answered) {
        return Stream.concat(keepApart.stream(), answered.rolesTogether().stream())
                .distinct()
                .sorted()
                .toList();
    }

    public String chosenPace() {
        return Objects.toString(pace, Pace.CAREFUL.word());
    }

    /// The patch groups in the user's order, unless a new upload has other groups.
    public List<PatchGroup> ordered(SetupProposal surveyed) {
        return surveyed.groups().stream()
                .sorted(Comparator.comparingInt(group -> isReordered(surveyed) ? rings.indexOf(group.name()) : 0))
                .toList();
    }

    private boolean isReordered(SetupProposal surveyed) {
        return !rings.equals(suggested)
                && rings.size() == surveyed.groups().size()
                && surveyed.groups().stream().allMatch(group -> rings.contains(group.name()));
    }

    /// Only what the user has changed, because two tables may have different headings for one column, and because
    /// everything else is to follow what the fleet remembers.
    public List<String> choices() {
        List<String> choices = new ArrayList<>(kept);
        for (String chosen : answer) {
            // The choices of one answer do not replace each other.
            chosen.lines().forEach(choice -> choices.removeIf(earlier -> replaces(choice, earlier)));
            chosen.lines().forEach(choices::add);
        }
        List<String> changed =
                column.stream().filter(chosen -> !found.contains(chosen)).toList();
        for (String shown : found) {
            // Notes and instances add to what a column is read as.
            boolean extended = ColumnUse.in(shown).isEmpty()
                    && changed.stream()
                            .anyMatch(chosen ->
                                    heading(chosen).equals(heading(shown)) && ColumnUse.canCombine(chosen, shown));
            if (!column.contains(shown) && !label(shown).equals("=") && !extended) {
                replace(choices, ColumnUse.in(shown).isPresent() ? ColumnUse.IGNORE.of(heading(shown)) : label(shown));
            }
        }
        changed.stream().filter(chosen -> !label(chosen).equals("=")).forEach(chosen -> replace(choices, chosen));
        for (String entry :
                Stream.concat(foundLeftOut.stream(), leaveOut.stream()).toList()) {
            if (foundLeftOut.contains(entry) != leaveOut.contains(entry)) {
                choices.removeAll(List.of(TableChoices.LEAVE_OUT + entry, TableChoices.KEEP + entry));
                choices.add((leaveOut.contains(entry) ? TableChoices.LEAVE_OUT : TableChoices.KEEP) + entry);
            }
        }
        return choices;
    }

    private static void replace(List<String> choices, String mapping) {
        choices.removeIf(earlier -> replaces(mapping, earlier));
        choices.add(mapping);
    }

    /// A mapping replaces the earlier ones of its column and of its heading.
    private static boolean replaces(String mapping, String earlier) {
        boolean repeatable = ColumnUse.in(mapping).isPresent()
                || List.of(TableChoices.KEEP, TableChoices.LEAVE_OUT).contains(label(mapping));
        boolean sameHeading = !heading(mapping).isEmpty() && heading(mapping).equals(heading(earlier));
        return (!repeatable && label(earlier).equals(label(mapping)))
                || (sameHeading && !ColumnUse.canCombine(mapping, earlier));
    }

    /// A wrapped heading has a line break in the list of columns, but not in an answer.
    private static String heading(String mapping) {
        return mapping.substring(label(mapping).length()).replaceAll("\\s+", " ");
    }

    /// Such as `name=`.
    private static String label(String mapping) {
        return mapping.substring(0, mapping.indexOf('=') + 1);
    }

    private List<String> sent() {
        List<String> choices = choices();
        return choices.isEmpty()
                ? choices
                : Stream.concat(choices.stream(), Stream.of(TableChoices.OPTIONAL))
                        .toList();
    }

    private ClientMultipartForm uploads(ClientMultipartForm parts, List<String> mappings) {
        if (files == null || files.isEmpty()) {
            throw ProblemException.invalid("/files", "is missing; select at least one inventory file");
        }
        ChoiceParts.add(parts, mappings);
        files.forEach(file -> parts.binaryFileUpload(
                "files", file.fileName(), file.uploadedFile().toString(), MediaType.APPLICATION_OCTET_STREAM));
        return parts;
    }
}
