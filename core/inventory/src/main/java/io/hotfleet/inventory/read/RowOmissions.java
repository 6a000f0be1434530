package io.hotfleet.inventory.read;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.diagnostic.DiagnosticGroups;
import io.hotfleet.domain.fleet.ColumnUse;
import io.hotfleet.domain.fleet.TableSubject;
import io.hotfleet.domain.message.ColumnText;
import io.hotfleet.domain.message.SetupText;
import io.hotfleet.inventory.document.Cells.Line;
import io.hotfleet.inventory.mapping.CellAnswers;
import io.hotfleet.inventory.mapping.Detail;
import io.hotfleet.inventory.mapping.Mapping;
import io.hotfleet.inventory.mapping.StateCells;
import io.hotfleet.inventory.mapping.ValueMapping;
import io.hotfleet.inventory.merge.InventoryFile;
import io.hotfleet.windows.HostName;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Leaves out the rows whose cells say, by themselves or by the user's answer, that their servers get no updates.
///
/// In an export, a cell such as "Do not patch" counts only once its question is answered.
final class RowOmissions {

    private static final String STRUCK = "strikethrough";

    private final Mapping mapping;
    private final ValueMapping values;
    private final InventoryFile inventory;

    private final DiagnosticGroups exemptButUpdated = new DiagnosticGroups();
    private final Set<Integer> used = new HashSet<>();
    private final Map<String, Diagnostic> withoutPower = new LinkedHashMap<>();
    private final int replicationMode;
    private final int state;
    private final List<String> kept = new ArrayList<>();

    RowOmissions(Mapping mapping, InventoryFile inventory) {
        this.mapping = mapping;
        this.inventory = inventory;
        this.replicationMode = mapping.index(Detail.REPLICATION_MODE);
        this.state = mapping.index(Detail.REPLICA_STATE);
        this.values = mapping.values();
    }

    Optional<Diagnostic> omission(String machine, Line line) {
        Optional<Diagnostic> reason =
                byAnswer(machine, line).or(() -> byExemption(machine, line)).or(() -> asReplica(machine, line));
        if (reason.isEmpty() && (!values.answeredColumns().isEmpty() || replicationMode >= 0)) {
            kept.add(machine);
        }
        return reason;
    }

    /// Looks at every column, because an answer counts as misspelt unless it has matched a cell.
    private Optional<Diagnostic> byAnswer(String machine, Line line) {
        Optional<Diagnostic> leftOut = Optional.empty();
        for (int index : values.answeredColumns()) {
            Optional<Diagnostic> reason = values.omission(index, line.cell(index));
            if (reason.isEmpty() || leftOut.isPresent()) {
                continue;
            }
            used.add(index);
            if (!StateCells.isWithoutPower(line.cell(index))) {
                inventory.leaveOutRow(machine, reason.get());
                leftOut = reason;
            } else if (!inventory.selection().keeps(TableSubject.Kind.MACHINE.of(machine))) {
                withoutPower.put(machine, reason.get());
                leftOut = reason;
            }
        }
        return leftOut;
    }

    /// `Get-VM` also lists the copy that Hyper-V Replica keeps of a machine, which runs only after a failover.
    private Optional<Diagnostic> asReplica(String machine, Line line) {
        String mode = line.cell(replicationMode);
        boolean isReplica = !mode.isEmpty()
                && GuestRows.isReplica(mode)
                && (state < 0 || StateCells.isWithoutPower(line.cell(state)))
                && !inventory.selection().keeps(TableSubject.Kind.MACHINE.of(machine));
        if (isReplica) {
            used.add(replicationMode);
            String cell = CellAnswers.named(mapping.heading(replicationMode), mode);
            withoutPower.put(machine, Diagnostic.of(DiagnosticCode.ROWS_LEFT_OUT, SetupText.CELL_LEFT_OUT.of(cell)));
        }
        return isReplica ? Optional.ofNullable(withoutPower.get(machine)) : Optional.empty();
    }

    private Optional<Diagnostic> byExemption(String machine, Line line) {
        if (line.struck() && inventory.isTable()) {
            return exempt(machine, STRUCK, inventory.selection().cell(STRUCK));
        }
        for (int index : values.exemptingColumns()) {
            String cell = line.cell(index);
            if (values.exempts(index, cell)) {
                String heading = mapping.heading(index);
                if (used.add(index) && isIgnored(index)) {
                    inventory
                            .tally()
                            .remark(ColumnText.IGNORED_BUT_EXEMPTING.of(
                                    DistinctCells.shortened(heading), DistinctCells.shortened(cell)));
                }
                return exempt(machine, CellAnswers.named(heading, cell), values.omissionOfExempt(index, cell));
            }
        }
        return Optional.empty();
    }

    /// @param reason why the row is left out, which needs `--leave-out`
    private Optional<Diagnostic> exempt(String machine, String cell, Optional<Diagnostic> reason) {
        reason.ifPresent(why -> inventory.leaveOutRow(machine, why));
        if (reason.isEmpty() && inventory.isStrict() && !inventory.selection().keeps(TableSubject.Kind.CELL.of(cell))) {
            exemptButUpdated.add(
                    Diagnostic.of(DiagnosticCode.EXEMPT_MACHINES_UPDATED, SetupText.EXEMPT_CELL_UPDATED.of(cell)),
                    machine);
        }
        return reason;
    }

    /// The columns that have left out or exempted a row.
    Set<Integer> usedColumns() {
        return used;
    }

    /// A clone or replica that is switched off has the name of its original, which must stay in the fleet.
    void finish() {
        if (!withoutPower.isEmpty()) {
            Map<String, List<String>> running = kept.stream().collect(Collectors.groupingBy(HostName::stem));
            withoutPower.forEach((machine, reason) -> {
                if (running.getOrDefault(HostName.stem(machine), List.of()).stream()
                        .noneMatch(other -> HostName.mayBeOne(machine, other))) {
                    inventory.leaveOutRow(machine, reason);
                }
            });
        }
        exemptButUpdated.toList().forEach(inventory::note);
    }

    private boolean isIgnored(int index) {
        return mapping.has(index, ColumnUse.IGNORE) || mapping.has(index, ColumnUse.HYPERVISOR);
    }
}
