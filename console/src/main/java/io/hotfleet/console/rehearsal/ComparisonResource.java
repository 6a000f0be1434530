package io.hotfleet.console.rehearsal;

import io.hotfleet.console.rehearsal.Rehearsals.Rehearsal;
import io.hotfleet.console.rehearsal.Rehearsals.Report;
import io.hotfleet.console.rehearsal.Rehearsals.Strategy;
import io.hotfleet.rest.ProblemException;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestQuery;

/// Rehearsals side by side, with a mark on what differs.
@Path("/rehearsals/compare")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class ComparisonResource {
    private static final int REHEARSALS_MAX = 6;

    private final Rehearsals rehearsals;

    ComparisonResource(@RestClient Rehearsals rehearsals) {
        this.rehearsals = rehearsals;
    }

    record Comparison(List<Rehearsal> rehearsals, Map<String, List<Line<Number>>> strategies, List<Line<String>> inputs)
            implements TemplateInstance {}

    /// @param values one for each rehearsal
    record Line<T>(String name, List<T> values, boolean differs) {
        static <S, T> Line<T> of(String name, List<S> sources, Function<S, T> value) {
            List<T> values = sources.stream().map(value).toList();
            return new Line<>(name, values, Set.copyOf(values).size() > 1);
        }
    }

    @GET
    public TemplateInstance compare(@RestQuery("id") List<String> ids) {
        if (ids.size() < 2 || ids.size() > REHEARSALS_MAX) {
            throw ProblemException.invalid(
                    "id", "2 to %d rehearsals are accepted, not %d".formatted(REHEARSALS_MAX, ids.size()));
        }
        List<Report> reports = ids.stream().map(rehearsals::figures).toList();
        Map<String, List<Line<Number>>> strategies = new LinkedHashMap<>();
        for (String name : RehearsalResource.STRATEGIES) {
            strategies.put(
                    name,
                    figures(reports.stream()
                            .map(report -> report.strategies().get(name))
                            .toList()));
        }
        return new Comparison(ids.stream().map(rehearsals::one).toList(), strategies, inputs(reports));
    }

    private static List<Line<Number>> figures(List<Strategy> runs) {
        return List.of(
                Line.of("restarts", runs, Strategy::restarts),
                Line.of("nodeDowntime", runs, Strategy::nodeDowntimeMinutes),
                Line.of("serviceDowntime", runs, Strategy::serviceDowntimeMinutes),
                Line.of("roleMoves", runs, Strategy::roleMoves),
                Line.of("cost", runs, run -> run.cost().total()));
    }

    private static List<Line<String>> inputs(List<Report> reports) {
        List<Line<String>> lines = new ArrayList<>();
        lines.add(Line.of("pricePlan", reports, Report::pricePlan));
        lines.add(Line.of(
                "currency",
                reports,
                report -> report.strategies().get("HOTPATCH").cost().currency()));
        lines.add(Line.of("seed", reports, report -> String.valueOf(report.seed())));
        reports.stream()
                .flatMap(report -> report.assumptions().keySet().stream())
                .distinct()
                .map(name -> Line.of(name, reports, report -> Objects.toString(
                                report.assumptions().get(name), "–")
                        .replace("=", ": ")))
                .filter(Line::differs)
                .forEach(lines::add);
        return lines;
    }
}
