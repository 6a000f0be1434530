package io.hotfleet.rehearsal.companies;

import io.hotfleet.domain.apply.GroupProposal;
import io.hotfleet.domain.apply.SetupProposal;
import io.hotfleet.domain.eligibility.HotpatchAnswer;
import io.hotfleet.domain.fleet.GroupAnswers;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.reader.FleetReader;
import io.hotfleet.inventory.vendor.VendorFiles;
import io.hotfleet.rehearsal.setup.FleetSetup;
import io.hotfleet.rehearsal.setup.GroupOrder;
import io.hotfleet.rehearsal.setup.ServiceAnswers;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// A company's spreadsheet, and what `init --from` makes of it.
record CompanySetup(String sheet, SetupProposal proposal) {
    static final String ZONE = "Europe/Berlin";

    /// @param acceptsGroups false to decline every proposed group
    static CompanySetup of(String sheet, Instant now, boolean acceptsGroups) {
        SetupProposal proposal = propose(source("servers.csv", sheet), now);
        if (!acceptsGroups) {
            List<String> names =
                    proposal.proposedGroups().stream().map(GroupProposal::name).toList();
            proposal = propose(
                    source("servers.csv", sheet)
                            .with(GroupAnswers.declining(names).choices()),
                    now);
        }
        return new CompanySetup(sheet, proposal);
    }

    private static SetupProposal propose(Source sheet, Instant now) {
        return new FleetSetup(
                        "company",
                        ZONE,
                        List.of(),
                        GroupOrder.SUGGESTED,
                        null,
                        null,
                        false,
                        HotpatchAnswer.YES,
                        null,
                        ServiceAnswers.NONE)
                .propose(
                        List.of(sheet),
                        new FleetSetup.Context(VendorFiles.shipped(), now, name -> Optional.empty()),
                        question -> true);
    }

    Fleet fleet() {
        return read(fleetFile(), sheet);
    }

    /// The same fleet without any batches, and with all production servers in one ring.
    Fleet withoutWaits() {
        return read(fleetFile().replaceAll(", batch(Soak)?: [^,}]+", ""), sheet.replace(",Wave 2,", ",Wave 1,"));
    }

    String fleetFile() {
        return Objects.requireNonNull(proposal.fleetFile(), proposal.problem());
    }

    private static Fleet read(String fleetFile, String sheet) {
        return FleetReader.read(
                List.of(source("fleet.yaml", fleetFile), source("servers.csv", sheet)),
                true,
                VendorFiles.shipped().images());
    }

    private static Source source(String name, String text) {
        return new Source(name, () -> new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
    }
}
