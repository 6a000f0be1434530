package io.hotfleet.patch.problem;

import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.ProblemText;
import io.hotfleet.patch.catalog.ImportFailures;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.planner.problem.Problem;
import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.postgres.Transaction;
import io.quarkus.logging.Log;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;

/// The problems of Hotfleet itself, which concern every fleet: failed imports, a missed backup, and what the
/// supervisor of `hotfleet up` has found.
@Singleton
record ServerProblems(MonitoringConfig config, ImportFailures imports) implements ProblemSource {
    @Override
    public List<Problem> of(LiveTransaction in, LiveContext context, List<Rollout> rollouts) {
        return current(in.sql());
    }

    List<Problem> current(Transaction sql) {
        List<Problem> found = new ArrayList<>(ofSupervisor());
        if (config.dailyBackup()) {
            DailyBackup.problem(sql).ifPresent(found::add);
        }
        imports.current(sql).forEach((source, reason) -> {
            ProblemText cause =
                    switch (source) {
                        case RELEASES -> ProblemText.CAUSE_RELEASES_NOT_IMPORTED;
                        case EXPLOITED -> ProblemText.CAUSE_EXPLOITED_NOT_IMPORTED;
                    };
            found.add(Problem.of(
                    ProblemKind.IMPORT_FAILED,
                    source.name(),
                    cause.of(Message.english(reason)),
                    ProblemText.DO_CHECK_INTERNET.of()));
        });
        return found;
    }

    List<Problem> ofSupervisor() {
        Properties topics = config.problemsFile().map(ServerProblems::read).orElseGet(Properties::new);
        return topics.stringPropertyNames().stream()
                .flatMap(topic -> problem(topic, topics.getProperty(topic)).stream())
                .toList();
    }

    /// The reason why a service did not start can quote a setting's value, so viewers of a fleet do not get it.
    private static Optional<Problem> problem(String topic, String text) {
        Message reported = ProblemText.CAUSE_SERVER_REPORTS.of(Message.english(text));
        return switch (topic) {
            case "RECOVERY" ->
                problem(ProblemKind.SERVICE_DOWN, ProblemText.CAUSE_SERVICE_DOWN.of(), ProblemText.DO_READ_STATUS);
            case "SETTINGS" ->
                problem(
                        ProblemKind.SETTINGS_REJECTED,
                        ProblemText.CAUSE_SETTINGS_REJECTED.of(),
                        ProblemText.DO_READ_STATUS);
            case "CERTIFICATE" -> problem(ProblemKind.CERTIFICATE, reported, ProblemText.DO_REPLACE_CERTIFICATE);
            case "BACKUP" -> problem(ProblemKind.BACKUP_FAILED, reported, ProblemText.DO_CHECK_BACKUP_FOLDER);
            default -> Optional.empty();
        };
    }

    private static Optional<Problem> problem(ProblemKind kind, Message cause, ProblemText remedy) {
        return Optional.of(Problem.of(kind, "", cause, remedy.of()));
    }

    private static Properties read(Path file) {
        Properties topics = new Properties();
        try (InputStream in = Files.newInputStream(file)) {
            topics.load(in);
        } catch (IOException e) {
            Log.debugf("The supervisor has not written its problems yet: %s", e);
        }
        return topics;
    }
}
