package io.hotfleet.console.scenario;

import io.hotfleet.console.page.ConsoleWording;
import io.hotfleet.console.page.InternalNames;
import io.hotfleet.report.HtmlReport;
import io.hotfleet.report.scenario.ClusterTimeline;
import io.hotfleet.report.scenario.ScenarioSections;
import io.hotfleet.report.scenario.ScenarioVerdict;
import io.hotfleet.report.scenario.TimelineSections;
import io.hotfleet.report.stress.StressReport;
import io.hotfleet.report.stress.StressSections;
import io.hotfleet.report.wording.Language;
import io.quarkus.qute.RawString;
import io.quarkus.qute.TemplateExtension;
import io.quarkus.qute.TemplateExtension.TemplateAttribute;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/// The parts of a scenario or a stress test that the report renders, in the page's language.
@TemplateExtension
final class ScenarioParts {
    private ScenarioParts() {}

    static String asTitle(ScenarioVerdict verdict, @TemplateAttribute("locale") Object locale) {
        return language(locale).render(new ScenarioSections(verdict)::title);
    }

    static List<String> inWords(ScenarioVerdict verdict, @TemplateAttribute("locale") Object locale) {
        return ConsoleWording.render(locale, _ -> new ScenarioSections(verdict).verdict());
    }

    static RawString asSections(ScenarioVerdict verdict, @TemplateAttribute("locale") Object locale) {
        return ConsoleWording.render(locale, _ -> HtmlReport.fragment(new ScenarioSections(verdict).sections()));
    }

    static RawString asTimeline(
            ScenarioVerdict verdict, List<ClusterTimeline> clusters, @TemplateAttribute("locale") Object locale) {
        return ConsoleWording.render(locale, _ -> HtmlReport.fragment(TimelineSections.of(verdict, clusters)));
    }

    static String asTitle(StressReport report, @TemplateAttribute("locale") Object locale) {
        return language(locale).render(new StressSections(report)::title);
    }

    static List<String> inWords(StressReport report, @TemplateAttribute("locale") Object locale) {
        return ConsoleWording.render(locale, _ -> new StressSections(report).verdict());
    }

    static RawString asSections(StressReport report, @TemplateAttribute("locale") Object locale) {
        return InternalNames.withoutIdsInMarkup(
                ConsoleWording.render(locale, _ -> HtmlReport.fragment(new StressSections(report).withPictures())),
                locale);
    }

    static long percentDone(ScenarioVerdict verdict) {
        long whole = Math.max(1, Duration.between(verdict.from(), verdict.to()).toMinutes());
        return 100 * Duration.between(verdict.from(), verdict.at()).toMinutes() / whole;
    }

    private static Language language(Object locale) {
        return Language.ofCode(((Locale) locale).getLanguage()).orElse(Language.EN);
    }
}
