package io.hotfleet.patch.planner.store;

import io.hotfleet.planner.machine.AwaitedGuests;
import io.hotfleet.planner.machine.Command.Action;
import io.hotfleet.planner.machine.HostOutage;
import io.hotfleet.planner.machine.Interruption;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Marks;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.OpenRequest;
import io.hotfleet.planner.machine.OtherLedger;
import io.hotfleet.planner.machine.OtherLedger.Failed;
import io.hotfleet.planner.machine.OtherLedger.Installed;
import io.hotfleet.planner.machine.OtherLedger.Missing;
import io.hotfleet.planner.machine.OtherLedger.Returned;
import io.hotfleet.planner.machine.ReportMeaning;
import io.hotfleet.planner.machine.RequestAction;
import io.hotfleet.planner.machine.RequestStep;
import io.hotfleet.planner.machine.StepAnswer;
import io.hotfleet.planner.machine.StepDelay;
import io.hotfleet.planner.machine.StepSkip;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Reads and writes the text in which the state of a node is stored. Released versions have stored this text, and
/// [NodeSql] and the triggers of migration V320 search it, so it must not change. Each mark or update is one line:
///
/// ```
/// node.marks    KIND minute soon subject
///               STOP_ERROR 29912345 true KB5131077
///               UPDATE_NOW 29912585 false request-1 FIX::true,INSTALL:KB5131077:false
/// node.others   KB STATE mayRestart since failures at rollout installedOn replaced...
///               KB5066131 MISSING true 29912000 0 0 - - KB5056579
/// ```
@NullMarked
public final class NodeCodec {
    private static final String NONE = "-";
    private static final String PRESENT = "present";
    private static final String WITH_BUILD = "present; build ";

    /// Takes the place of the expiry of a request.
    private static final long CANCELLED = 0;

    private NodeCodec() {}

    /// The column `marks` alone, without the time of the last installation and the ledger.
    public static Marks marks(@Nullable String text) {
        return text == null
                ? Marks.NONE
                : new Marks(0, text.lines().map(NodeCodec::mark).toList(), OtherLedger.UNKNOWN);
    }

    public static OtherLedger ledger(@Nullable String text) {
        return text == null
                ? OtherLedger.UNKNOWN
                : OtherLedger.of(text.lines().map(NodeCodec::entry).toList());
    }

    /// @param failed the column `failed_kb`
    public static Action failedAction(String failed) {
        return failed.equals("FIX") ? Action.FIX : failed.equals("REMOVAL") ? Action.UNINSTALL : Action.INSTALL;
    }

    static Node.Failure failure(String failed, int times, long retryAt) {
        Action action = failedAction(failed);
        return new Node.Failure(action, action == Action.INSTALL ? failed : null, times, retryAt);
    }

    static List<RequestStep> steps(String text) {
        return Stream.of(text.split(",", -1))
                .filter(step -> !step.isEmpty())
                .map(step -> step.split(":", -1))
                .map(parts ->
                        new RequestStep(Action.valueOf(parts[0]), unless("", parts[1]), Boolean.parseBoolean(parts[2])))
                .toList();
    }

    static @Nullable String text(Marks marks) {
        return marks.isEmpty() ? null : joined(marks.entries(), NodeCodec::line, "\n");
    }

    static @Nullable String text(OtherLedger ledger) {
        return ledger.reported() ? joined(ledger.entries(), NodeCodec::line, "\n") : null;
    }

    static @Nullable String text(Node.Failure failure) {
        return switch (failure.action()) {
            case FIX, RECONNECT -> "FIX";
            case UNINSTALL -> "REMOVAL";
            case INSTALL -> failure.update();
        };
    }

    static String text(List<RequestStep> steps) {
        return joined(steps, step -> step.action() + ":" + Objects.toString(step.kb(), "") + ":" + step.restart(), ",");
    }

