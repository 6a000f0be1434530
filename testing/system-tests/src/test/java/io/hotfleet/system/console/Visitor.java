package io.hotfleet.system.console;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.RequestOptions;
import com.microsoft.playwright.options.WaitForSelectorState;
import io.hotfleet.access.Role;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.access.SignInLink;
import io.hotfleet.system.stack.Chromium;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Somebody who looks at a console. What their browser complains of, and what it asks of other hosts,
/// is written down.
public final class Visitor implements AutoCloseable {
    private static final String AXE = script("/axe.min.js");
    private static final boolean TAKES_PICTURES = Boolean.getBoolean("hotfleet.pictures");
    /// The dark scheme changes only colours, so the other rules would repeat the results of the light one.
    private static final Map<String, List<String>> COLOUR_RULES =
            Map.of("runOnly", List.of("color-contrast", "link-in-text-block"));

    private static final int NARROW = 360;
    private static final int PHONE = 390;
    private static final int WIDE = 1280;
    private static final int HEIGHT = 800;
    private static final int PICTURE_HEIGHT_MAX = 1_800;
    private static final int WAIT_MS_MAX = 180_000;

    private final Playwright playwright;
    private final Browser browser;
    private final List<String> complaints = new ArrayList<>();
    private String shared;

    Visitor() {
        Path chromium = Chromium.require();
        // the driver would fetch a browser of its own
        playwright = Playwright.create(
                new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));
        browser = playwright
                .chromium()
                .launch(new BrowserType.LaunchOptions()
                        .setExecutablePath(chromium)
                        .setArgs(List.of(
                                "--no-sandbox",
                                "--disable-gpu",
                                "--no-first-run",
                                "--disable-background-networking",
                                "--disable-component-update")));
    }

    /// The link that `up` prints first.
    static String link(String role) {
        return SharedStack.CLI
                .run("up", "--role=" + role)
                .out()
                .lines()
                .findFirst()
                .orElseThrow()
                .replaceFirst("console\\s+", "");
    }

    /// A page of a new browser window, signed in.
    public Page signedIn(String role, Browser.NewContextOptions window) {
        Page page = signedOut(window);
        // Opened in the window itself, the link would lead to a random host name.
        String link = new SignInLink(new Home(SharedStack.CLI.home(), Cli.ROOT))
                .make(shared, Role.valueOf(role.toUpperCase(Locale.ROOT)));
        page.request().get(link, RequestOptions.create().setMaxRedirects(0));
        page.navigate("/");
        return page;
    }

    Page signedOut(Browser.NewContextOptions window) {
        shared = shared == null ? SharedStack.url("console") : shared;
        return at(shared, window);
    }

    /// A new window on any console.
    public Page at(String console, Browser.NewContextOptions window) {
        BrowserContext context = browser.newContext(window.setBaseURL(console).setViewportSize(WIDE, HEIGHT));
        context.setDefaultTimeout(WAIT_MS_MAX);
        Page page = context.newPage();
        page.onPageError(complaints::add);
        page.onConsoleMessage(message -> {
            if (!message.type().equals("log")) {
                complaints.add(message.type() + ": " + message.text());
            }
        });
        page.onRequest(request -> {
            String address = request.url().replaceFirst("^http://hotfleet-\\w+\\.localhost", "http://127.0.0.1");
            if (!address.startsWith(console + "/")) {
                complaints.add("asks elsewhere: " + request.url());
            }
        });
        return page;
    }

    /// What axe finds serious in the page in the dark and in the light, and whether a phone is wide enough.
    public List<String> barriers(Page page, String name) {
        List<String> found = new ArrayList<>();
        page.waitForLoadState();
        page.evaluate(AXE);
        for (ColorScheme scheme : List.of(ColorScheme.DARK, ColorScheme.LIGHT)) {
            page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(scheme));
            picture(page, scheme == ColorScheme.DARK ? name + "-dark" : name);
            Object violations = page.evaluate("""
                async only => (await axe.run({resultTypes: ['violations'], ...only})).violations
                  .filter(rule => ['serious', 'critical'].includes(rule.impact))
                  .flatMap(rule => rule.nodes.map(node => rule.id + ': ' + node.html + ' ' + node.failureSummary))
                """, scheme == ColorScheme.DARK ? COLOUR_RULES : Map.of());
            ((List<?>) violations).forEach(violation -> found.add(scheme + " " + violation));
        }
        page.setViewportSize(NARROW, HEIGHT);
        picture(page, name + "-narrow");
        if (!page.evaluate("document.documentElement.scrollWidth").equals(NARROW)) {
            found.add(name + " is wider than a phone");
        }
        Object cutOff = page.evaluate("""
            [...document.querySelectorAll('.scroll:has(.keyed .minor)')]
              .filter(table => table.scrollWidth > table.clientWidth).map(table => table.ariaLabel)
            """);
        ((List<?>) cutOff).forEach(table -> found.add("the key columns of '" + table + "' do not fit a phone"));
        page.setViewportSize(WIDE, HEIGHT);
        return found;
    }

    /// [#barriers] of an English page, and those of its German version on a phone, where its longer words matter.
    public List<String> barriersInBothLanguages(Page english, String name) {
        List<String> found = barriers(english, name);
        try (Page german = beside(english, new Browser.NewContextOptions().setLocale("de-DE"))) {
            german.setViewportSize(PHONE, HEIGHT);
            german.navigate(english.url());
            found.addAll(englishOn(german));
            found.addAll(barriers(german, name + "-de"));
        }
        return found;
    }

    /// Follows the first link with these words, to the end of the page's loading.
    public static void follow(Page page, String link) {
        page.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName(link))
                .first()
                .click();
        page.waitForLoadState();
    }

    /// Follows a link among the folded actions of a rollout's page.
    static void choose(Page page, String action) {
        page.locator("#more").evaluate("actions => actions.open = true");
        page.locator("#actions a:has-text('" + action + "')").click();
        page.waitForLoadState();
    }

    public static void press(Page page, String button) {
        page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(button))
                .click();
        awaitResponse(page);
    }

    /// A form is busy until its response is shown, or the page that follows it has arrived.
    static void awaitResponse(Page page) {
        page.locator("[data-form][aria-busy]")
                .waitFor(new Locator.WaitForOptions().setState(WaitForSelectorState.DETACHED));
        page.waitForLoadState();
    }

    /// Presses a form's button, accepts the risks of its preview, and saves.
    static void pressAndConfirm(Page page, String button) {
        press(page, button);
        confirm(page);
    }

    static void confirm(Page page) {
        page.locator("[name=confirmed]").waitFor();
        page.locator("#risks input").all().forEach(Locator::check);
        press(page, "Save");
    }

    /// The text of the file that the first link or button with these words downloads.
    static String download(Page page, String words) {
        try {
            return Files.readString(
                    page.waitForDownload(() -> page.getByText(words).first().click())
                            .path());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// A request with the URL-encoded fields of a form.
    static RequestOptions form(String fields) {
        return RequestOptions.create()
                .setHeader("Content-Type", "application/x-www-form-urlencoded")
                .setData(fields);
    }

    /// A new window in the session of another one.
    Page beside(Page signedIn, Browser.NewContextOptions window) {
        Page page = signedOut(window);
        page.context().addCookies(signedIn.context().cookies());
        return page;
    }

    /// The English that a German page shows, except for quotations, commands and collapsed details.
    static List<String> englishOn(Page page) {
        Object lines = page.evaluate("""
            () => {
              const english = /\\b(the|and|with|without|is|are|not|for|(?<!-)of|to|by|from|machines?|restarts?)\\b/i;
              const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
              const found = [];
              while (texts.nextNode()) {
                const { parentElement: parent, data } = texts.currentNode;
                const shown = parent.checkVisibility() || parent.matches('option') || !parent.closest('[lang=en]');
                if (shown && !parent.closest('q, code, style') && (english.test(data) || parent.closest('[lang=en]'))) {
                  found.push(data);
                }
              }
              return found;
            }""");
        return ((List<?>) lines).stream().map(String::valueOf).toList();
    }

    void closeWindows() {
        browser.contexts().forEach(BrowserContext::close);
        complaints.clear();
    }

    private static void picture(Page page, String name) {
        if (TAKES_PICTURES) {
            page.screenshot(new Page.ScreenshotOptions()
                    .setFullPage(true)
                    .setClip(0, 0, WIDE, PICTURE_HEIGHT_MAX)
                    .setPath(Cli.ROOT.resolve("docs/console/" + name + ".png")));
        }
    }

    /// Errors and warnings of the browser, and requests to other hosts, of all pages up to now.
    public List<String> complaints() {
        return complaints;
    }

    @Override
    public void close() {
        browser.close();
        playwright.close();
    }

    private static String script(String name) {
        try (InputStream script = Visitor.class.getResourceAsStream(name)) {
            return new String(script.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
