package io.hotfleet.console.rehearsal;

import io.hotfleet.console.page.Address;
import io.hotfleet.domain.apply.PaceOption;
import io.hotfleet.domain.apply.SetupProposal;
import io.hotfleet.domain.apply.SetupProposal.PatchGroup;
import io.hotfleet.domain.eligibility.HotpatchAnswer;
import io.hotfleet.domain.fleet.GroupAnswers;
import io.hotfleet.domain.fleet.Pace;
import io.hotfleet.domain.fleet.TableAnswers;
import io.hotfleet.domain.fleet.TableChoices;
import io.hotfleet.rest.ProblemException;
import io.vertx.core.buffer.Buffer;
import jakarta.ws.rs.core.MediaType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jboss.resteasy.reactive.RestForm;
import org.jboss.resteasy.reactive.client.api.ClientMultipartForm;
import org.jboss.resteasy.reactive.multipart.FileUpload;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The fields of the set-up's two screens.
@NullMarked
public final class SetupForm {

    @RestForm
    public @Nullable List<FileUpload> files;

    @RestForm
    public @Nullable String fleet;

    /// The user's earlier answers about columns, values and rows, also for earlier uploads.
    @RestForm
    public List<String> kept = List.of();

    /// For each field of the table that the user has changed, its answers, one on each line.
    @RestForm
    public List<String> answer = List.of();

    /// The rows that the user has just chosen to leave out, such as `group=Manual`.
    @RestForm
    public List<String> leaveOut = List.of();

    /// The same for those that were left out, and are to stay.
    @RestForm
    public List<String> keep = List.of();

    /// The key of each question and guess that was shown. Leaving it as it is does not show it again.
    @RestForm
    public List<String> asked = List.of();

    /// Whether each patch group gets a ring, even if that delays servers.
    @RestForm
    public boolean ownRings;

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

    /// The same for the servers that a later upload adds or upgrades.
    @RestForm
    public @Nullable String newHotpatching;

    /// Whether the question about those servers was shown, because an empty field arrives as a missing one.
    @RestForm
    public boolean askedHotpatching;

    @RestForm
    public boolean anyTime;

    /// The keys of the risks that were confirmed.
    @RestForm
    public List<String> accepted = List.of();

    /// The conflicts that were shown.
    @RestForm
    public List<String> shownEdits = List.of();

    /// Those of them in which the change made in the console stays.
    @RestForm
    public List<String> keepEdits = List.of();

    /// Each such as `OLD=NEW`, or empty.
    @RestForm
    public List<String> renamed = List.of();

    /// That of the preview which the user has seen.
    @RestForm
    public @Nullable String fingerprint;

    /// For each cluster `NAME=KIND`, followed by the server of its file share if one is entered.
    @RestForm
    public List<String> witness = List.of();

    /// The names of the proposed groups that were shown.
    @RestForm
    public List<String> shownGroup = List.of();

    /// Those of them that are selected.
    @RestForm
    public List<String> acceptGroup = List.of();

    /// A group that was shown and is not selected is declined.
    GroupAnswers groupAnswers() {
        return GroupAnswers.declining(shownGroup).and(new GroupAnswers(acceptGroup, List.of()));
    }

    ClientMultipartForm survey() {
        return reading().attribute("fleet", Objects.toString(fleet, ""), null);
    }

    ClientMultipartForm answers(String name, SetupProposal surveyed, String hotpatchingByDefault) {
        ClientMultipartForm parts = reading()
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
        ChoiceParts.add(parts, groupAnswers().choices());
        for (String cluster : surveyed.withoutWitness()) {
            String kind = witnessKind(cluster);
            String host = witnessHost(cluster);
            if (!host.isEmpty() && kind.equals("file-share")) {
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

    /// @param further the answers for single servers and proposed groups
    ClientMultipartForm apply(String name, SetupProposal proposal, List<String> further, boolean dryRun) {
        ClientMultipartForm parts = proposed(proposal)
                .attribute("fleet", name, null)
                .attribute("prune", String.valueOf(prune), null)
                .attribute("anyTime", String.valueOf(anyTime), null)
                .attribute("dryRun", String.valueOf(dryRun), null);
        ChoiceParts.add(parts, further);
        shownEdits.forEach(id -> parts.attribute(keepEdits.contains(id) ? "keepEdits" : "overwriteEdits", id, null));
        renamed.stream()
                .filter(pair -> prune && !pair.isEmpty())
                .forEach(pair -> parts.attribute("renamed", pair, null));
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

    /// A correction of the table can leave servers without a window, so that this question was never shown.
    boolean lacksAnswers(SetupProposal surveyed) {
        return Address.orNull(zone) == null || (surveyed.withoutWindow() > 0 && Address.orNull(window) == null);
    }

    /// For a viewer, who gets no preview.
    public List<String> leftOut(SetupProposal answered) {
        return ApplyPreview.leftOut(answered.diagnostics());
    }

    public List<String> witnessKinds() {
        return List.of("cloud", "file-share", "disk", "none");
    }

    /// Empty if it is not answered.
    public String witnessKind(String cluster) {
        return witness.stream()
                .filter(one -> one.startsWith(cluster + "="))
                .map(one -> one.substring(cluster.length() + 1))
                .findFirst()
                .orElse("");
    }

    public String witnessHost(String cluster) {
        return witness.stream()
                .dropWhile(one -> !one.startsWith(cluster + "="))
                .skip(1)
                .findFirst()
                .filter(next -> !next.contains("="))
                .orElse("")
                .strip();
    }

    public String chosenHotpatching() {
        return Objects.toString(hotpatching, "");
    }

    public String chosenPace() {
        return Objects.toString(pace, Pace.CAREFUL.word());
    }

    /// Paces with equal figures are shown as one, unless the user has already chosen the prompt one.
    public boolean showsOnePace(List<PaceOption> paces) {
        return chosenPace().equals(Pace.CAREFUL.word()) && PaceOption.haveEqualFigures(paces);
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
        List<String> choices = kept;
        for (String chosen : answer) {
            choices = TableAnswers.with(choices, chosen.lines().toList());
        }
        return withRows(choices);
    }

    /// Apart from the answers above, because there can be thousands.
    private List<String> withRows(List<String> others) {
        Set<String> choices = new LinkedHashSet<>(others);
        for (String entry : leaveOut) {
            choices.remove(TableChoices.KEEP + entry);
            choices.add(TableChoices.LEAVE_OUT + entry);
        }
        for (String entry : keep) {
            choices.remove(TableChoices.LEAVE_OUT + entry);
            choices.add(TableChoices.KEEP + entry);
        }
        return List.copyOf(choices);
    }

    /// The proposed answers are given, so that the page shows the table as the fleet would read it.
    private ClientMultipartForm reading() {
        List<String> choices = new ArrayList<>(choices());
        if (!choices.isEmpty() || !shownGroup.isEmpty()) {
            choices.add(TableChoices.OPTIONAL);
        }
        return uploads(ClientMultipartForm.create(), choices).attribute("acceptProposals", "true", null);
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
