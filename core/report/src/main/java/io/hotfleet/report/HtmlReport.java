package io.hotfleet.report;

import static io.hotfleet.report.wording.Language.tr;

import io.hotfleet.report.check.CheckReport;
import io.hotfleet.report.check.CheckSections;
import io.hotfleet.report.check.ComplianceReport;
import io.hotfleet.report.check.ComplianceSections;
import io.hotfleet.report.rehearsal.Caveats;
import io.hotfleet.report.rehearsal.Charts;
import io.hotfleet.report.rehearsal.FirstPage;
import io.hotfleet.report.rehearsal.FirstPage.Tile;
import io.hotfleet.report.rehearsal.FleetSections;
import io.hotfleet.report.rehearsal.Headline;
import io.hotfleet.report.rehearsal.Outline;
import io.hotfleet.report.rehearsal.Report;
import io.hotfleet.report.rehearsal.WorkListSection;
import io.hotfleet.report.section.Chart;
import io.hotfleet.report.section.Section;
import io.hotfleet.report.section.WarningDigest;
import io.hotfleet.report.wording.Language;
import io.hotfleet.report.wording.Resources;
import io.hotfleet.report.wording.Words;
import io.quarkus.qute.Engine;
import io.quarkus.qute.HtmlEscaper;
import io.quarkus.qute.RawString;
import io.quarkus.qute.ReflectionValueResolver;
import io.quarkus.qute.Template;
import io.quarkus.qute.TemplateInstance;
import io.quarkus.qute.Variant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// A report as one page that needs nothing else: no script, no request, the same on a screen and on paper.
///
/// Sections and their order are those of the text; plots and key figures come on top.
public final class HtmlReport {
    private static final String CSS = Resources.text("/report/page.css") + Resources.text("/report/timeline.css");
    private static final Engine ENGINE = engine();
    private static final Template PAGE = parsed(ENGINE, "page");

    private HtmlReport() {}

    public static String render(Report report) {
        String title = tr("Rehearsal of %s, %s", report.fleet(), Words.period(report.from(), report.to()));
        List<Section> details = new ArrayList<>(WarningDigest.onPage(
                Outline.of(report), report.warnings(), report.diagnostics(), report.servers() > 0));
        if (report.servers() == 0) {
            return page(title, Headline.of(report), List.of(), List.of(), details);
        }
        Caveats.assumed(report.eligibility(), report.servers())
                .ifPresent(facts -> details.replaceAll(section -> section.id().equals("assumptions")
                        ? section.with(List.of(new Section.Paragraph(facts)))
                        : section));
        FirstPage first = new FirstPage(report);
        return template(
                        title,
                        FleetSections.alerted(
                                report.diagnostics(),
                                List.of(Headline.of(report).getFirst(), first.recommendation())),
                        first.tiles(),
                        Charts.of(report),
                        details)
                .data("first", first.sections())
                .render();
    }

    static String render(CheckReport report) {
        Report.Eligibility eligibility = report.eligibility();
        String ofAll = tr("of %s", Words.counted(report.servers(), "server"));
        int older = WorkListSection.cumulativeOnly(report.workList());
        List<Tile> tiles = List.of(
                new Tile(tr("Eligible"), Words.count(eligibility.eligible()), ofAll),
                new Tile(tr("Eligible after fixes"), Words.count(eligibility.afterFixes()), ofAll),
                new Tile(
                        tr("Not eligible"),
                        Words.count(eligibility.blocked() - older),
                        older == 0 ? ofAll : tr("Windows version without hotpatches: %s.", Words.count(older))),
                new Tile(tr("Unknown"), Words.count(eligibility.unknown()), ofAll));
        return page(
                CheckSections.title(report),
                CheckSections.headline(report),
                tiles,
                List.of(),
                WarningDigest.onPage(
                        CheckSections.pageOutline(report), report.warnings(), report.diagnostics(), false));
    }

    static String render(ComplianceReport report) {
        return page(
                ComplianceSections.title(report),
                ComplianceSections.verdict(report),
                List.of(),
                List.of(),
                WarningDigest.onPage(
                        ComplianceSections.pageOutline(report), report.warnings(), report.diagnostics(), false));
    }

    public static String page(
            String title, List<String> verdict, List<Tile> tiles, List<Chart> charts, List<Section> sections) {
        return template(title, verdict, tiles, charts, sections).render();
    }

    public static TemplateInstance template(
            String title, List<String> verdict, List<Tile> tiles, List<Chart> charts, List<Section> sections) {
        return PAGE.data("title", title)
                .data("first", List.of())
                .data("landscape", false)
                .data("details", tr("Details"))
                .data("language", Language.locale().getLanguage())
                .data("contents", tr("Contents"))
                .data("plots", tr("Charts"))
                .data("figures", tr("Values"))
                .data("css", new RawString(CSS.replace(pageNumber("Page", "of"), pageNumber(tr("Page"), tr("of")))))
                .data("pageHeader", new RawString(cssString("Hotfleet: " + title)))
                .data("verdict", verdict)
                .data("tiles", tiles)
                .data("charts", charts)
                .data("sections", sections);
    }

    /// Sections for a page of the console.
    public static RawString fragment(List<Section> sections) {
        Template template = ENGINE.getTemplate("section");
        return new RawString(sections.stream()
                .map(section -> template.data("section", section).render())
                .collect(Collectors.joining()));
    }

    private static String pageNumber(String page, String of) {
        return "\"%s \" counter(page) \" %s \"".formatted(page, of);
    }

    private static Engine engine() {
        Engine engine = Engine.builder()
                .addDefaults()
                .addValueResolver(new ReflectionValueResolver())
                .addResultMapper(new HtmlEscaper(List.of(Variant.TEXT_HTML)))
                .build();
        engine.putTemplate("table", parsed(engine, "table"));
        engine.putTemplate("section", parsed(engine, "section"));
        return engine;
    }

    private static Template parsed(Engine engine, String name) {
        return engine.parse(Resources.text("/report/" + name + ".html"), Variant.forContentType(Variant.TEXT_HTML));
    }

    /// Every character but letters and digits as its code, so that no name can end the string, the rule or the element.
    static String cssString(String words) {
        StringBuilder css = new StringBuilder("\"");
        words.codePoints().forEach(point -> {
            boolean plain = point < 128 && Character.isLetterOrDigit(point);
            css.append(plain ? Character.toString(point) : "\\%06x".formatted(point));
        });
        return css.append('"').toString();
    }
}
