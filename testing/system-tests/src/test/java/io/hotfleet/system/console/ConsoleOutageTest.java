package io.hotfleet.system.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Page;
import io.hotfleet.system.stack.OwnStack;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// It leaves the shared stack as healthy as it found it.
@ExtendWith({SharedStack.class, Visit.class})
class ConsoleOutageTest {
    @Test
    void anOpenPageSaysThatAServiceHasDiedAndGoesOnWhenItIsBack(Visitor visitor)
            throws IOException, InterruptedException {
        SampleFleet.enterCluster("outage");
        Page page = visitor.signedOut(new NewContextOptions());
        page.navigate("/sign-in?next=/fleets/outage");
        assertThat(visitor.barriers(page, "sign-in")).isEmpty();
        page.getByLabel("Token").fill(SharedStack.token(SharedStack.CLI));
        Visitor.press(page, "Sign in");
        Visitor.follow(page, "Windows Server 2025");

        try {
            new OwnStack(SharedStack.CLI).kill("patch-service");
            page.locator("#stale").waitFor();
        } finally {
            assertThat(SharedStack.CLI.run("up").exitCode()).isZero();
        }
        page.waitForCondition(page.locator("#stale")::isHidden);
        page.evaluate("fetch(location.pathname + '/abort', {method: 'POST'}).then(() => null)");

        assertThat(page.innerText("h1 .ABORTED")).isEqualTo("aborted");
        page.close();
        visitor.complaints().removeIf(complaint -> complaint.contains("401") || complaint.contains("503"));
    }
}
