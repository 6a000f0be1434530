package io.hotfleet.inventory.merge;

import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.eligibility.HotpatchAnswer;
import io.hotfleet.domain.fleet.TableEdit;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.inventory.fact.FactSheet;
import io.hotfleet.inventory.fact.Passing;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Which defaults hold for a machine: those of the fleet files that name it; those of every fleet file if none does.
final class Defaults {
    record Block(FactSheet facts, Window window, HotpatchAnswer hotpatching, boolean assumesFacts) {
        /// Whether the omitted prerequisites pass on a machine that only fleet files describe.
        boolean passesOmitted() {
            return assumesFacts || hotpatching == HotpatchAnswer.YES;
        }

        /// What `hotpatching` stands for on a machine with these facts.
        Map<Fact, String> implied(FactSheet known) {
            return hotpatching == null
                    ? Map.of()
                    : hotpatching.facts(Passing.product(known), Passing.azureEdition(known));
        }
    }

    private final List<InventoryFile> fleetFiles;
    private final HotpatchAnswer answer;
    private final boolean assumesFacts;
    private final Map<String, HotpatchAnswer> byMachine = new HashMap<>();
    private final Map<List<InventoryFile>, Block> blocks = new HashMap<>();

    /// @param selection has the request's answers about hotpatching; that for all machines yields to the files'
    Defaults(List<InventoryFile> files, TableSelection selection, OmittedFacts omitted) {
        this.assumesFacts = omitted != OmittedFacts.UNKNOWN;
        TableEdit.among(selection.given(), TableEdit.OfHotpatching.class)
                .forEach(edit -> byMachine.put(edit.machine(), edit.answer()));
        this.answer = byMachine.getOrDefault("", omitted == OmittedFacts.PASS ? HotpatchAnswer.YES : null);
        fleetFiles = files.stream()
                .filter(file -> file.kind == InventoryFile.Kind.FLEET_FILE)
                .toList();
    }

    Block of(String machine, Mentions mentions) {
        List<InventoryFile> naming = mentions.fleetFiles();
        Block block = blocks.computeIfAbsent(naming.isEmpty() ? fleetFiles : naming, this::together);
        HotpatchAnswer own = byMachine.get(machine);
        return own == null ? block : new Block(block.facts(), block.window(), own, assumesFacts);
    }

    private Block together(List<InventoryFile> files) {
        Block block = new Block(FactSheet.EMPTY, null, answer, assumesFacts);
        for (InventoryFile file : files) {
            block = new Block(
                    file.settings.defaults.over(block.facts()),
                    file.settings.defaultWindow == null ? block.window() : file.settings.defaultWindow,
                    file.settings.hotpatching == null ? block.hotpatching() : file.settings.hotpatching,
                    assumesFacts);
        }
        return block;
    }
}
