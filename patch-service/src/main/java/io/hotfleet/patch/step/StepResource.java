package io.hotfleet.patch.step;

import io.hotfleet.patch.fleet.LiveFleetTables;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.fleet.Refusals;
import io.hotfleet.patch.planner.store.RunningScripts;
import io.hotfleet.patch.planner.store.StepRunTables;
import io.hotfleet.planner.machine.StepAnswer;
import io.hotfleet.planner.machine.StepRun;
import io.hotfleet.planner.rollout.ActionRefused;
import io.hotfleet.planner.step.StepAnswers;
import io.hotfleet.planner.step.StepItems;
import io.hotfleet.rest.CurrentCaller;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.JsonBody;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jboss.resteasy.reactive.RestQuery;
import org.jspecify.annotations.Nullable;

@Path("/api/v1/fleets/{fleet}/steps/{step}")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Steps", description = "Work that outside scripts do before and after a machine's update")
@RunOnVirtualThread
class StepResource {
    static final String PHASE = "before|afterwards";
    private static final String RESULT = "done|failed|not-yet";
    private static final int ITEMS_MAX = 100;

    private final LiveFleets fleets;
    private final CurrentCaller caller;

    StepResource(LiveFleets fleets, CurrentCaller caller) {
        this.fleets = fleets;
        this.caller = caller;
    }

    record FetchedItems(List<StepItem> items) {}

    @JsonBody
    record StepAnswerBody(
            @NotNull @Pattern(regexp = RESULT) String result,

            @Size(max = StepAnswer.NOTE_CHARACTERS_MAX) @Nullable
            String note) {}

    record StepItemBody(
            @NotNull String id,
            @NotNull @Pattern(regexp = PHASE) String phase,
            @NotNull @Pattern(regexp = RESULT) String result,

            @Size(max = StepAnswer.NOTE_CHARACTERS_MAX) @Nullable
            String note) {

        StepAnswers.Answer answer() {
            return new StepAnswers.Answer(
                    id,
                    StepItems.Phase.valueOf(phase.toUpperCase(Locale.ROOT)),
                    StepAnswer.Result.valueOf(result.toUpperCase(Locale.ROOT).replace('-', '_')),
                    Objects.requireNonNullElse(note, ""));
        }
    }

    @JsonBody
    record StepAnswersBody(@NotNull @Size(max = ITEMS_MAX) List<@NotNull @Valid StepItemBody> items) {}

    record RefusedAnswer(String id, String detail) {}

    record RefusedAnswers(List<RefusedAnswer> refused) {}

    @POST
    @Path("fetch")
    @Operation(
            summary = "Fetch the items of a step that are due",
            description =
                    "An item is returned until it has an answer, so fetch only as many as you begin at once."
                            + " Once the phase `before` has been fetched, its `afterwards` follows whatever happens to the command.")
    public FetchedItems fetch(
            @PathParam("fleet") FleetId fleet,
            @PathParam("step") String step,
            @RestQuery @DefaultValue("10") @Min(1) @Max(ITEMS_MAX) int limit) {
        requireStep(step);
        List<StepItems.Item> items = Refusals.translating(() -> fleets.beside(fleet, in -> {
            new RunningScripts(in.sql(), in.fleet()).noteFetch(step);
            return new StepItems(in, step).fetch(limit);
        }));
        return new FetchedItems(items.stream().map(StepItem::of).toList());
    }

    @PUT
    @Path("items/{id}/{phase}")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            summary = "Answer an item of a step",
            description = "The first answer to `before` counts, and is also stored if it comes after the deadline."
                    + " `afterwards` is offered again until it is `done`. Returns 404 for an item that was never"
                    + " fetched, and 409 for an `afterwards` that is not due.")
    public void answer(
            @PathParam("fleet") FleetId fleet,
            @PathParam("step") String step,
            @PathParam("id") String id,
            @PathParam("phase") @Pattern(regexp = PHASE) String phase,
            @NotNull StepAnswerBody body) {
        requireStep(step);
        List<StepAnswers.Answer> answers = List.of(new StepItemBody(id, phase, body.result(), body.note()).answer());
        store(fleet, step, answers).forEach((answer, refusal) -> {
            throw new ProblemException(Refusals.type(refusal), String.valueOf(refusal.getMessage()));
        });
    }

    @POST
    @Path("answers")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            summary = "Answer up to 100 items of a step at once",
            description = "Each answer is treated like a single one. Those that would get 404 or 409 are returned, and"
                    + " the others are stored.")
    public RefusedAnswers answerAll(
            @PathParam("fleet") FleetId fleet, @PathParam("step") String step, @NotNull StepAnswersBody body) {
        requireStep(step);
        List<StepAnswers.Answer> answers =
                body.items().stream().map(StepItemBody::answer).toList();
        return new RefusedAnswers(store(fleet, step, answers).entrySet().stream()
                .map(refused -> new RefusedAnswer(
                        refused.getKey().id(), String.valueOf(refused.getValue().getMessage())))
                .toList());
    }

    /// Returns those that are refused.
    private Map<StepAnswers.Answer, ActionRefused> store(FleetId fleet, String step, List<StepAnswers.Answer> all) {
        StepAnswers answers = new StepAnswers(fleet.value(), step, all);
        return fleets.onRows(fleet, (transaction, moment) -> {
            List<StepRun> locked = StepRunTables.lock(transaction, fleet, step, answers.commands());
            LiveFleetTables.Moment now = moment.get();
            StepAnswers.Applied applied = answers.applyTo(locked, now.minute());
            new StepRunTables(transaction, now.fleet()).save(applied.changed());
            return applied.refused();
        });
    }

    private void requireStep(String step) {
        if (caller.get().isOfOtherSteps(step)) {
            throw new ProblemException(ProblemType.FORBIDDEN, "The token is not valid for this step.");
        }
    }
}
