/// The REST resources for checks, explanations, compliance and actuals: adapters over `core/assessment`.
package io.hotfleet.simulator.assessment;
