package io.hotfleet.cli.command;

import io.hotfleet.cli.connection.ConnectionOptions;
import io.hotfleet.cli.live.LiveReport;
import io.hotfleet.cli.output.OutputFile;
import io.hotfleet.cli.output.ReportOutputs;
import io.hotfleet.cli.output.ReportOutputs.Form;
import io.hotfleet.report.Format;
import io.hotfleet.report.monthly.MonthlyDocument;
import io.hotfleet.report.wording.Language;
import java.time.YearMonth;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@NullMarked
@Command(
        name = "report",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Write a live fleet's monthly report for auditors.",
        footer = {
            "",
            "The report lists each machine's update, days exposed, restarts and missing updates, and the approvals, exceptions and CVEs. A month lasts from its Patch Tuesday to the next. A day later its report becomes final, and never changes again.",
            "",
            "Example: hotfleet report fabrikam --month 2026-11 --html november.html"
        })
final class ReportCommand implements Runnable {
    private static final int PAGE_ROWS_MAX = 10_000;

    @Mixin
    private LiveReport report = new LiveReport();

    @Option(
            names = "--month",
            paramLabel = "MONTH",
            converter = MonthConverter.class,
            description = "the month, such as 2026-11 (default: that of the latest Patch Tuesday)")
    private @Nullable YearMonth month;

    @Mixin
    private ReportOutputs outputs = new ReportOutputs();

    @Option(names = "--xlsx", paramLabel = "FILE", description = "the report as an Excel workbook")
    private @Nullable String xlsx;

    @Mixin
    private LanguageOption language = new LanguageOption();

    @Mixin
    private ConnectionOptions connection = new ConnectionOptions();

    @Override
    public void run() {
        Language words = language.language();
        Map<String, OutputFile> wanted = outputs.checkedWith(new Form(Format.XLSX_TYPE, xlsx));
        LiveReport.Fetched fetched = report.fetch(connection, month);
        ReportOutputs.write(wanted, MonthlyDocument.of(fetched.report(), words, fetched.zone(), PAGE_ROWS_MAX));
    }
}
