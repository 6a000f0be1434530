package io.hotfleet.console.rehearsal;

import io.hotfleet.report.rehearsal.Report;
import io.hotfleet.report.rehearsal.Saving;
import jakarta.inject.Singleton;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.client.api.ClientMultipartForm;
import org.jspecify.annotations.NullMarked;

/// Rehearses the coming year of an upload, or of a live fleet's export. Nothing is stored.
@NullMarked
@Singleton
public class YearForecasts {
    private final Rehearsals simulator;
    private final ResultReader reader;

    YearForecasts(@RestClient Rehearsals simulator, ResultReader reader) {
        this.simulator = simulator;
        this.reader = reader;
    }

    public YearSaving of(ClientMultipartForm files) {
        Report report = reader.read(simulator.comingYear(files), Report.class, new MachineSelection())
                .report();
        return new YearSaving(report, Saving.headline(report), false);
    }
}
