package io.hotfleet.system.console;

import static io.hotfleet.system.console.Visitor.press;
import static io.hotfleet.system.console.Visitor.pressAndConfirm;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import io.hotfleet.system.access.Api;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Walks the console's forms, as [FormWalk] describes. [Visit] fails a walk in which the browser reports a violation
/// of the content security policy.
@ExtendWith({SharedStack.class, Visit.class})
class FormsInBrowserTest {
    private static final String FLEET = "/fleets/walked";
    private static final String STOPPED = "/fleets/stopped-#";
    private static final String NOVEMBER = "2026-11-windows-server-2025";
    private static final String NODE = "/simulations/example/nodes/web-#";
    /// A tab, which the services refuse in a line of text.
    private static final String TWO_CELLS = "one\ttwo";
    private static final String NOBODY_LISTENS = "http://127.0.0.1:1/";

    /// The sign-in needs no script, and the upload has its own, because every step sends the files again.
    private static final Pattern SENT_OTHERWISE = Pattern.compile("action=\"/sign-in|id=\"(setup|rehearse)\"");

    @TempDir
    private static Path folder;

    private static Page page;
    private static EventForms events;

    @BeforeAll
    static void enter(Visitor visitor) throws IOException {
        Files.writeString(folder.resolve("releases.json"), "[]");
        Files.writeString(folder.resolve("notes.json"), "not JSON");
        events = new EventForms();
        AppliedFleet.applyReal("walked", """
            zone: Europe/Berlin
            defaults: {kb: up-to-date, window: "saturday 22:00-04:00"}
            clusters: [{name: sql, witness: none, nodes: [sql-1, sql-2]}]
            servers:
              - {name: "web-[1-4]", runsOn: esx-0}
              - {name: [files-1, files-2, old-1, old-2, app-1, app-2, log-1, log-2]}
            neverTogether:
              - {name: app, machines: [app-1, app-2], proposed: true}
              - {name: log, machines: [log-1, log-2], proposed: true}
            policy:
              rings: [{name: pilot, machines: [web-1], soak: 2h}, {name: broad, share: 100%}]
              freezes: [{name: old-1, from: 2030-01-01, to: 2030-01-02}, {name: old-2, from: 2030-02-01, to: 2030-02-02}]
            """);
        page = visitor.signedIn("admin", new NewContextOptions());

        for (int save = 1; save <= 2; save++) {
            Path table = Files.writeString(
                    folder.resolve("servers.csv"),
                    "Server,OS,Maintenance window\na1,Windows Server 2025 Standard,Sat 20:00-04:00 UTC\n");
            run("apply", "--fleet=spare-" + save, table.toString());
            AppliedFleet.apply("stopped-" + save, """
                defaults: {kb: KB5126646}
                servers: [{name: "web-[1-3]"}]
                policy:
                  outOfBand: none
                  rings: [{name: pilot, machines: [web-1], soak: 2h}, {name: broad, share: 100%}]
                """, "--from=2026-11", "--any-time", "--faulty=KB5131077");
            page.request().post("/fleets/stopped-" + save + "/resume");
        }
        for (String fleet : List.of("/fleets/stopped-1", "/fleets/stopped-2")) {
            page.navigate(fleet);
            page.locator("#decision [data-choice=undo]").waitFor();
            page.request().post(fleet + "/pause", Visitor.form("reason=test"));
        }
    }

    @AfterAll
    static void leave() {
        events.close();
    }

    /// The browser logs each refusal.
    @AfterEach
    void forgetRefusals(Visitor visitor) {
        visitor.complaints().removeIf(complaint -> complaint.matches(".*status of 4(00|04|09|22).*"));
    }

    /// A form that removes something follows the one that adds it.
    static Stream<FormWalk> walks() {
        return Stream.of(settings(), machines(), restraints(), receivers(), rollouts(), others(), events.walks())
                .flatMap(walks -> walks);
    }

    /// `-Dhotfleet.forms=REGEX` walks only the forms with such a name.
    static Stream<FormWalk> chosenWalks() {
        return walks().filter(walk -> walk.name().matches(System.getProperty("hotfleet.forms", ".*")));
    }

