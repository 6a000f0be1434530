package io.hotfleet.simulator.assessment;

import io.hotfleet.report.Explanation;
import io.hotfleet.report.Explanation.Fact;
import io.hotfleet.report.Explanation.Installed;
import io.hotfleet.report.Explanation.Told;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.hotfleet.rest.client.CallRefused;
import io.hotfleet.simulator.client.KnownIssues;
import io.hotfleet.simulator.client.KnownReleases;
import io.hotfleet.simulator.client.Licensing;
import io.hotfleet.simulator.client.Licensing.KnownMachine;
import io.hotfleet.simulator.client.Patch;
import io.hotfleet.simulator.client.Patch.Track;
import io.hotfleet.simulator.client.Patch.TrackQuestion;
import io.hotfleet.simulator.client.Patch.TrackQuestions;
import io.hotfleet.simulator.client.Standings;
import io.hotfleet.simulator.client.Standings.Standing;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.eclipse.microprofile.rest.client.inject.RestClient;

/// Explains a machine of a live fleet by what both services keep of it: licensing-service its facts and gates,
/// patch-service what is installed and where it stands.
@ApplicationScoped
class LiveExplainer {
    private static final int NOT_FOUND = 404;

    private final Licensing licensing;
    private final Patch patch;
    private final Standings standings;
    private final KnownIssues issues;

    LiveExplainer(
            @RestClient Licensing licensing,
            @RestClient Patch patch,
            @RestClient Standings standings,
            @RestClient KnownIssues issues) {
        this.licensing = licensing;
        this.patch = patch;
        this.standings = standings;
        this.issues = issues;
    }

    Explanation explain(FleetId fleet, String machine) {
        try {
            return explained(
                    licensing.machine(fleet, machine),
                    standings.machine(fleet, machine),
                    standings.clock(fleet).at());
        } catch (CallRefused e) {
            ProblemType type = e.status() == NOT_FOUND ? ProblemType.MACHINE_NOT_FOUND : ProblemType.INVALID;
            throw new ProblemException(type, e.detail());
        }
    }

    private Explanation explained(KnownMachine known, Standing standing, Instant fleetTime) {
        Instant now = fleetTime.truncatedTo(ChronoUnit.MINUTES);
        EligibilityGroup group = EligibilityGroup.of(known.eligibility(), track(known, standing, now));
        KnownReleases releases = KnownReleases.ask(patch, List.of(standing.product()), List.of());
        Set<String> kbs = standing.kb() == null ? Set.of() : Set.of(standing.kb());
        List<Installed> history = Explainer.history(standing.product(), kbs, standing.kb(), releases);
        OpenIssues open = OpenIssues.ask(issues, releases);
        OpenIssues.Machine subject = subject(known, standing, group);
        List<String> remarks = standing.online() ? List.of() : List.of("patch-service does not hear of it at present.");
        Explainer.Found found = new Explainer.Found(
                facts(known, standing),
                history,
                open.of(subject, standing.kb(), kbs),
                open.update(group.wayBack(), subject),
                remarks);
        return Explainer.explanation(
                new Explainer.Asked(standing.machine(), known.cluster(), standing.product(), standing.kb()),
                group,
                now,
                found);
    }

    private static OpenIssues.Machine subject(KnownMachine known, Standing standing, EligibilityGroup group) {
        Map<String, Object> facts = known.facts();
        List<String> roles = facts.get("roles") instanceof Collection<?> told
                ? told.stream().map(String::valueOf).toList()
                : List.of();
        return new OpenIssues.Machine(
                standing.product(),
                (String) facts.get("build"),
                roles,
                (String) facts.get("updateSource"),
                group.status());
    }

    /// What was installed in which order only patch-service's own machine knows; what helps follows from the catalogue.
    private Track track(KnownMachine known, Standing standing, Instant now) {
        TrackQuestion question = new TrackQuestion(
                standing.machine(),
                standing.product(),
                standing.kb(),
                EligibilityGroup.passes(known.eligibility().gates()),
                null);
        Track byKb = patch.track(new TrackQuestions(now, List.of(), null, List.of(question)))
                .items()
                .getFirst();
        return new Track(
                byKb.machine(),
                byKb.kb(),
                byKb.known(),
                standing.track(),
                byKb.backOnTrack(),
                byKb.wayBack(),
                byKb.reason());
    }

    private static List<Fact> facts(KnownMachine known, Standing standing) {
        List<Fact> facts = new ArrayList<>();
        known.facts().forEach((name, value) -> {
            if (!name.equals("kb")) {
                facts.add(fact(name, String.valueOf(value), "licensing-service, since " + known.since()));
            }
        });
        facts.add(fact("kb", standing.kb() == null ? "unknown" : standing.kb(), "patch-service"));
        return facts;
    }

    private static Fact fact(String name, String value, String place) {
        return new Fact(name, value, List.of(new Told(place, value, true)));
    }
}
