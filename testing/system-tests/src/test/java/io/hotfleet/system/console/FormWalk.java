package io.hotfleet.system.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Request;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.assertj.core.api.SoftAssertions;
import org.awaitility.Awaitility;

/// What a person does to one form. In every address, value and selector, `#` stands for the number of the save.
final class FormWalk {
    private static final String TYPED_FIELDS = """
        form => [...form.elements]
          .filter(field => field.matches('textarea, input:not([type=hidden], [type=checkbox], [type=radio], [readonly])'))
          .map(field => field.name.replace(/\\d+/, ''))""";
    private static final String VALUES =
            "form => [...form.elements].filter(field => field.name).map(field => field.value + field.checked)";

    private final String name;
    private final String address;
    private final List<Field> fields = new ArrayList<>();
    private IntConsumer preparation = _ -> {};
    private Consumer<Page> approach = _ -> {};
    private String button = "button";
    private boolean isOpenedAnew;

    /// @param valid null to leave the field as it is
    private record Field(String name, String valid, List<String> mistakes) {}

    /// @param name the form's `data-form`
    FormWalk(String name, String address) {
        this.name = name;
        this.address = address;
        this.isOpenedAnew = address.contains("#");
    }

    String name() {
        return name;
    }

    FormWalk field(String field, String valid, String... mistakes) {
        fields.add(new Field(field, valid, List.of(mistakes)));
        return this;
    }

    /// What has to happen before the page has the form. It gets the number of the save.
    FormWalk given(IntConsumer state) {
        preparation = state;
        return this;
    }

    /// The steps from the address to the form, if it is on a later page.
    FormWalk after(Consumer<Page> steps) {
        approach = steps;
        return this;
    }

    /// For a form that may stay on its page for a moment after it has been used.
    FormWalk openedAnew() {
        isOpenedAnew = true;
        return this;
    }

    /// @param selector of the button on the page, if it is not the first one in the form
    FormWalk pressing(String selector) {
        button = selector;
        return this;
    }

    /// Makes each mistake, and saves twice. The second save begins on the page that the first leads to, if that has
    /// the form. After it, Back must send nothing, and lead to a usable page unless its subject was removed.
    void walk(Page page) {
        open(page, 1);
        assertThat((List<?>) form(page).evaluate(TYPED_FIELDS))
                .map(String::valueOf)
                .as("the fields of %s", name)
                .isSubsetOf(fields.stream()
                        .map(field -> field.name().replaceFirst("\\d+", ""))
                        .toList());
        fill(page, 1);
        SoftAssertions.assertSoftly(softly -> fields.forEach(
                field -> field.mistakes().forEach(mistake -> makeMistake(page, field, mistake, softly))));
        save(page, 1);
        if (isOpenedAnew || form(page).count() == 0) {
            open(page, 2);
        }
        fill(page, 2);
        save(page, 2);
        assertThat(postsDuring(page, page::goBack)).as("what Back sends").isEmpty();
        page.locator("main h1").waitFor();
        assertThat(page.locator("[aria-busy], .trouble:not(:has-text('Page not found'))")
                        .count())
                .as("Back from %s", name)
                .isZero();
    }

    /// For a form that appears only after the services' next round.
    static Consumer<Page> awaiting(String form) {
        return page -> Awaitility.await()
                .atMost(Duration.ofMinutes(3))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1))
                .pollInSameThread()
                .until(() -> {
                    page.reload();
                    return page.locator("[data-form=" + form + "]").count() > 0;
                });
    }

    private void open(Page page, int save) {
        preparation.accept(save);
        page.navigate(numbered(address, save));
        approach.accept(page);
        // A refresh could remove a form that has been sent, before the next page has arrived.
        page.locator("#follow").evaluateAll("all => all.forEach(one => one.checked = false)");
    }

    private void fill(Page page, int save) {
        page.locator("main details").evaluateAll("all => all.forEach(one => one.open = true)");
        fields.stream()
                .filter(field -> field.valid() != null)
                .forEach(field -> enter(page, field, numbered(field.valid(), save)));
    }

    private void enter(Page page, Field field, String value) {
        Locator control = control(page, field);
        switch ((String) control.evaluate("field => field.type")) {
            case "select-one" -> control.selectOption(value);
            case "radio" ->
                form(page)
                        .locator("[name=%s][value=%s]".formatted(field.name(), value))
                        .check();
            case "file" -> control.setInputFiles(Path.of(value));
            default -> control.fill(value);
        }
    }

    private void makeMistake(Page page, Field field, String mistake, SoftAssertions softly) {
        String before = field.valid() == null ? control(page, field).inputValue() : numbered(field.valid(), 1);
        enter(page, field, mistake);
        Object typed = form(page).evaluate(VALUES);
        button(page, 1).click();
        Visitor.awaitResponse(page);
        if (isPreview(page)) {
            confirm(page).click();
            Visitor.awaitResponse(page);
        }
        String what = "%s with %s='%s'".formatted(name, field.name(), mistake);
        assertThat(form(page).count()).as("%s stays", what).isOne();
        softly.assertThat(
                        form(page).locator("label:has(.mistake) [aria-invalid]").all())
                .as(
                        "%s, refused with %s",
                        what, page.locator(".refusal, .mistake").allTextContents())
                .map(marked -> marked.getAttribute("name"))
                .containsExactly(field.name());
        softly.assertThat(form(page).evaluate(VALUES)).as(what).isEqualTo(typed);
        enter(page, field, before);
    }

    /// A preview is first left with Cancel and with Back. Every button gets a double click.
    private void save(Page page, int save) {
        Object typed = form(page).evaluate(VALUES);
        doubleClick(page, button(page, save));
        if (isPreview(page)) {
            for (Runnable leave : List.<Runnable>of(() -> page.click("[data-back]"), page::goBack)) {
                leave.run();
                assertThat(form(page).evaluate(VALUES))
                        .as("%s after its preview", name)
                        .isEqualTo(typed);
                doubleClick(page, button(page, save));
            }
            doubleClick(page, confirm(page));
        }
        assertThat(page.locator(".refusal, .mistake, .trouble, [name=confirmed]")
                        .allTextContents())
                .as("save %d of %s", save, name)
                .isEmpty();
    }

    private void doubleClick(Page page, Locator target) {
        List<String> sent = postsDuring(page, () -> {
            target.dblclick();
            Visitor.awaitResponse(page);
        });
        assertThat(sent).as("what a double click in %s sends", name).hasSizeLessThanOrEqualTo(1);
    }

    private static List<String> postsDuring(Page page, Runnable action) {
        List<String> sent = new ArrayList<>();
        Consumer<Request> listener = request -> {
            if (request.method().equals("POST")) {
                sent.add(request.url());
            }
        };
        page.onRequest(listener);
        action.run();
        page.offRequest(listener);
        return sent;
    }

    private static boolean isPreview(Page page) {
        return page.locator("[data-form=confirmation]").count() > 0;
    }

    private static Locator confirm(Page page) {
        page.locator("#risks input").all().forEach(Locator::check);
        return page.locator("[name=confirmed]");
    }

    private Locator form(Page page) {
        return page.locator("[data-form=" + name + "]").first();
    }

    private Locator control(Page page, Field field) {
        return form(page).locator("[name=" + field.name() + "]").first();
    }

    private Locator button(Page page, int save) {
        return (button.equals("button") ? form(page).locator(button) : page.locator(numbered(button, save))).first();
    }

    private static String numbered(String text, int save) {
        return text.replace("#", String.valueOf(save));
    }

    @Override
    public String toString() {
        return name + " on " + address;
    }
}
