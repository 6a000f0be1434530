/// Tables with one machine per row: those that people keep, and the exports of management tools. This package decides
/// what each column and cell means; finding the rows in a file is the job of `reader`.
///
/// To read another management tool's table, add a `ToolExport` and its case in `ToolRows`. A tool that reports a
/// PowerShell command's facts under other names needs only a `Dialect`. Record what each field proves in `SourceField`,
/// add an invented sample to `ToolExportsTest`, list the tool in `docs/tables.md`, and regenerate the references.
@NullMarked
package io.hotfleet.inventory.table;

import org.jspecify.annotations.NullMarked;
