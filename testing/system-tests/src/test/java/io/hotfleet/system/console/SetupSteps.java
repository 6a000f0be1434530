package io.hotfleet.system.console;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.WaitForSelectorState;
import java.nio.file.Path;
import java.util.List;

/// Walks through the set-up: the table as it was understood, and then the three answers or a preview.
final class SetupSteps {

    private SetupSteps() {}

    static void upload(Page page, String fleet, Path file) {
        page.navigate("/start");
        page.setInputFiles("[name=files]", file);
        page.fill("[name=fleet]", fleet);
    }

    /// Returns the screen that an existing fleet shows first: `table` or `preview`.
    static String uploadAgain(Page page, String fleet, Path file) {
        page.navigate("/start?fleet=" + fleet);
        page.setInputFiles("[name=files]", file);
        return page.getAttribute("#step[data-step]", "data-step");
    }

    /// The list of meanings above a column.
    static Locator meaning(Page page, String heading) {
        return column(page, heading).locator("select");
    }

    static Locator column(Page page, String heading) {
        return page.locator(".sheet thead th:has(b:text-is('" + heading + "'))");
    }

    /// Waits until the table has been read again with a correction.
    static void correct(Page page, Runnable correction) {
        page.waitForResponse("**/setup/table", correction);
        awaitStep(page);
    }

    static void leaveOutUnusableRows(Page page) {
        correct(page, () -> page.click("#leave-out-all"));
    }

    static void step(Page page, String next) {
        page.locator("[formaction='/setup/" + next + "']").last().click();
        awaitStep(page);
    }

    /// Waits for all three, and returns their figures.
    static List<String> answers(Page page) {
        page.locator("#answers:not(:has([data-state=busy]))").waitFor();
        return page.locator("#answers .result").allInnerTexts();
    }

    /// The previous screen stays on the page until the response has arrived.
    static void awaitStep(Page page) {
        page.locator("#setup[aria-busy]").waitFor(new Locator.WaitForOptions().setState(WaitForSelectorState.DETACHED));
    }
}