    private static Mark mark(String line) {
        String[] words = line.split(" ", 4);
        String kind = words[0];
        long at = Long.parseLong(words[1]);
        boolean soon = Boolean.parseBoolean(words[2]);
        String subject = words[3];
        return switch (kind) {
            case "ACCEPTED", "EXCUSED", "SKIPPED", "TOLERATED" ->
                new Mark.Ruled(Mark.Ruling.valueOf(kind), subject, at);
            case "REQUEST_DONE", "REQUEST_FAILED" -> new Mark.RequestResult(subject, kind.equals("REQUEST_DONE"));
            case "UPDATE_NOW", "RESTART_NOW", "UNDO_NOW" -> {
                String[] parts = subject.split(" ", 2);
                RequestAction action = RequestAction.valueOf(kind.replace("_NOW", ""));
                OpenRequest request = new OpenRequest.Granted(action, parts[0], steps(parts[1]), at, soon);
                yield at == CANCELLED ? request.cancelled() : request;
            }
            case "NOT_REMOVABLE" -> new Mark.NotRemovable(URLDecoder.decode(subject, StandardCharsets.UTF_8), at);
            case "UNORDERED" -> new Mark.Unordered(URLDecoder.decode(subject, StandardCharsets.UTF_8), at);
            case "CLAIM_TURN" -> new Mark.ClaimTurn(subject, at);
            case "WITH_HOST" -> {
                String[] parts = subject.split(" ", 4);
                yield new HostOutage(
                        HostOutage.Phase.valueOf(parts[0]),
                        at,
                        Long.parseLong(parts[1]),
                        soon,
                        Boolean.parseBoolean(parts[2]),
                        parts.length > 3 ? Integer.parseInt(parts[3]) : HostOutage.ANY_HOST);
            }
            case "AWAITED_GUESTS" -> {
                String[] parts = subject.split(" ", 6);
                yield new AwaitedGuests(
                        new AwaitedGuests.Pending(Integer.parseInt(parts[3]), numbers(parts[4]), numbers(parts[5])),
                        at,
                        Integer.parseInt(parts[0]),
                        Long.parseLong(parts[1]),
                        unless(NONE, parts[2]),
                        soon);
            }
            case "STEP_DELAY" -> {
                String[] parts = subject.split(" ", 5);
                String note = URLDecoder.decode(parts[4], StandardCharsets.UTF_8);
                StepAnswer answer =
                        new StepAnswer(StepAnswer.Result.valueOf(parts[1].toUpperCase(Locale.ROOT)), note, at);
                yield new StepDelay(parts[0], answer, Long.parseLong(parts[2]), Integer.parseInt(parts[3]));
            }
            case "STEP_SKIP" -> {
                String[] parts = subject.split(" ", 2);
                yield new StepSkip(parts[0], URLDecoder.decode(parts[1], StandardCharsets.UTF_8), at);
            }
            case "REPORT_ONLY" -> new Mark.ReportOnly(at);
            case "RECONNECT_SCRIPT" -> new Mark.ReconnectScript();
            case "INTERRUPTED" -> {
                String[] parts = subject.split(" ", 5);
                yield new Interruption(
                        Interruption.State.valueOf(parts[0]),
                        Integer.parseInt(parts[1]),
                        Integer.parseInt(parts[2]),
                        Long.parseLong(parts[3]),
                        at,
                        URLDecoder.decode(parts[4], StandardCharsets.UTF_8));
            }
            case "DEFERRALS" -> {
                String[] parts = subject.split(" ", 4);
                yield new Mark.Deferrals(
                        ReportMeaning.ofCode(unless(NONE, parts[2])).code(),
                        URLDecoder.decode(parts[3], StandardCharsets.UTF_8),
                        Long.parseLong(parts[0]),
                        at,
                        Integer.parseInt(parts[1]));
            }
            case "UNKNOWN_BUILD" -> {
                String[] parts = subject.split(",", 2);
                String build = parts[0].equals(PRESENT) ? null : parts[0].substring(WITH_BUILD.length());
                yield new Mark.UnknownBuild(build, unless("", parts[1]), at, soon);
            }
            default ->
                kind.equals("DEFERRED")
                                && Set.of("INSTALL", "FIX", "UNINSTALL", "RECONNECT")
                                        .contains(subject)
                        ? new Mark.LostCommand(Action.valueOf(subject), at, soon)
                        : new Mark.Event(Mark.Kind.valueOf(kind), unless(NONE, subject), at, soon);
        };
    }

    private static OtherLedger.Entry entry(String line) {
        String[] words = line.split(" ", -1);
        boolean restart = Boolean.parseBoolean(words[2]);
        long since = Long.parseLong(words[3]);
        long at = Long.parseLong(words[5]);
        List<String> replaced = List.copyOf(List.of(words).subList(8, words.length));
        return switch (words[1]) {
            case "MISSING" -> new Missing(words[0], restart, since, replaced);
            case "FAILED" -> new Failed(words[0], restart, since, at, words[6], Integer.parseInt(words[4]), replaced);
            case "INSTALLED" -> new Installed(words[0], restart, since, at, words[6], unless(NONE, words[7]));
            case "RETURNED" -> new Returned(words[0], restart, since, at, words[6], unless(NONE, words[7]));
            default -> throw new IllegalArgumentException("The stored update '" + line + "' has an unknown state");
        };
    }

