/// English and German sentences, numbers and dates.
package io.hotfleet.report.wording;
