/// The outages of applications, for plans, previews, scenarios and the monthly report. No decision reads them.
///
/// `ApplicationLayout` says what each application consists of, and `ServerHistory` what happened to the servers.
/// `ApplicationOutages` computes the result from those two.
@NullMarked
package io.hotfleet.planner.outage;

import org.jspecify.annotations.NullMarked;
