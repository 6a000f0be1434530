/// The monthly reports of live fleets: computed while a month is open, and stored once it has ended.
///
/// `MachineLogs` reads each machine's history, and `MonthAssessor` judges it. Database triggers keep the approvals and
/// exceptions in the table `fleet_record`. A day after the month has ended, the leader's `MonthCloser` stores the
/// result.
@NullMarked
package io.hotfleet.patch.monthly;

import org.jspecify.annotations.NullMarked;
