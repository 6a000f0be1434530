package io.hotfleet.inventory.merge;

import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.vendor.ImageList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// What reading needs besides the files.
///
/// @param images decide the fact `image` of Azure virtual machines
/// @param catalogue restores builds that a spreadsheet has shortened
/// @param strict whether a row or a cell that cannot be read fails the command
/// @param explained the machines whose sources are recorded, and whose diagnostics are kept beyond the usual limit
/// @param namesakes see [Namesakes]
@NullMarked
public record ReadOptions(
        ImageList images,
        Catalogue catalogue,
        boolean strict,
        List<String> explained,
        TableSelection selection,
        OmittedFacts omitted,
        Set<String> namesakes) {
    public ReadOptions(ImageList images, Catalogue catalogue, boolean strict, List<String> explained) {
        this(images, catalogue, strict, explained, TableSelection.none(), OmittedFacts.PASS_IN_FLEET_FILES, Set.of());
    }

    public ReadOptions with(TableSelection other) {
        return new ReadOptions(images, catalogue, strict, explained, other, omitted, namesakes);
    }

    public ReadOptions with(OmittedFacts other) {
        return new ReadOptions(images, catalogue, strict, explained, selection, other, namesakes);
    }

    public ReadOptions withNamesakes(Set<String> names) {
        return new ReadOptions(images, catalogue, strict, explained, selection, omitted, names);
    }
}
