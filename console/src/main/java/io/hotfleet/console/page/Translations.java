package io.hotfleet.console.page;

import io.hotfleet.api.ProtectionTotals;
import io.hotfleet.api.UncodedDetail;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.eligibility.Remedy;
import io.hotfleet.domain.fleet.LateMachines;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.PageText;
import io.hotfleet.node.view.MemoryForm;
import io.hotfleet.report.check.CheckReport;
import io.hotfleet.report.check.CheckSections;
import io.hotfleet.report.plan.PlanReport;
import io.hotfleet.report.rehearsal.FirstPage;
import io.hotfleet.report.rehearsal.Headline;
import io.hotfleet.report.rehearsal.Report;
import io.hotfleet.report.rehearsal.WorkListSection;
import io.hotfleet.report.section.LateWords;
import io.hotfleet.report.wording.Language;
import io.hotfleet.report.wording.Sentence;
import io.hotfleet.report.wording.Words;
import io.quarkus.qute.RawString;
import io.quarkus.qute.TemplateExtension;
import io.quarkus.qute.TemplateExtension.TemplateAttribute;
import io.quarkus.runtime.annotations.RegisterResources;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Sentences of checks and rehearsals in the page's language. The reports own them, so that the console and the
/// command line use the same words.
@NullMarked
@TemplateExtension
@RegisterResources(globs = {"report/*", "report/de/*"})
final class Translations {
    private static final int NAMES_MAX = 5;

    private Translations() {}

    static String translated(String english, @TemplateAttribute("locale") Object locale) {
        return language(locale).translate(english);
    }

    /// A symptom, note or source of the catalogue; as it is if it has no translation.
    static String asCatalogueText(String english, @TemplateAttribute("locale") Object locale) {
        return language(locale).catalogueText(english).orElse(english);
    }

    /// The value of `lang` for [#asCatalogueText].
    static String catalogueLanguage(String english, @TemplateAttribute("locale") Object locale) {
        return language(locale).catalogueText(english).isPresent() ? ((Locale) locale).getLanguage() : "en";
    }

    /// The title of the remedy with this name; the name itself if a newer service has added it.
    static String asRemedy(String name, @TemplateAttribute("locale") Object locale) {
        return translated(Remedy.named(name).map(Remedy::description).orElse(name), locale);
    }

    static UncodedDetail asDetail(String detail) {
        return UncodedDetail.of(detail);
    }

    /// The owner of a patch image: the update and the file that it patches.
    static String asOwner(String owner) {
        return MemoryForm.kb(owner) + " · " + MemoryForm.image(owner);
    }

    /// Without the warnings that precede it in a report, because the page shows those itself.
    static List<String> inWords(UpdatePlan plan, @TemplateAttribute("locale") Object locale) {
        return PlanReport.verdict(plan.with(List.of(), List.of(), List.of(), List.of()), language(locale));
    }

    static String percent(ProtectionTotals totals, @TemplateAttribute("locale") Object locale) {
        return language(locale).render(() -> Words.percent(totals.patched(), totals.all()));
    }

    /// The warnings of each kind, without those that are shown first.
    static List<List<Diagnostic>> byKind(List<Diagnostic> warnings) {
        return List.copyOf(warnings.stream()
                .filter(one -> !one.comesFirst())
                .collect(Collectors.groupingBy(Diagnostic::code, LinkedHashMap::new, Collectors.toList()))
                .values());
    }

    static RawString asTimeline(UpdatePlan plan, @TemplateAttribute("locale") Object locale) {
        return new RawString(PlanReport.timeline(plan, language(locale)));
    }

    static String inWordsOf(LateMachines group, UpdatePlan plan, @TemplateAttribute("locale") Object locale) {
        return LateWords.sentence(group, language(locale), PlanReport.zone(plan));
    }

    static String namesInWords(LateMachines group, @TemplateAttribute("locale") Object locale) {
        return LateWords.names(group, language(locale));
    }

    static String updateInWords(UpdatePlan.Entry entry, @TemplateAttribute("locale") Object locale) {
        return PlanReport.labels(entry, language(locale)).update();
    }

    static String timeInWords(UpdatePlan.Entry entry, @TemplateAttribute("locale") Object locale) {
        return PlanReport.labels(entry, language(locale)).time();
    }

    static String inWords(Diagnostic diagnostic, @TemplateAttribute("locale") Object locale) {
        return asSentence(diagnostic, locale).text();
    }

    static Sentence asSentence(Diagnostic diagnostic, @TemplateAttribute("locale") Object locale) {
        if (Texts.known("withoutOptions", diagnostic.code())) {
            String place = diagnostic.location() == null ? "" : diagnostic.location() + ": ";
            return Sentence.of(
                    place + Texts.word("withoutOptions", diagnostic.code(), asValues(diagnostic, locale), locale));
        }
        return language(locale).sentence(withoutOptions(diagnostic));
    }

    private static Diagnostic withoutOptions(Diagnostic diagnostic) {
        Map<String, String> arguments = new HashMap<>(diagnostic.arguments());
        Map<String, Message> messages = new HashMap<>(diagnostic.messages());
        diagnostic.messages().forEach((name, message) -> {
            Message reworded = PageText.withoutOptions(message);
            if (!reworded.equals(message)) {
                messages.put(name, reworded);
                arguments.put(name, reworded.toString());
            }
        });
        return new Diagnostic(
                diagnostic.code(),
                diagnostic.severity(),
                diagnostic.location(),
                diagnostic.machines(),
                arguments,
                messages);
    }

    private static String argument(Diagnostic diagnostic, String name, Object locale) {
        Message message = diagnostic.messages().get(name);
        return message == null
                ? diagnostic.arguments().getOrDefault(name, "?")
                : language(locale).render(() -> Language.text(PageText.withoutOptions(message)));
    }

    static List<String> inWords(CheckReport check, @TemplateAttribute("locale") Object locale) {
        return language(locale).render(() -> CheckSections.headline(check));
    }

    static int cumulativeOnly(List<Report.WorkItem> work) {
        return WorkListSection.cumulativeOnly(work);
    }

    /// The values of a text `inConsole.CODE`: the diagnostic's arguments in their order, and then its machines.
    static List<String> asValues(Diagnostic diagnostic, @TemplateAttribute("locale") Object locale) {
        return Stream.concat(
                        diagnostic.code().argumentNames().stream().map(name -> argument(diagnostic, name, locale)),
                        Stream.of(language(locale).render(() -> Words.names(diagnostic.machines(), NAMES_MAX))))
                .toList();
    }

    static String recommendation(Report report, @TemplateAttribute("locale") Object locale) {
        return FirstPage.recommendation(report, language(locale));
    }

    static List<FirstPage.Tile> tiles(Report report, @TemplateAttribute("locale") Object locale) {
        return FirstPage.tiles(report, language(locale));
    }

    static List<String> inWords(Report report, @TemplateAttribute("locale") Object locale) {
        return Headline.of(report, language(locale)).stream()
                .map(sentence -> sentence.replace(" (--next)", ""))
                .toList();
    }

    private static Language language(Object locale) {
        return locale.equals(Locale.GERMAN) ? Language.DE : Language.EN;
    }
}
