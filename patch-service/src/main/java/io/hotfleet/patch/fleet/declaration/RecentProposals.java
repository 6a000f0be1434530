package io.hotfleet.patch.fleet.declaration;

import io.hotfleet.domain.apply.SetupProposal;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.time.PatchTuesday;
import io.hotfleet.inventory.Source;
import io.hotfleet.rehearsal.setup.FleetSetup;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// The last few proposals for new fleets. The console stores nothing, so its last button sends the same files and
/// answers as the preview before it, whose plans need not be computed again.
@NullMarked
final class RecentProposals {
    private static final int PROPOSALS_MAX = 4;

    /// A larger fleet is not planned, and its proposal would take much of the heap.
    private static final int MACHINES_MAX = 10_000;

    /// Some warnings depend on the time.
    private static final Duration AGE_MAX = Duration.ofMinutes(15);

    private final Deque<Kept> kept = new ArrayDeque<>();

    /// Everything that the proposal for a new fleet depends on.
    ///
    /// @param month that of the next Patch Tuesday
    record Input(
            FleetSetup answers, boolean acceptsProposals, List<Upload> files, Catalogue catalogue, YearMonth month) {
        static Input of(FleetSetup answers, boolean acceptsProposals, List<Source> files, FleetSetup.Context context) {
            return new Input(
                    answers,
                    acceptsProposals,
                    files.stream().map(Upload::of).toList(),
                    context.vendor().catalogue(),
                    PatchTuesday.nextMonth(context.now()));
        }
    }

    record Upload(String name, List<String> columns, String sha256) {
        static Upload of(Source file) {
            try (InputStream content = file.opener().open()) {
                MessageDigest digest = MessageDigest.getInstance("SHA-256");
                new DigestInputStream(content, digest).transferTo(OutputStream.nullOutputStream());
                return new Upload(file.name(), file.columns(), HexFormat.of().formatHex(digest.digest()));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } catch (NoSuchAlgorithmException e) {
                throw new IllegalStateException("SHA-256 is not available", e);
            }
        }
    }

    private record Kept(Input input, Instant until, SetupProposal proposal) {}

    /// A proposal whose plans were omitted is not kept, because the next request may get them.
    SetupProposal orCompute(Input input, Instant now, Supplier<SetupProposal> work) {
        return find(input, now).orElseGet(() -> {
            SetupProposal proposal = work.get();
            if (!proposal.lacksPlans() && proposal.machines() <= MACHINES_MAX) {
                keep(new Kept(input, now.plus(AGE_MAX), proposal));
            }
            return proposal;
        });
    }

    private synchronized Optional<SetupProposal> find(Input input, Instant now) {
        kept.removeIf(one -> one.until().isBefore(now));
        return kept.stream()
                .filter(one -> one.input().equals(input))
                .map(Kept::proposal)
                .findFirst();
    }

    private synchronized void keep(Kept newest) {
        kept.addFirst(newest);
        if (kept.size() > PROPOSALS_MAX) {
            kept.removeLast();
        }
    }
}
