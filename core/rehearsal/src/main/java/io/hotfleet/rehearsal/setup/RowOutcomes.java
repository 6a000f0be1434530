package io.hotfleet.rehearsal.setup;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.fleet.TableChoices;
import io.hotfleet.domain.message.ColumnText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Machine;
import io.hotfleet.windows.HostName;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// What a reading has made of each machine that a row names.
final class RowOutcomes {
    private final Map<String, Message> doubts = new HashMap<>();
    private final Map<String, Message> reasons = new HashMap<>();
    private final @Nullable Fleet fleet;
    private @Nullable Set<String> stems;

    /// @param doubts by the choice that would leave their rows out
    /// @param fleet null if nothing could be read, so that only the doubts are known
    RowOutcomes(Map<String, Message> doubts, @Nullable Fleet fleet) {
        doubts.forEach((choice, doubt) -> this.doubts.put(lower(choice), doubt));
        this.fleet = fleet;
        for (Diagnostic warning : fleet == null ? List.<Diagnostic>of() : fleet.diagnostics()) {
            Message reason = warning.messages().get("reason");
            if (warning.code() == DiagnosticCode.ROWS_LEFT_OUT && reason != null) {
                warning.machines().forEach(machine -> reasons.put(lower(machine), reason));
            }
        }
    }

    /// Whether each of so many rows has become a machine.
    boolean areAllRead(int rows) {
        return doubts.isEmpty()
                && (fleet == null || (reasons.isEmpty() && fleet.machines().size() == rows));
    }

    /// @param group the row's patch group
    Optional<Message> doubt(String machine, String group) {
        return doubts.isEmpty()
                ? Optional.empty()
                : Optional.ofNullable(doubts.get(lower(TableChoices.MACHINE + machine)))
                        .or(() -> doubtAboutGroup(group));
    }

    Optional<Message> doubtAboutGroup(String group) {
        return Optional.ofNullable(doubts.get(lower(TableChoices.GROUP + group)));
    }

    /// Why the machine is not in the fleet; empty if it is, or if that is unknown.
    Optional<Message> omission(String machine) {
        if (fleet == null) {
            return Optional.empty();
        }
        if (stems == null) {
            stems = fleet.machines().stream()
                    .map(Machine::name)
                    .map(HostName::stem)
                    .collect(Collectors.toSet());
        }
        return Optional.ofNullable(reasons.get(lower(machine)))
                .or(() -> stems != null && stems.contains(HostName.stem(machine))
                        ? Optional.empty()
                        : Optional.of(ColumnText.ROW_NOT_A_SERVER.of()));
    }

    private static String lower(String text) {
        return text.toLowerCase(Locale.ROOT);
    }
}
