package io.hotfleet.console.fleet;

import io.hotfleet.console.page.CsvDownload;
import io.hotfleet.console.page.Trouble;
import io.hotfleet.report.Format;
import io.hotfleet.report.HtmlReport;
import io.hotfleet.report.monthly.MonthlyDocument;
import io.hotfleet.report.monthly.MonthlyReport;
import io.hotfleet.report.monthly.MonthlyReport.ReportedMonth;
import io.hotfleet.report.monthly.ProtectionChart;
import io.hotfleet.report.wording.Language;
import io.quarkus.qute.RawString;
import io.quarkus.qute.TemplateExtension;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestQuery;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A fleet's monthly report, and its downloads.
@NullMarked
@Path("/fleets/{fleet}/report")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class MonthlyReportResource {
    private static final int PAGE_ROWS_MAX = 2_000;

    private final MonthlyReports service;
    private final Restraints restraints;

    MonthlyReportResource(@RestClient MonthlyReports service, @RestClient Restraints restraints) {
        this.service = service;
        this.restraints = restraints;
    }

    /// @param report null if it is too large
    record MonthPage(
            String fleet,
            String month,
            List<ReportedMonth> months,
            String search,
            ZoneId zone,
            @Nullable MonthlyReport report)
            implements TemplateInstance {}

    @TemplateExtension
    static MonthlyDocument.View view(
            MonthlyReport report,
            String search,
            ZoneId zone,
            @TemplateExtension.TemplateAttribute("locale") Object locale) {
        String wanted = search.strip().toLowerCase(Locale.ROOT);
        return MonthlyDocument.view(
                report,
                report.machines().stream()
                        .filter(one -> one.name().toLowerCase(Locale.ROOT).contains(wanted)
                                || wanted.equalsIgnoreCase(one.cluster()))
                        .toList(),
                locale.equals(Locale.GERMAN) ? Language.DE : Language.EN,
                zone);
    }

    @TemplateExtension
    static RawString asChart(
            MonthlyReport report, ZoneId zone, @TemplateExtension.TemplateAttribute("locale") Object locale) {
        if (report.machines().stream().allMatch(one -> one.state() == MonthlyReport.MonthlyState.UNKNOWN)) {
            return new RawString("");
        }
        Language language = locale.equals(Locale.GERMAN) ? Language.DE : Language.EN;
        return HtmlReport.fragment(List.of(new ProtectionChart(report, zone).section(language)));
    }

    /// Whether an import could still fill its gaps.
    @TemplateExtension
    static boolean lacksImports(MonthlyReport report) {
        return !report.closed()
                && report.machines().stream().anyMatch(one -> switch (one.state()) {
                    case MISSING -> one.missing().windows().isEmpty();
                    case PATCHED -> one.cvesClosed() == null;
                    case UNKNOWN -> false;
                });
    }

    record ChartPart(@Nullable MonthlyReport report, ZoneId zone) implements TemplateInstance {}

    /// A part of other pages. It is empty if the month has no report, or one that is too large.
    ///
    /// @param with further fleets, whose servers count too if they are in the same month
    @GET
    @Path("chart")
    public TemplateInstance chart(
            @PathParam("fleet") String fleet, @RestQuery @DefaultValue("") String month, @RestQuery List<String> with) {
        MonthPage page = Trouble.unlessMissing(() -> page(fleet, month, "")).orElse(null);
        MonthlyReport own = page == null ? null : page.report();
        if (page == null || own == null) {
            return new ChartPart(null, ZoneOffset.UTC);
        }
        List<MonthlyReport.MonthlyMachine> machines = new ArrayList<>(own.machines());
        for (String name : with) {
            ReportedMonth latest = service.months(name).items().getLast();
            if (machines.size() + latest.machines() > MonthlyReports.MACHINES_MAX) {
                return new ChartPart(null, page.zone());
            }
            if (latest.month().equals(own.month())) {
                machines.addAll(service.report(name, page.month()).machines());
            }
        }
        return new ChartPart(
                new MonthlyReport(
                        fleet,
                        own.month(),
                        own.from(),
                        own.to(),
                        own.closed(),
                        own.closesAt(),
                        own.simulated(),
                        own.recordedSince(),
                        machines,
                        List.of(),
                        List.of(),
                        0,
                        List.of(),
                        null,
                        List.of(),
                        List.of(),
                        List.of()),
                page.zone());
    }

    @GET
    public TemplateInstance show(
            @PathParam("fleet") String fleet,
            @RestQuery @DefaultValue("") String month,
            @RestQuery @DefaultValue("") String search) {
        return page(fleet, month, search);
    }

    @GET
    @Path("{extension:html|xlsx|csv}")
    @Produces(MediaType.WILDCARD)
    public Response download(
            @PathParam("fleet") String fleet,
            @PathParam("extension") String extension,
            @RestQuery @DefaultValue("") String month,
            @RestQuery @DefaultValue("en") String lang) {
        MonthPage page = page(fleet, month, "");
        MonthlyReport report = page.report();
        if (report == null) {
            throw new NotFoundException();
        }
        Format format = Format.valueOf(extension.toUpperCase(Locale.ROOT));
        return CsvDownload.attachment(
                "%s-%s.%s".formatted(fleet, report.month(), extension),
                format.mediaType() + (format == Format.XLSX ? "" : ";charset=UTF-8"),
                MonthlyDocument.of(report, Language.ofCode(lang).orElse(Language.EN), page.zone(), PAGE_ROWS_MAX)
                        .render(format));
    }

    private MonthPage page(String fleet, String month, String search) {
        List<ReportedMonth> months = List.copyOf(service.months(fleet).items().reversed());
        String chosen = month.isEmpty() ? months.getFirst().month().toString() : month;
        boolean tooLarge = months.stream()
                .anyMatch(one -> one.month().toString().equals(chosen) && one.machines() > MonthlyReports.MACHINES_MAX);
        return new MonthPage(
                fleet,
                chosen,
                months,
                search,
                restraints.policy(fleet).zoneId(),
                tooLarge ? null : service.report(fleet, chosen));
    }
}
