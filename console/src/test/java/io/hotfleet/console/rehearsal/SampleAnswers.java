package io.hotfleet.console.rehearsal;

import io.hotfleet.domain.message.StressText;
import io.hotfleet.report.stress.StressOmission;
import io.hotfleet.report.stress.StressReport;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Paths;
import java.util.List;
import org.jboss.resteasy.reactive.multipart.FileUpload;

/// The answers about failures, from a simulator whose time has run out.
@Path("/test/answers")
public class SampleAnswers {
    private static final StressReport OUT_OF_TIME = new StressReport(
            "lab",
            "2026-10",
            List.of(StressReport.Subject.untested(
                    "sql", "cluster", List.of("sql-1", "sql-2"), false, false, StressText.STRESS_NO_TIME_LEFT.of())),
            null,
            List.of(),
            List.of(),
            false,
            List.of(),
            0,
            List.of(),
            List.of(),
            StressOmission.of(StressOmission.Part.VERDICTS, true));

    private final AnswerResource answers = new AnswerResource(fake(Rehearsals.class, (_, _, _) -> OUT_OF_TIME), null);

    @GET
    @Path("card")
    public String card() {
        return answers.failures(form()).render();
    }

    @GET
    @Path("page")
    public String page() {
        return answers.failuresPage(form()).render();
    }

    private static RehearsalForm form() {
        RehearsalForm form = new RehearsalForm();
        form.files = List.of(fake(
                FileUpload.class,
                (_, method, _) -> method.getName().equals("uploadedFile") ? Paths.get("fleet.yaml") : "files"));
        return form;
    }

    private static <T> T fake(Class<T> type, InvocationHandler calls) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, calls));
    }
}
