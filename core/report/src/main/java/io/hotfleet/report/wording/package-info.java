/// English and German sentences, numbers and dates.
///
/// Earlier versions stored reports without the codes of their sentences. `UncodedSentences` and `UncodedIssue` parse
/// the English of those reports to translate it.
package io.hotfleet.report.wording;
