/// Makes the mapping of a table from its grid and the user's answers, and asks about the columns that remain doubtful.
/// Every list of headings and every guess is here. A management tool's export is a preset.
///
/// To read another management tool's table, add a `ToolExport`, its marks in `KnownHeadings` and its case in
/// `ToolRows`. A tool that reports a PowerShell command's facts under other names needs only a `Dialect`. Record what
/// each field proves in `SourceField`, add an invented sample to `ToolExportsTest`, list the tool in `docs/tables.md`,
/// and regenerate the references.
@NullMarked
package io.hotfleet.inventory.propose;

import org.jspecify.annotations.NullMarked;
