package io.hotfleet.benchmarks.command;

import static io.hotfleet.stack.Service.CONSOLE;
import static io.hotfleet.stack.Service.PATCH;
import static io.hotfleet.stack.Service.SIMULATOR;

import io.hotfleet.stack.Failure;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Something that a user waits for.
///
/// @param way `command`, `rest` or `console`
/// @param preparation returns the work that is measured, which returns its output
/// @param proof a regular expression that only the real answer matches, in which `#` is the number of servers
@NullMarked
record UserWait(String way, String feature, Function<TableUser, Supplier<String>> preparation, String proof) {
    /// How the console and REST mark an answer that is incomplete, and would therefore seem cheaper than it is.
    private static final Pattern INCOMPLETE = Pattern.compile("data-unfinished|\"outOfTime\": ?true");

    private static final int SHOWN_CHARACTERS = 200;

    static final UserWait YEAR =
            rest("year", user -> user.postFiles(SIMULATOR, "/api/v1/forecasts/year"), "\"servers\": ?#\\b");

    /// In the order in which a new user meets them.
    static final List<UserWait> ALL = List.of(
            command("init", TableUser::init, "ring=Patch group"),
            command("check", user -> user.commandOnFiles("check"), "of # servers"),
            command("plan", user -> user.commandOnFiles("plan", "--month", TableUser.MONTH), "of # servers"),
            command("stress", user -> user.commandOnFiles("stress"), "-SQLCL"),
            command("year", user -> user.commandOnFiles("rehearse", "--from", "2026-01"), "# servers"),
            command("apply", TableUser::applyCommand, "# machines"),
            command("machines", user -> user.commandOnLiveFleet("machine", "list"), "-SQL01 .* if resumed"),
            command("report", user -> user.commandOnLiveFleet("report"), "of #"),
            console("upload", TableUser::upload, "data-step=\"table\""),
            console("setup", TableUser::confirmTable, "data-machines=\"#\""),
            console("savings", user -> user.postFiles(CONSOLE, "/start/answers/savings"), "<svg"),
            console("failures", user -> user.postFiles(CONSOLE, "/start/answers/failures"), "result\"><b>[0-9]"),
            console("nights", user -> user.postFiles(CONSOLE, "/start/answers/nights"), "-SQL01"),
            console("stress", user -> user.postFiles(CONSOLE, "/start/answers/failures/page"), "-SQLCL"),
            console("month", user -> user.getOfLiveFleet(CONSOLE, "/fleets/%s"), "Production"),
            console(
                    "month-nights",
                    user -> user.getOfLiveFleet(CONSOLE, "/fleets/%s/nights"),
                    "class=\"month-nights\""),
            console("plan", user -> user.getOfLiveFleet(CONSOLE, "/fleets/%s/plan"), "-SQL01"),
            console("services", user -> user.getOfLiveFleet(CONSOLE, "/fleets/%s/services"), "-SQLCL"),
            console("machines", user -> user.getOfLiveFleet(CONSOLE, "/fleets/%s/machines"), "-SQL01"),
            console("report", user -> user.getOfLiveFleet(CONSOLE, "/fleets/%s/report"), "-SQL01"),
            console("decision", TableUser::decision, "data-fills"),
            rest("setup", user -> user.postTable(PATCH, "/api/v1/setup"), "\"fleetFile\": ?\""),
            rest("check", user -> user.postFiles(SIMULATOR, "/api/v1/checks"), "\"servers\": ?#\\b"),
            rest("plan", user -> user.postFiles(SIMULATOR, "/api/v1/forecasts/month"), "\"machines\": ?#\\b"),
            rest("verdicts", TableUser::verdicts, "-SQLCL"),
            rest("stress", user -> user.postFiles(SIMULATOR, "/api/v1/stress-tests"), "-SQLCL"),
            YEAR,
            rest("apply", user -> user.postFiles(PATCH, "/api/v1/apply"), "\"created\": ?true"),
            rest("machines", user -> user.getOfLiveFleet(PATCH, "/api/v1/fleets/%s/inventory"), "-SQL01"),
            rest("report", TableUser::monthlyReport, "-SQL01"));

    private static UserWait command(String feature, Function<TableUser, Supplier<String>> preparation, String proof) {
        return new UserWait("command", feature, preparation, proof);
    }

    private static UserWait console(String feature, Function<TableUser, Supplier<String>> preparation, String proof) {
        return new UserWait("console", feature, preparation, proof);
    }

    private static UserWait rest(String feature, Function<TableUser, Supplier<String>> preparation, String proof) {
        return new UserWait("rest", feature, preparation, proof);
    }

    /// @param words each a way, a feature, or both as in `command/init`; none selects all
    static List<UserWait> selected(List<String> words) {
        for (String word : words) {
            if (ALL.stream().noneMatch(wait -> wait.isSelectedBy(word))) {
                throw Failure.badInput(
                        "--features: '%s' is unknown; give a way such as console, a feature such as plan, or both as in command/init"
                                .formatted(word));
            }
        }
        return ALL.stream()
                .filter(wait -> words.isEmpty() || words.stream().anyMatch(wait::isSelectedBy))
                .toList();
    }

    private boolean isSelectedBy(String word) {
        return List.of(way, feature, name()).contains(word);
    }

    String name() {
        return way + "/" + feature;
    }

    record Answer(String output, WaitCost cost) {}

    /// @throws Failure if the output is not the answer, such as a page that only says why there is none
    Answer measure(TableUser user) {
        Supplier<String> work = preparation.apply(user);
        MeasuredStack stack = user.stack();
        stack.awaitQuiet();
        ProcessorTime stackBefore = stack.used();
        double commandsBefore = ProcessorTime.ofEndedChildren();
        long start = System.nanoTime();
        String output = work.get();
        double seconds = (System.nanoTime() - start) / 1e9;
        ProcessorTime inStack = stack.used().since(stackBefore);
        double inAll = inStack.seconds() + ProcessorTime.ofEndedChildren() - commandsBefore;
        verify(output, user.servers());
        return new Answer(output, new WaitCost(seconds, inAll, inAll - inStack.compilerSeconds()));
    }

    private void verify(String output, int servers) {
        // Text has a comma between the thousands, and JSON has none.
        String expected = proof.replace("#", Integer.toString(servers).replaceAll("\\B(?=(\\d{3})+$)", ",?"));
        if (!Pattern.compile(expected).matcher(output).find()) {
            throw Failure.of("the output lacks %s, and begins with: %s".formatted(expected, beginning(output)));
        }
        if (INCOMPLETE.matcher(output).find()) {
            throw Failure.of("the answer is incomplete, for example because the service ran out of time");
        }
    }

    private static String beginning(String output) {
        String words = output.replaceAll("(<[^>]*+>|\\s)++", " ").strip();
        return words.substring(0, Math.min(SHOWN_CHARACTERS, words.length()));
    }
}
