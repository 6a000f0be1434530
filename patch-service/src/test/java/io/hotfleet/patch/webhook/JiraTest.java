package io.hotfleet.patch.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.patch.testing.Api;
import io.hotfleet.patch.webhook.JiraDouble.Edition;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class JiraTest extends ReceiverCase {
    private static final String PLAIN = "'kind': 'jira', 'authorizationSecret': 's', 'fields': {'project': 'OPS'}";
    private static final String STEPS = PLAIN + ", 'transitions': ['start', 'Resolve']";
    private static final String COMPLETE = STEPS + ", 'transitionFields': {'resolution': '{`name`: `Done`}'}";

    private JiraDouble jira;

    @ParameterizedTest
    @EnumSource
    void anIssueWhoseKeyWasLostIsFoundAndTakenThroughItsWorkflow(Edition edition) throws IOException {
        start(edition);
        deliver(COMPLETE, "started", 0);
        ticket = null;

        deliver(COMPLETE, "finished", 2);
        deliver(COMPLETE, "finished", 2);

        assertThat(jira.issues)
                .singleElement()
                .extracting(issue -> issue.at("/resolution/name").asText())
                .isEqualTo("Done");
        assertThat(jira.status).isEqualTo("done");
        assertThat(jira.comments).containsExactly("Finished: 2 of 2 machines have the update, and 0 failed.");
        assertThat(warnings).isEmpty();
    }

    @Test
    void aMissingFieldIsNamedAndTheRetryContinuesWhereTheIssueIs() throws IOException {
        start(Edition.CLOUD);

        assertThatThrownBy(() -> deliver(STEPS, "aborted", 0))
                .hasMessage("POST /rest/api/2/issue/OPS-1/transitions returned status 400; invalid or missing fields:"
                        + " resolution; set a transition's fields in transitionFields");
        deliver(COMPLETE.replace("{'resolution'", "{'asignee': 'x', 'resolution'"), "aborted", 0);

        assertThat(jira.status).isEqualTo("done");
        assertThat(jira.comments).hasSize(1);
        assertThat(warnings).containsExactly("transitionFields that were on no transition's screen: asignee");
    }

    @Test
    void aSingleTransitionCanBeNamedInTheFields() throws IOException {
        start(Edition.DATA_CENTER);
        assertThatThrownBy(() -> deliver(PLAIN, "finished", 2))
                .hasMessageContaining("does not offer the transition 'Done'");

        deliver(PLAIN.replace("'OPS'", "'OPS', 'transition': 'Start'"), "finished", 2);

        assertThat(jira.status).isEqualTo("indeterminate");
    }

    @ParameterizedTest
    @EnumSource
    void theProbePassesACorrectWebhook(Edition edition) throws IOException {
        start(edition);

        assertThat(results(Prober.probe(endpoint(COMPLETE))))
                .containsExactly(
                        "secrets PASS",
                        "address PASS",
                        "sign-in PASS",
                        "project PASS",
                        "role PASS",
                        "fields PASS",
                        "transitions SKIPPED");
        jira.issues.add(Api.JSON.createObjectNode());
        assertThat(results(Prober.probe(endpoint(PLAIN + ", 'transitions': ['Start']"))))
                .endsWith("transitions PASS");
    }

    @ParameterizedTest
    @EnumSource
    void theProbeFindsEachMistake(Edition edition) throws IOException {
        start(edition);
        deliver(COMPLETE, "started", 0);

        assertThat(failure(COMPLETE.replace("'s'", "'wrong'"))).startsWith("sign-in:");
        assertThat(failure(COMPLETE.replace("OPS", "O P/S")))
                .startsWith("project:")
                .contains("404");
        assertThat(failure(COMPLETE.replace("'OPS'", "'OPS', 'issuetype': 'Change'")))
                .contains("no issue type 'Change'");
        assertThat(failure(COMPLETE.replace("'OPS'", "'OPS', 'due': 'x'"))).endsWith("not on the create screen: due.");
        assertThat(failure(PLAIN)).endsWith("does not offer the transition 'Done'.");
        jira.createScreen.put("components", true);
        assertThat(failure(COMPLETE)).isEqualTo("fields: A new issue requires these fields: components.");
        jira.createScreen.remove("components");
        jira.denied.add("ADD_COMMENTS");
        assertThat(failure(COMPLETE)).isEqualTo("role: The account lacks these permissions: ADD_COMMENTS.");
    }

    @Test
    void theIssueOfARolloutThatCrashedMachinesStaysOpenAndGetsLaterCrashes() throws IOException {
        start(Edition.CLOUD);
        new Jira(endpoint(COMPLETE)).tell(harmed("finished", 1), this);
        new Jira(endpoint(COMPLETE)).tell(harmed("harmed", 2), this);
        assertThat(jira.status).isNotEqualTo("done");
        assertThat(jira.comments).hasSize(2).last().asString().contains("Unhealthy: 2");
        assertThat(warnings).singleElement().asString().contains("left open");
    }

    private void start(Edition edition) throws IOException {
        jira = new JiraDouble(edition, SECRET);
        receiver = new Receiver(jira);
    }

    private void deliver(String target, String type, int done) {
        new Jira(endpoint(target)).tell(notice(type, done), this);
    }
}