    private static Stream<FormWalk> settings() {
        return Stream.of(
                new FormWalk("policy", FLEET + "/policy")
                        .field("ring1", null, "pilot")
                        .field("share1", null, "101")
                        .field("soak0", "#d", "2", "9999d")
                        .field("position0", null, "0")
                        .field("machines0", null, TWO_CELLS)
                        .field("roles0", null)
                        .field("extraWindow0", null, "someday")
                        .field("perRole0", null, "0")
                        .field("batch1", null, "0")
                        .field("batchSoak1", null, "soon")
                        .field("failuresMax", null, "-1")
                        .field("failuresPercent", null, "200")
                        .field("clusterSoak", null, "soon", "9999d")
                        .field("deadline", null, "soon")
                        .field("exploitedDeadline", null, "soon")
                        .field("hotpatchSchedule", null, "someday")
                        .field("acceptKnownIssues", null, "printing")
                        .field("everydayEvents", null, "*")
                        .field("allowOutages", null, "two words")
                        .field("step0", "snapshot", "Two Words")
                        .field("stepRoles0", null)
                        .field("stepTakes0", "#m", "soon")
                        .field("stepKeep0", "2d", "soon")
                        .field("first0", "files-1", "")
                        .field("then0", "files-2", ""),
                new FormWalk("step-skip", FLEET + "/machines/web-#").field("step", "snapshot"),
                new FormWalk("pace", FLEET + "/policy/pace"),
                new FormWalk("freeze-removal", FLEET + "/schedules").pressing("[name=freeze][value=old-#]"),
                new FormWalk("schedules", FLEET + "/schedules")
                        .field("zone", null, "Europe/Atlantis", "")
                        .field("schedule0", "monthly", "two words", "")
                        .field("schedule0text", "3rd Sat 2#:00-04:00", "3rd Caturday", "")
                        .field("ring1text", "monthly", "weekly")
                        .field("freeze0", "audit", TWO_CELLS)
                        .field("freeze0from", "2031-03-0#", "", "1999-01-01")
                        .field("freeze0to", "2031-03-09", "", "2031-02-01")
                        .field("freeze0reason", "stocktaking", TWO_CELLS),
                new FormWalk("window-lookup", FLEET + "/windows").field("machine", "web-#", "web-9"),
                new FormWalk("window", FLEET + "/windows/clusters/sql?text=Fri+2#:00-04:00")
                        .field("text", "", "someday")
                        .field("day", "patch-tuesday")
                        .field("days", "#", "28", "")
                        .field("start", "21:00", "")
                        .field("hours", "5", "0", "")
                        .field("zone", "Europe/Berlin", "Europe/Atlantis"));
    }

    private static Stream<FormWalk> machines() {
        return Stream.of(
                new FormWalk("new-server", FLEET + "/new-server")
                        .field("name", "new-#", "web-1", "two words")
                        .field("system", "Windows Server 2025 Standard", "")
                        .field("roles", "DNS")
                        .field("domain", "corp.example", "corp example")
                        .field("window", "Sat 22:00-04:00", "someday"),
                new FormWalk("group", FLEET + "/services/group")
                        .field("group", "pair-#", "app", TWO_CELLS)
                        .field("machines", "web-#, web-4", "web-1, web-9")
                        .field("maxUnavailable", "1", "0", "many")
                        .field("minAvailable", "1", "200%"),
                new FormWalk("group-proposal", FLEET + "/services"),
                new FormWalk("move", FLEET + "/services/move")
                        .field("machine", "web-#", "web-9")
                        .field("newHost", "esx-#", "two words", ""),
                new FormWalk("witness", FLEET + "/services/witness?cluster=sql")
                        .field("witness", "file-share")
                        .field("host", "\\\\FILES-#.corp.example\\witness$", "flies-1"),
                new FormWalk("application", FLEET + "/machines/web-#")
                        .field("application", "Shop & more #")
                        .field("needs", "SQL, files-#", "flies-1", "web-1"),
                new FormWalk("selection", FLEET + "/machines").pressing("[formaction$='/ring/preview']"),
                new FormWalk("chore", FLEET + "/machines")
                        .after(selecting("Change the ring"))
                        .field("value", "pilot", ""),
                new FormWalk("chore", FLEET + "/machines")
                        .after(selecting("Change the schedule"))
                        .field("value", "Mon 2#:00-04:00", "someday"),
                new FormWalk("chore", FLEET + "/machines")
                        .after(selecting("Skip the next window"))
                        .field("value", "stocktaking #", TWO_CELLS),
                new FormWalk("machine-removal", FLEET + "/machines/old-#/removal"));
    }

    private static Consumer<Page> selecting(String chore) {
        return list -> {
            list.check("[name=machine][value=web-3]");
            press(list, chore);
        };
    }

