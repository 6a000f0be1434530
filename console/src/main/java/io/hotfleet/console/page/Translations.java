package io.hotfleet.console.page;

import io.hotfleet.api.ProtectionTotals;
import io.hotfleet.api.UncodedDetail;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.eligibility.Remedy;
import io.hotfleet.domain.fleet.LateMachines;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.node.view.MemoryForm;
import io.hotfleet.report.check.CheckReport;
import io.hotfleet.report.check.CheckSections;
import io.hotfleet.report.plan.PlanReport;
import io.hotfleet.report.rehearsal.FirstPage;
import io.hotfleet.report.rehearsal.Headline;
import io.hotfleet.report.rehearsal.Report;
import io.hotfleet.report.rehearsal.WorkListSection;
import io.hotfleet.report.section.ApplicationOutageTable;
import io.hotfleet.report.section.LateWords;
import io.hotfleet.report.section.Section;
import io.hotfleet.report.wording.Language;
import io.hotfleet.report.wording.Sentence;
import io.hotfleet.report.wording.Words;
import io.quarkus.qute.RawString;
import io.quarkus.qute.TemplateExtension;
import io.quarkus.qute.TemplateExtension.TemplateAttribute;
import io.quarkus.runtime.annotations.RegisterResources;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// Sentences of checks and rehearsals in the page's language. The reports own them, so that the console and the
/// command line use the same words.
@NullMarked
@TemplateExtension
@RegisterResources(globs = {"report/*", "report/de/*"})
final class Translations {
    private static final int OUTAGES_MAX = 100;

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
        return ConsoleWording.render(
                locale, language -> PlanReport.verdict(plan.with(List.of(), List.of(), List.of()), language));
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

    static String outagesTitle(UpdatePlan plan, @TemplateAttribute("locale") Object locale) {
        return language(locale).render(ApplicationOutageTable::title);
    }

    static Section.Table outageTable(UpdatePlan plan, @TemplateAttribute("locale") Object locale) {
        return language(locale)
                .render(() -> ApplicationOutageTable.of(plan.outages(), PlanReport.zone(plan), OUTAGES_MAX));
    }

    static String inWordsOf(LateMachines group, UpdatePlan plan, @TemplateAttribute("locale") Object locale) {
        return ConsoleWording.render(locale, language -> LateWords.sentence(group, language, PlanReport.zone(plan)));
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
        return InternalNames.withoutIds(asSentence(diagnostic, locale).text(), locale);
    }

    static Sentence asSentence(Diagnostic diagnostic, @TemplateAttribute("locale") Object locale) {
        return ConsoleWording.render(locale, language -> language.sentence(diagnostic));
    }

    static List<String> inWords(CheckReport check, @TemplateAttribute("locale") Object locale) {
        return ConsoleWording.render(locale, _ -> CheckSections.headline(check));
    }

    static int cumulativeOnly(List<Report.WorkItem> work) {
        return WorkListSection.cumulativeOnly(work);
    }

    static String recommendation(Report report, @TemplateAttribute("locale") Object locale) {
        return ConsoleWording.render(locale, language -> FirstPage.recommendation(report, language));
    }

    static List<FirstPage.Tile> tiles(Report report, @TemplateAttribute("locale") Object locale) {
        return ConsoleWording.render(locale, language -> FirstPage.tiles(report, language));
    }

    static List<String> inWords(Report report, @TemplateAttribute("locale") Object locale) {
        return ConsoleWording.render(locale, language -> Headline.of(report, language));
    }

    private static Language language(Object locale) {
        return locale.equals(Locale.GERMAN) ? Language.DE : Language.EN;
    }
}
