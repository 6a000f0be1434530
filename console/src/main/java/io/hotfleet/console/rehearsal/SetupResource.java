package io.hotfleet.console.rehearsal;

import io.hotfleet.console.fleet.Inventory;
import io.hotfleet.console.fleet.Rollouts;
import io.hotfleet.console.page.Address;
import io.hotfleet.console.page.Rejection;
import io.hotfleet.console.page.Trouble;
import io.hotfleet.console.session.Viewer;
import io.hotfleet.domain.apply.ApplyResult;
import io.hotfleet.domain.apply.Change;
import io.hotfleet.domain.apply.GroupProposal;
import io.hotfleet.domain.apply.SetupProposal;
import io.hotfleet.domain.eligibility.HotpatchAnswer;
import io.hotfleet.domain.message.Message;
import io.hotfleet.rest.client.CallRefused;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The two screens from uploaded files to a live fleet: the table as it was understood, and then the three answers, or
/// for an existing fleet the preview of its changes. A later upload shows its table only if that has something new. A
/// viewer gets the same screens, but cannot create the fleet.
///
/// Nothing is stored in between: the browser sends the files and all answers with each step.
@NullMarked
@Path("/setup")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class SetupResource {
    private static final String START = "start";
    private static final String TABLE = "table";
    private static final String APPLY = "apply";

    /// For a viewer, who creates no fleet and is not asked for a name.
    private static final String UNNAMED = "my-fleet";

    private final Viewer viewer;
    private final AppliedFiles patch;
    private final Rollouts rollouts;
    private final Inventory inventory;
    private final PracticeFleets practice;

    SetupResource(
            @RestClient AppliedFiles patch,
            @RestClient Rollouts rollouts,
            @RestClient Inventory inventory,
            PracticeFleets practice,
            Viewer viewer) {
        this.viewer = viewer;
        this.practice = practice;
        this.patch = patch;
        this.rollouts = rollouts;
        this.inventory = inventory;
    }

    /// What both screens show.
    ///
    /// @param asks whether the questions about the whole fleet apply, which only tables for a new fleet need
    public record Upload(String fleet, SetupForm form, TableView table, boolean asks) {
        /// What the files contain, before the answers about the fleet.
        public SetupProposal proposal() {
            return table.proposal();
        }

        /// Whether the first screen has anything to show.
        public boolean hasTable() {
            return asks
                    || !table.sheets().isEmpty()
                    || !table.questions().isEmpty()
                    || !proposal().omissions().isEmpty();
        }
    }

    /// The servers that a later upload adds or upgrades, and that need an answer about hotpatching.
    public record NewServers(List<String> names, Optional<HotpatchAnswer> answer) {
        static final NewServers NONE = new NewServers(List.of(), Optional.empty());

        /// As the form sends it.
        public String chosen() {
            return answer.map(one -> one.name().toLowerCase(Locale.ROOT)).orElse("");
        }

        List<String> choices() {
            return answer.stream()
                    .flatMap(one -> names.stream().map(one::choiceFor))
                    .toList();
        }
    }

    /// @param problem why no fleet can be made yet
    /// @param stopped whether the user wanted to go on, but this screen still needs something
    record TableStep(Upload upload, @Nullable Message problem, boolean stopped) implements TemplateInstance {}

    /// @param answered the files with the answers about the fleet
    /// @param refused why the files cannot be applied under this name
    /// @param unconfirmed whether the user wanted to apply, but had not seen this preview or confirmed its risks
    record PreviewStep(
            Upload upload,
            SetupProposal answered,
            @Nullable ApplyPreview shown,
            NewServers newServers,
            List<GroupChoice> groups,
            Rejection refused,
            boolean unconfirmed)
            implements TemplateInstance {}

    @POST
    @Path("{step:start|table|preview|apply}")
    @Consumes(MediaType.MULTIPART_FORM_DATA)
    public Response step(@PathParam("step") String step, @BeanParam SetupForm form) {
        SetupProposal found = patch.propose(form.survey());
        String fleet = Objects.toString(
                Address.orNull(form.fleet), Objects.toString(found.namedFleet(), viewer.operates() ? "" : UNNAMED));
        boolean isNew = fleet.isEmpty()
                || !viewer.operates()
                || Trouble.unlessMissing(() -> rollouts.fleet(fleet)).isEmpty();
        Upload upload = new Upload(fleet, form, TableView.of(found), isNew && found.namedFleet() == null);
        boolean wantsTable = step.equals(TABLE)
                || (step.equals(START)
                        && (isNew ? upload.hasTable() : upload.table().hasNews()));
        if (wantsTable || !isComplete(upload)) {
            return page(new TableStep(upload, found.problemWords(), !wantsTable && !step.equals(START)));
        }
        SetupProposal proposal = upload.asks() ? patch.propose(form.answers(fleet, found, "")) : found;
        if (proposal.problem() != null) {
            return page(new TableStep(upload, proposal.problemWords(), true));
        }
        if (!viewer.operates() && !step.equals(APPLY)) {
            return page(new PreviewStep(
                    upload,
                    proposal,
                    null,
                    NewServers.NONE,
                    groupsOfNewFleet(upload, proposal),
                    Rejection.NONE,
                    false));
        }
        try {
            return previewOrApply(upload, proposal, step.equals(APPLY));
        } catch (CallRefused e) {
            if (step.equals(APPLY)) {
                throw e;
            }
            // The answers need no fleet, and the screen has the field for another name.
            return page(new PreviewStep(
                    upload,
                    proposal,
                    null,
                    NewServers.NONE,
                    groupsOfNewFleet(upload, proposal),
                    Rejection.of(e),
                    false));
        }
    }

    private static boolean isComplete(Upload upload) {
        return !upload.fleet().isEmpty()
                && upload.proposal().problem() == null
                && upload.form().asked.containsAll(upload.table().keys())
                && !(upload.asks() && upload.form().lacksAnswers(upload.proposal()));
    }

    private Response previewOrApply(Upload upload, SetupProposal proposal, boolean applies) {
        SetupForm form = upload.form();
        // The last button only checks that the preview still holds, which needs no plan.
        Function<List<String>, ApplyResult> dryRun = further ->
                patch.apply(/* withoutPlans= */ applies, form.apply(upload.fleet(), proposal, further, true));
        ApplyResult ofFiles = dryRun.apply(List.of());
        NewServers newServers = newServers(upload, ofFiles.unanswered(), applies);
        List<GroupChoice> groups = upload.asks()
                ? groupsOfNewFleet(upload, proposal)
                : GroupChoice.of(
                        ofFiles.proposedGroups().stream()
                                .filter(GroupProposal::lacksAnswer)
                                .toList(),
                        form.groupAnswers(),
                        !applies);
        // The fleet file of a new fleet already has the answers about groups.
        List<String> aboutGroups = upload.asks()
                ? List.of()
                : groups.stream().map(GroupChoice::choice).toList();
        List<String> answers = Stream.concat(aboutGroups.stream(), newServers.choices().stream())
                .toList();
        ApplyResult withGroups = aboutGroups.isEmpty() ? ofFiles : dryRun.apply(aboutGroups);
        ApplyResult preview = newServers.choices().isEmpty() ? withGroups : dryRun.apply(answers);
        String fingerprint = preview.review().fingerprint();
        boolean wasShown = preview.created() || fingerprint.equals(form.fingerprint);
        boolean isConfirmed =
                wasShown && new ApplyPreview(preview, withGroups.changes(), form.renamed).isConfirmedBy(form.accepted);
        if (!applies || !isConfirmed) {
            ApplyResult planned = applies
                    ? patch.apply(/* withoutPlans= */ false, form.apply(upload.fleet(), proposal, answers, true))
                    : preview;
            ApplyPreview shown = new ApplyPreview(planned, withGroups.changes(), form.renamed);
            return page(new PreviewStep(upload, proposal, shown, newServers, groups, Rejection.NONE, applies));
        }
        ApplyResult applied = patch.apply(
                /* withoutPlans= */ true,
                form.apply(upload.fleet(), proposal, answers, false).attribute("fingerprint", fingerprint, null));
        // New servers need agents, and perhaps still an answer about hotpatching.
        boolean needsSetup = applied.created()
                || !applied.unanswered().isEmpty()
                || (proposal.namedFleet() == null && applied.changes().stream().anyMatch(Change::addsMachines));
        return Address.seeOther(needsSetup ? "/fleets/{fleet}/setup" : "/fleets/{fleet}", applied.fleet());
    }

    private static List<GroupChoice> groupsOfNewFleet(Upload upload, SetupProposal proposal) {
        return GroupChoice.of(proposal.proposedGroups(), upload.form().groupAnswers(), true);
    }

    /// The fleet's earlier answer is only ever preselected, and is not applied unless the user has seen it.
    private NewServers newServers(Upload upload, List<String> names, boolean applies) {
        if (names.isEmpty()) {
            return NewServers.NONE;
        }
        SetupForm form = upload.form();
        if (form.askedHotpatching || applies) {
            return new NewServers(
                    names,
                    Optional.ofNullable(Address.orNull(form.newHotpatching)).map(HotpatchAnswer::parse));
        }
        return new NewServers(names, EarlierHotpatching.of(inventory, upload.fleet()));
    }

    record Trial(String copy) implements TemplateInstance {}

    /// The preview stays on the page, so that the real fleet can be created afterwards.
    @POST
    @Path("try")
    @Consumes(MediaType.MULTIPART_FORM_DATA)
    public TemplateInstance trial(@BeanParam SetupForm form, @BeanParam PracticeForm choices) {
        String fleet = Address.required("/fleet", form.fleet);
        SetupProposal found = patch.propose(form.survey());
        // Without an answer about hotpatching, the simulated servers would only be held.
        SetupProposal proposal = found.namedFleet() == null ? patch.propose(form.answers(fleet, found, "yes")) : found;
        return new Trial(practice.create(fleet, choices, () -> form.proposed(proposal)));
    }

    private static Response page(TemplateInstance step) {
        return Response.ok(step.render()).build();
    }
}
