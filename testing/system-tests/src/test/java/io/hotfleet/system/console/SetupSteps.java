package io.hotfleet.system.console;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.WaitForSelectorState;
import java.nio.file.Path;
import java.util.List;

/// Walks through the guided set-up, which shows one question at a time.
final class SetupSteps {

    private SetupSteps() {}

    static void upload(Page page, String fleet, Path file) {
        page.navigate("/start");
        page.setInputFiles("[name=files]", file);
        page.fill("[name=fleet]", fleet);
    }

    /// Accepts the proposed answers until a field or button is shown.
    static Locator reach(Page page, String selector) {
        page.locator(".step-head").waitFor();
        Locator wanted = page.locator(selector).last();
        for (int left = page.locator("[data-question]").count(); left > 0 && !wanted.isVisible(); left--) {
            page.click("#next-question");
        }
        return wanted;
    }

    static void step(Page page, String next) {
        reach(page, "[formaction='/setup/" + next + "']").click();
        awaitStep(page);
        // An answer can raise a further question, such as the sites of a cluster that it has added.
        if (next.equals("questions") && page.locator("#step #column-questions").count() > 0) {
            reach(page, "[formaction='/setup/questions']").click();
            awaitStep(page);
        }
    }

    /// Waits for all three, and returns their figures.
    static List<String> answers(Page page) {
        page.locator("#answers:not(:has([data-state=busy]))").waitFor();
        return page.locator("#answers .result").allInnerTexts();
    }

    /// The previous step stays on the page until the response has arrived.
    static void awaitStep(Page page) {
        page.locator("#setup[inert]").waitFor(new Locator.WaitForOptions().setState(WaitForSelectorState.DETACHED));
    }
}
