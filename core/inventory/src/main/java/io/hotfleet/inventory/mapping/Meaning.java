package io.hotfleet.inventory.mapping;

import io.hotfleet.domain.fleet.ColumnUse;

/// What a column is read as. A column can have several meanings, like one of roles whose cells also name partners.
public sealed interface Meaning permits Column, Detail, Meaning.Use, Meaning.ExportField {

    /// The name that `--column`, messages and the shown mapping use.
    String label();

    record Use(ColumnUse use) implements Meaning {
        @Override
        public String label() {
            return use.label();
        }
    }

    /// A field of the table's [ToolExport].
    ///
    /// @param hasSystems whether it is the one from which the operating systems are read
    record ExportField(String key, boolean hasSystems) implements Meaning {
        @Override
        public String label() {
            return hasSystems ? Column.PRODUCT.label() : "export";
        }
    }
}
