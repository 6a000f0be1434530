/// What machines really installed, held against what a rehearsal predicted. Each difference gets a cause out of a
/// closed list, and a month of which no file tells gets no verdict.
package io.hotfleet.assessment.actuals;