    private static Stream<FormWalk> restraints() {
        return Stream.of(
                new FormWalk("hold", FLEET + "/holds")
                        .field("name", "audit #", "…")
                        .field("reason", "annual accounts", TWO_CELLS)
                        .field("cluster", null, "nowhere")
                        .field("role", null, TWO_CELLS)
                        .field("machine", "web-#", "web-9")
                        .field("until", "2099-01-04T09:00", "2020-01-04T09:00")
                        .field("zone", "UTC", "Europe/Atlantis"),
                new FormWalk("hold-removal", FLEET + "/holds").pressing("[name=hold][value=audit-#]"),
                new FormWalk("block", FLEET + "/blocks")
                        .field("kb", "KB5044284", "printing", "KB99")
                        .field("reason", "withdrawn #", TWO_CELLS),
                new FormWalk("block-removal", FLEET + "/blocks?kb=#").after(blocks -> {
                    blocks.request().post(FLEET + "/blocks", Visitor.form("kb=KB5044284&reason=again"));
                    blocks.reload();
                }),
                new FormWalk("request-targets", FLEET + "/requests").field("targets", "web-#", "web-9"),
                new FormWalk("request", FLEET + "/requests?action=RESTART&targets=web-#")
                        .field("reason", "new driver", TWO_CELLS),
                new FormWalk("request-cancellation", FLEET + "/requests?action=RESTART&targets=app-#")
                        .after(preview -> press(preview, "Restart now")),
                new FormWalk("resume", "/fleets/spare-#/resume"),
                new FormWalk("pause", "/fleets/spare-#/pause").field("reason", "power work", TWO_CELLS));
    }

    private static Stream<FormWalk> receivers() {
        return Stream.of(
                new FormWalk("message-target", FLEET + "/messages")
                        .field("name", "team-#", "two words")
                        .field("kind", "teams")
                        .field("to", null)
                        .field("url", NOBODY_LISTENS, "ftp://127.0.0.1/")
                        .field("zone", "UTC", "Europe/Atlantis")
                        .field("restartsAt", "15:00", ""),
                new FormWalk("message-test", FLEET + "/messages"),
                new FormWalk("message-removal", FLEET + "/messages"),
                new FormWalk("webhook", FLEET + "/webhooks")
                        .field("name", "changes-#", "two words")
                        .field("kind", "jira")
                        .field("url", NOBODY_LISTENS, "ftp://127.0.0.1/")
                        .field("events", null)
                        .field("signingSecret", null, "two words")
                        .field("authorizationSecret", null, "two words")
                        .field("report", null, "no address", "ftp://127.0.0.1/")
                        .field("fields", "project=OPS", "project"),
                new FormWalk("webhook-removal", FLEET + "/webhooks"),
                new FormWalk("token", FLEET + "/tokens")
                        .field("label", "rack-#", TWO_CELLS)
                        .field("hours", "2", "0")
                        .field("uses", "5", "0"),
                new FormWalk("token-revocation", FLEET + "/tokens"),
                new FormWalk("agent-package", FLEET + "/agents")
                        .field("hours", "2", "0")
                        .field("uses", "#", "0"),
                new FormWalk("first-choice", FLEET + "/first-server/servers").field("server", "web-#", ""),
                new FormWalk("first-package", FLEET + "/first-server/servers/web-#"));
    }

    private static Stream<FormWalk> rollouts() {
        String rollout = STOPPED + "/rollouts/" + NOVEMBER;
        return Stream.of(
                new FormWalk("rollout-action", rollout + "/skip")
                        .field("machine", "web-3", "web-9")
                        .field("reason", "later", TWO_CELLS),
                new FormWalk("fix", STOPPED + "/fixes/2026-11/expedite")
                        .field("soak", "2h", "2")
                        .field("reason", "exploited", TWO_CELLS),
                new FormWalk("month", STOPPED + "/months/2026-11/resume").field("reason", "checked", TWO_CELLS),
                new FormWalk("undo", rollout + "/undo").field("reason", "stop errors", TWO_CELLS),
                new FormWalk("cumulative", rollout + "/cumulative?machine=web-2")
                        .field("machine", null, "web-9")
                        .field("reason", "exposed", TWO_CELLS)
                        .pressing("main .btn-primary"),
                new FormWalk("decision", STOPPED + "/decision/" + NOVEMBER + "/cumulative")
                        .field("reason", "exposed", TWO_CELLS));
    }

