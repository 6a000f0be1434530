package io.hotfleet.system.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("unit")
@Tag("thorough")
class AuditedTest {
    private static final Pattern UNAUDITED =
            Pattern.compile("(?s)\n    @(?:PUT|POST|PATCH|DELETE)\n(?!    @Audited).*?\n    public [^(]* (\\w+)\\(");

    /// docs/access.md says why these are not.
    @Test
    void everyEndpointThatMayChangeSomethingIsAudited() {
        Stream<String> others = Sources.java().stream()
                .filter(unit -> unit.isMain()
                        && unit.typeName().endsWith("Resource")
                        && !unit.module().equals("console"))
                .flatMap(unit ->
                        UNAUDITED.matcher(unit.text()).results().map(found -> unit.typeName() + "." + found.group(1)));

        assertThat(others)
                .isNotEmpty()
                .isSubsetOf(
                        // they store nothing
                        "ActualsResource.compare",
                        "ChangePreviewResource.preview",
                        "CheckResource.checkFiles",
                        "CheckResource.checkJson",
                        "ComplianceResource.comply",
                        "StressResource.run",
                        "DeclarationResource.preview",
                        "EligibilityResource.decide",
                        "EntitlementResource.sign",
                        "ExplanationResource.explain",
                        "ForecastResource.month",
                        "ForecastResource.year",
                        "InventoryResource.merge",
                        "LintResource.lint",
                        "LiveStressResource.runLive",
                        "NodeTokenResource.renew",
                        "SetupResource.propose",
                        "TrackResource.track",
                        // what nodes tell has a history of its own
                        "AgentResource.exchange",
                        "AgentResource.step",
                        "AgentStatusResource.condition",
                        "AgentStatusResource.quorum",
                        "AgentStatusResource.guests",
                        "AgentStatusResource.put",
                        "OfferedUpdatesResource.put",
                        "ClockSkipResource.skip",
                        "ClockResource.follow",
                        "HeartbeatResource.heartbeats",
                        "ReportResource.reports",
                        "SignalResource.store",
                        // they only continue or end a recorded sign-in
                        "SessionResource.end",
                        "SessionResource.token",
                        // steps have a history of their own
                        "StepResource.answer",
                        "StepResource.answerAll",
                        "StepResource.fetch",
                        // it arrives every minute
                        "AlertResource.heartbeat",
                        // nodes ask until they may
                        "FleetLockResource.lock",
                        "FleetLockResource.unlock",
                        "SlotResource.take",
                        // it has to work without the database
                        "MaintenanceEventResource.take",
                        // recorded within its transaction
                        "NodeFactsResource.put",
                        "SessionResource.begin",
                        "SessionResource.record",
                        "ConnectResource.connect");
    }
}
