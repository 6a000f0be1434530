/// The result of a stress test, as JSON, text and HTML.
@NullMarked
package io.hotfleet.report.stress;

import org.jspecify.annotations.NullMarked;