    private static Stream<FormWalk> others() {
        return Stream.of(
                new FormWalk("example", "/simulations"),
                new FormWalk("node-update", NODE).field("kb", "KB5068861", "printing", "KB99"),
                new FormWalk("node-fault", NODE).field("fault", "disk-full"),
                new FormWalk("node-restart", NODE),
                new FormWalk("node-clock", NODE),
                new FormWalk("hotpatching", "/fleets/spare-#/setup").field("hotpatching", "no"),
                new FormWalk("trial", "/fleets/spare-#/setup"),
                new FormWalk("import-file", "/administration")
                        .field(
                                "releases",
                                folder.resolve("releases.json").toString(),
                                folder.resolve("notes.json").toString()),
                new FormWalk("fleet-removal", "/administration/fleets/spare-#/removal")
                        .field("name", "spare-#", "spare"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("chosenWalks")
    void aFormKeepsWhatWasTyped(FormWalk form) {
        form.walk(page);
    }

    @Test
    void everyFormIsKnownAndStatesItsAddress() throws IOException {
        List<String> tags = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Cli.ROOT.resolve("console/src/main/resources/templates"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Pattern.compile("<form[^>]*(method=\"post\"|data-form)[^>]*>")
                        .matcher(Files.readString(file))
                        .results()
                        .map(MatchResult::group)
                        .filter(SENT_OTHERWISE.asPredicate().negate())
                        .forEach(tags::add);
            }
        }
        // Every walk through a preview passes its form.
        List<String> known = Stream.concat(walks().map(FormWalk::name), Stream.of("confirmation"))
                .toList();

        assertThat(tags).allMatch(tag -> tag.contains(" action=\""));
        assertThat(tags)
                .map(tag -> tag.replaceFirst(".*data-form=\"([^\"]+)\".*", "$1"))
                .hasSameElementsAs(known);
    }

    @Test
    void aWindowAndThenAFreezeAreBothStored() {
        page.navigate("/fleets/stopped-1/schedules");
        page.fill("[name=ring1text]", "Fri 22:00-04:00");
        pressAndConfirm(page, "Save");
        page.fill("[name=freeze0]", "audit");
        press(page, "Save");
        assertThat(page.innerText(".refusal")).contains("Nothing was saved", "First day");
        page.fill("[name=freeze0from]", "2031-03-01");
        page.fill("[name=freeze0to]", "2031-03-02");
        pressAndConfirm(page, "Save");

        assertThat(new Api(SharedStack.url("patch-service"), SharedStack.token(SharedStack.CLI), null)
                        .get("fleets/stopped-1/policy")
                        .toString())
                .contains("Fri 22:00-04:00", "audit", "2031-03-02");
    }

    @Test
    void aMistakeIsExplainedInGermanAndAccessibly(Visitor visitor) {
        try (Page german = visitor.beside(page, new NewContextOptions().setLocale("de-DE"))) {
            german.navigate(FLEET + "/services/group");
            german.fill("[name=group]", "neu");
            german.fill("[name=machines]", "web-1, <b>web-9");
            press(german, "Vorschau");

            assertThat(german.innerText(".mistake")).isEqualTo("„<b>web-9“ ist kein Computer der Flotte.");
            assertThat(german.locator("[name=machines]:focus").count()).isOne();
            assertThat(visitor.barriers(german, "mistake")).isEmpty();
        }
    }

    @Test
    void aFormSurvivesALostResponseAndAnExpiredSession(Visitor visitor) {
        try (Page other = visitor.beside(page, new NewContextOptions())) {
            other.navigate(FLEET + "/tokens");
            other.fill("[name=label]", "rack-9");
            other.route("**/tokens", Route::abort, new Page.RouteOptions().setTimes(1));
            press(other, "Create token");
            assertThat(other.innerText(".refusal"))
                    .contains("outcome is unknown")
                    .doesNotContain("Nothing was saved");
            other.context().clearCookies();
            press(other, "Create token");

            assertThat(other.innerText(".refusal")).contains("Nothing was saved", "Sign in in a new tab");
            assertThat(other.inputValue("[name=label]")).isEqualTo("rack-9");
        }
        visitor.complaints().removeIf(complaint -> complaint.matches(".*(ERR_FAILED|status of 401).*"));
    }

    private static void run(String... arguments) {
        Cli.Result result = SharedStack.CLI.run(arguments);
        assertThat(result.exitCode()).as("%s", result).isZero();
    }
}
