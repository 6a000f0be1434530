package io.hotfleet.console.rehearsal;

import io.hotfleet.console.page.Rejection;
import io.hotfleet.console.rehearsal.RehearsalResource.Compared;
import io.hotfleet.domain.fleet.PatchNight;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.message.Message;
import io.hotfleet.report.stress.StressReport;
import io.hotfleet.report.stress.StressReport.Subject;
import io.hotfleet.rest.client.CallRefused;
import io.hotfleet.rest.client.ServiceUnavailable;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestForm;
import org.jspecify.annotations.NullMarked;

/// The three answers to an upload. Each response has a summary for the answer's card, and its full page. The page about
/// failures takes several times as long as its card, so it is requested when it is opened.
@NullMarked
@Path("/start/answers")
@Consumes(MediaType.MULTIPART_FORM_DATA)
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
public class AnswerResource {
    private static final int SERVERS_ON_PAGE = 200;

    private final Rehearsals simulator;
    private final YearForecasts forecasts;

    AnswerResource(@RestClient Rehearsals simulator, YearForecasts forecasts) {
        this.simulator = simulator;
        this.forecasts = forecasts;
    }

    record Savings(YearSaving year, List<Compared> strategies, RestartPlot plot) implements TemplateInstance {}

    /// @param stopping those that one failure stops, the most endangered first
    /// @param atAnyTime how many of them it stops even without patching, which is what a fleet's Services count
    /// @param pairs those that it stops only during a restart, which the stress test counts separately
    /// @param assumed how many results rest on an assumption, such as separate hosts or no witness
    /// @param proposedOnOneHost the proposed groups that one host would stop
    record Failures(
            StressReport report,
            List<Stopping> stopping,
            int atAnyTime,
            int pairs,
            int tested,
            int untested,
            int assumed,
            int proposedOnOneHost)
            implements TemplateInstance {}

    record FailuresPage(StressReport report) implements TemplateInstance {}

    record Stopping(String name, Subject result) {

        /// The other assumptions favour the service, so only these can make it appear to stop.
        public List<Message> missingWitnesses() {
            return result.assumes().stream()
                    .filter(assumption -> assumption.kind().equals("no-witness"))
                    .map(StressReport.Assumption::message)
                    .toList();
        }
    }

    record Nights(UpdatePlan plan, List<PatchNight> nights, List<UpdatePlan.Entry> rows) implements TemplateInstance {}

    /// @param temporary whether a later request may succeed
    record Unanswered(Rejection error, boolean temporary) implements TemplateInstance {}

    @POST
    @Path("savings")
    public TemplateInstance savings(@BeanParam RehearsalForm form) {
        return orReason(() -> {
            YearSaving year = forecasts.of(form.savings());
            List<Compared> strategies = Compared.all(year.report()).stream()
                    .filter(one -> one.name().equals(year.headline().strategy())
                            || one.name().equals("CUMULATIVE"))
                    .toList();
            return new Savings(year, strategies, RestartPlot.of(strategies));
        });
    }

    @POST
    @Path("failures")
    public TemplateInstance failures(@BeanParam RehearsalForm form) {
        return orReason(() -> {
            StressReport report = simulator.stress(form.uploads().attribute("onlyVerdicts", "true", null));
            List<Subject> tested = report.services().stream()
                    .filter(one -> one.survives() != null)
                    .toList();
            List<Stopping> stopping = tested.stream()
                    .filter(one -> Boolean.FALSE.equals(one.survives()) && !one.pair())
                    .map(one -> new Stopping(one.name(), one))
                    .toList();
            int assumed = (int)
                    tested.stream().filter(one -> !one.assumes().isEmpty()).count();
            int pairs = (int) tested.stream().filter(Subject::pair).count();
            int untested = report.services().size() - tested.size();
            int proposedOnOneHost = (int) report.proposedGroups().stream()
                    .filter(group -> !group.stoppingHosts().isEmpty())
                    .count();
            int atAnyTime = (int) stopping.stream()
                    .filter(one -> one.result().failsWithoutPatching())
                    .count();
            return new Failures(
                    report, stopping, atAnyTime, pairs, tested.size(), untested, assumed, proposedOnOneHost);
        });
    }

    @POST
    @Path("failures/page")
    public TemplateInstance failuresPage(@BeanParam RehearsalForm form) {
        return orReason(() -> new FailuresPage(simulator.stress(form.uploads())));
    }

    /// @param group the names of rings whose patch groups the tables write differently
    /// @param spelling for each of them, the words of the tables
    @POST
    @Path("nights")
    public TemplateInstance nights(
            @BeanParam RehearsalForm form, @RestForm List<String> group, @RestForm List<String> spelling) {
        Map<String, String> spellings = new HashMap<>();
        for (int i = 0; i < Math.min(group.size(), spelling.size()); i++) {
            spellings.put(group.get(i), spelling.get(i));
        }
        return orReason(() -> {
            UpdatePlan plan = simulator.comingMonth(form.uploads()).received();
            List<PatchNight> nights = PatchNight.of(plan).stream()
                    .map(night -> spelled(night, spellings))
                    .toList();
            // Held machines need attention, so they come first.
            List<UpdatePlan.Entry> rows = plan.machines().stream()
                    .sorted(Comparator.comparing(entry -> entry.held() == null))
                    .limit(SERVERS_ON_PAGE)
                    .toList();
            return new Nights(plan, nights, rows);
        });
    }

    private static PatchNight spelled(PatchNight night, Map<String, String> spellings) {
        List<String> groups = night.groups().stream()
                .map(group -> spellings.getOrDefault(group, group))
                .distinct()
                .toList();
        return new PatchNight(
                night.date(),
                night.machines(),
                night.restarting(),
                groups,
                night.names(),
                night.awaitsApproval(),
                night.afterMidnight());
    }

    /// The reason takes the place of one answer, and leaves the others and the set-up usable.
    public static TemplateInstance orReason(Supplier<TemplateInstance> answer) {
        try {
            return answer.get();
        } catch (CallRefused e) {
            return new Unanswered(Rejection.of(e), e.status() == 429 || e.status() >= 500);
        } catch (ServiceUnavailable e) {
            return new Unanswered(Rejection.of(e), true);
        }
    }
}
