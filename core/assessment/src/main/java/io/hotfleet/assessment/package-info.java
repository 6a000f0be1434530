/// Which machines can be hotpatched, what blocks the others, and how to fix it. [io.hotfleet.assessment.Assessments] is
/// the entry point for every question about inventory files.
package io.hotfleet.assessment;
