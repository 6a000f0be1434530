/// Dated price plans, and bills computed from the facts of machines on each day.
/// Sums are exact; a figure is rounded once, when it is shown.
package io.hotfleet.domain.pricing;
