package io.hotfleet.console.ready;

import static io.hotfleet.console.ready.FirstServerStep.ADDRESS;
import static io.hotfleet.console.ready.FirstServerStep.ENROLMENT;
import static io.hotfleet.console.ready.FirstServerStep.FIRST_UPDATE;
import static io.hotfleet.console.ready.FirstServerStep.FULL_MODE;
import static io.hotfleet.console.ready.FirstServerStep.PACKAGE;
import static io.hotfleet.console.ready.FirstServerStep.SELF_TEST;
import static io.hotfleet.console.ready.FirstServerStep.SERVER;
import static io.hotfleet.console.ready.FirstServerStep.UPDATES;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.hotfleet.api.AgentStatus;
import io.hotfleet.api.AgentStatus.FailedCheck;
import io.hotfleet.api.AgentStatus.SelfTest;
import io.hotfleet.api.MachineRow;
import io.hotfleet.api.ReportedUpdate;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FirstServerChecklistTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final MachineRow UNSEEN = JSON.convertValue(Map.of("contact", "NEVER"), MachineRow.class);
    private static final SelfTest PASSED = warning("Azure patching");

    @Test
    void theFirstStepWithoutEvidenceIsTheCurrentOne() {
        assertThat(current(new FirstServerChecklist(null, true, true, true, List.of())))
                .containsExactly(SERVER);
        assertThat(current(new FirstServerChecklist(UNSEEN, false, true, true, List.of())))
                .containsExactly(ADDRESS);
        assertThat(current(new FirstServerChecklist(UNSEEN, true, false, true, List.of())))
                .containsExactly(UPDATES);
        assertThat(current(new FirstServerChecklist(UNSEEN, true, true, false, List.of())))
                .containsExactly(PACKAGE);
        assertThat(current(new FirstServerChecklist(UNSEEN, true, true, true, List.of())))
                .containsExactly(ENROLMENT);
        assertThat(current(enrolled("REPORT_ONLY", PASSED))).containsExactly(FULL_MODE);
        assertThat(current(enrolled("PATCH", PASSED))).containsExactly(FIRST_UPDATE);
    }

    @Test
    void aPackageForALoopbackAddressDoesNotCount() {
        assertThat(new FirstServerChecklist(UNSEEN, false, true, true, List.of()).isDone(PACKAGE))
                .isFalse();
    }

    @Test
    void theSelfTestMustHaveRunAndPassedWithoutAutomaticUpdates() {
        SelfTest failed = new SelfTest(9, 1, 0, List.of(new FailedCheck("Clock", "wrong")), List.of());

        assertThat(current(enrolled("PATCH", null))).containsExactly(SELF_TEST);
        assertThat(current(enrolled("PATCH", failed))).containsExactly(SELF_TEST);
        assertThat(current(enrolled("PATCH", warning("Automatic updates")))).containsExactly(SELF_TEST);
    }

    @Test
    void onlyAnUpdateThatHotfleetOrderedCounts() {
        ReportedUpdate byAnotherTool = attempt(Map.of("outcome", "RESTARTED", "kb", "KB1"));
        ReportedUpdate restart = attempt(Map.of("outcome", "RESTARTED", "reason", "REQUESTED"));
        ReportedUpdate failed = attempt(Map.of("outcome", "FAILED", "kb", "KB2", "reason", "BASELINE"));
        ReportedUpdate installed = attempt(Map.of("outcome", "INSTALLED", "kb", "KB2", "reason", "HOTPATCH"));

        FirstServerChecklist open = enrolled("PATCH", PASSED, byAnotherTool, restart, failed);
        assertThat(current(open)).containsExactly(FIRST_UPDATE);
        assertThat(open.setback()).isEqualTo(failed);

        FirstServerChecklist done = enrolled("PATCH", PASSED, installed, failed);
        assertThat(current(done)).isEmpty();
        assertThat(done.setback()).isNull();
    }

    private static FirstServerChecklist enrolled(String mode, SelfTest selfTest, ReportedUpdate... attempts) {
        MachineRow server = JSON.convertValue(
                Map.of("contact", "ONLINE", "agent", new AgentStatus("1.0.0", mode, true, false, selfTest)),
                MachineRow.class);
        return new FirstServerChecklist(server, false, true, false, List.of(attempts));
    }

    private static SelfTest warning(String check) {
        return new SelfTest(9, 0, 0, List.of(), List.of(new FailedCheck(check, "")));
    }

    private static ReportedUpdate attempt(Map<String, String> fields) {
        return JSON.convertValue(fields, ReportedUpdate.class);
    }

    private static List<FirstServerStep> current(FirstServerChecklist checklist) {
        return checklist.lines().stream()
                .filter(FirstServerChecklist.Line::current)
                .map(FirstServerChecklist.Line::step)
                .toList();
    }
}