    private static String line(Mark mark) {
        return switch (mark) {
            case Mark.Event one -> words(one.kind(), one.at(), one.soon(), one.kb());
            case Mark.LostCommand one -> words("DEFERRED", one.at(), one.soon(), one.action());
            case Mark.ClaimTurn one -> words("CLAIM_TURN", one.until(), false, one.subject());
            case HostOutage one ->
                words("WITH_HOST", one.until(), one.wasUp(), one.phase(), one.returnedMs(), one.declared(), one.host());
            case AwaitedGuests one ->
                words(
                        "AWAITED_GUESTS",
                        one.until(),
                        one.isMalfunction(),
                        one.restarts(),
                        one.changedAt(),
                        one.kb(),
                        one.pending().ran(),
                        word(one.pending().machines()),
                        word(one.pending().vms()));
            // The result is in lower case, because marks have the same names.
            case StepDelay one ->
                words(
                        "STEP_DELAY",
                        one.answer().at(),
                        false,
                        one.step(),
                        one.answer().result().name().toLowerCase(Locale.ROOT),
                        one.since(),
                        one.failures(),
                        URLEncoder.encode(one.answer().note(), StandardCharsets.UTF_8));
            case StepSkip one ->
                words("STEP_SKIP", one.at(), false, one.step(), URLEncoder.encode(one.user(), StandardCharsets.UTF_8));
            case Mark.ReportOnly one -> words("REPORT_ONLY", one.at(), false, NONE);
            case Mark.ReconnectScript _ -> words("RECONNECT_SCRIPT", 0, false, NONE);
            case Interruption one ->
                words(
                        "INTERRUPTED",
                        one.at(),
                        false,
                        one.state(),
                        one.cause(),
                        one.needed(),
                        one.since(),
                        URLEncoder.encode(one.failure(), StandardCharsets.UTF_8));
            // The agent's words are encoded, so that no search in SQL can take them for a mark.
            case Mark.Deferrals one ->
                words(
                        "DEFERRALS",
                        one.last(),
                        false,
                        one.first(),
                        one.times(),
                        one.code(),
                        URLEncoder.encode(one.reason(), StandardCharsets.UTF_8));
            case Mark.NotRemovable one ->
                words("NOT_REMOVABLE", one.at(), false, URLEncoder.encode(one.reason(), StandardCharsets.UTF_8));
            case Mark.Unordered one ->
                words("UNORDERED", one.at(), false, URLEncoder.encode(one.installer(), StandardCharsets.UTF_8));
            case Mark.Ruled one -> words(one.ruling(), one.at(), false, one.rollout());
            case Mark.RequestResult one ->
                words(one.succeeded() ? "REQUEST_DONE" : "REQUEST_FAILED", 0, false, one.id());
            case Mark.UnknownBuild one ->
                words("UNKNOWN_BUILD", one.at(), one.soon(), one.build() == null ? PRESENT : WITH_BUILD + one.build())
                        + "," + Objects.toString(one.kb(), "");
            case OpenRequest.Granted one ->
                words(one.action() + "_NOW", one.until(), one.passesFreeze(), one.id(), text(one.steps()));
            case OpenRequest.Cancelled one ->
                words(one.action() + "_NOW", CANCELLED, false, one.id(), text(one.steps()));
        };
    }

    private static String line(OtherLedger.Entry entry) {
        String offer = entry.mayRestart() + " " + entry.since();
        String line =
                switch (entry) {
                    case Missing one -> words(one.kb(), "MISSING", offer, 0, 0, NONE, NONE);
                    case Failed one -> words(one.kb(), "FAILED", offer, one.times(), one.at(), one.rollout(), NONE);
                    case Installed one -> words(one.kb(), "INSTALLED", offer, 0, one.at(), one.rollout(), one.on());
                    case Returned one -> words(one.kb(), "RETURNED", offer, 0, one.at(), one.rollout(), one.on());
                };
        return entry.replaced().isEmpty() ? line : line + " " + String.join(" ", entry.replaced());
    }

    private static List<Integer> numbers(String word) {
        return word.equals(NONE)
                ? List.of()
                : Stream.of(word.split(",", -1)).map(Integer::valueOf).toList();
    }

    private static String word(List<Integer> numbers) {
        return numbers.isEmpty() ? NONE : joined(numbers, String::valueOf, ",");
    }

    private static String words(@Nullable Object... values) {
        StringJoiner line = new StringJoiner(" ");
        for (Object value : values) {
            line.add(Objects.toString(value, NONE));
        }
        return line.toString();
    }

    private static <T> String joined(List<T> values, Function<T, String> text, String separator) {
        return values.stream().map(text).collect(Collectors.joining(separator));
    }

    private static @Nullable String unless(String absent, String word) {
        return word.equals(absent) ? null : word;
    }
}
