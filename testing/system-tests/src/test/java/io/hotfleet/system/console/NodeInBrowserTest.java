package io.hotfleet.system.console;

import static io.hotfleet.system.console.Visitor.follow;
import static io.hotfleet.system.console.Visitor.press;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.BoundingBox;
import io.hotfleet.system.access.Api;
import io.hotfleet.system.stack.SharedStack;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith({SharedStack.class, Visit.class})
class NodeInBrowserTest {
    private static Page page;

    @BeforeAll
    static void signIn(Visitor visitor) {
        // Other classes inject faults into the example.
        new Api(SharedStack.url("node-simulator"), SharedStack.token(SharedStack.CLI), null)
                .ask("DELETE", "fleets/example", null);
        page = visitor.signedIn("operator", new NewContextOptions());
        page.navigate("/simulations");
        press(page, "Run the example");
    }

    @Test
    void aNodeIsDraggedThroughAHotpatchAndTheBaselineThatFoldsItAway(Visitor visitor) {
        page.navigate("/simulations/example/nodes/web-2?step=0&image=rasl2tp.sys");
        assertThat(page.locator(".memory-map").textContent())
                .contains("runs the original code")
                .doesNotContain("patch code");

        drag(5, "KB5064010: hooking");
        assertThat(page.locator(".memory-map").textContent()).contains("runs the original code", "patch code");
        drag(7, "KB5064010: retiring");
        assertThat(page.locator(".memory-map").textContent())
                .contains("0xfffff8009ba19020 jmp", "Slot 0 = 0xfffff8009ba39000");
        assertThat(page.locator(".jump.diverted").count()).isEqualTo(3);
        assertThat(page.locator("#retained").innerText()).contains("svchost-local");
        page.reload();
        assertThat(page.locator("#hooks").innerText()).isEqualTo("11");
        assertThat(visitor.barriers(page, "node")).isEmpty();
        drag(9, "KB5064010: restarting");
        assertThat(page.locator(".memory-map").count()).isZero();

        page.locator("#step").press("End");
        await("KB5066835: active");
        assertThat(page.locator("#hooks").innerText()).isEqualTo("0");
    }

    @Test
    void aFaultUndoesAHotpatchAndAButtonRestarts(Visitor visitor) {
        page.navigate("/simulations");
        assertThat(visitor.barriers(page, "simulations")).isEmpty();
        press(page, "Run the example");
        follow(page, "example");
        assertThat(visitor.barriers(page, "nodes")).isEmpty();
        follow(page, "web-1");

        page.locator("[name=fault]").selectOption("bad-signature");
        press(page, "Inject");
        page.locator("[name=kb]").fill("KB5064010");
        press(page, "Offer the update");
        press(page, "+ 1 h");

        await("KB5064010: rolled back");
        assertThat(page.locator(".happening").innerText()).contains("signature", "an operator must intervene");
        press(page, "Restart");
        await("restarting");
    }

    @Test
    void aReleaseListsTheFunctionThatTheExampleDiverts() {
        page.navigate("/releases/windows-server-2025/KB5064010");

        follow(page, "Redirected functions");

        assertThat(page.innerText("tbody:has-text('rasl2tp.sys')")).contains("0x00009020");
        assertThat(page.innerText("main .alert-danger")).contains("synthetic");
    }

    private static void drag(int step, String state) {
        BoundingBox slider = page.locator("#step").boundingBox();
        double stride = slider.width / Integer.parseInt(page.getAttribute("#step", "max"));
        double middle = slider.y + slider.height / 2;
        page.mouse().move(slider.x + 1 + stride * Integer.parseInt(page.inputValue("#step")), middle);
        page.mouse().down();
        page.mouse().move(slider.x + stride * (step - 1), middle);
        page.mouse().move(slider.x + stride * step, middle);
        page.mouse().up();
        await(state);
    }

    private static void await(String state) {
        page.locator(".timeline").getByText(state).waitFor();
    }
}
