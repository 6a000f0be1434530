/// Receives and stores what each machine's update source offers, and passes the installable updates to the engine.
///
/// This is how an update of .NET reaches a machine. The agent's `Offers.ps1` sends the list, and `OfferIntake` puts the
/// installable updates into the machine's `OtherLedger`. The engine's `OtherWork` adds them to the Windows update or
/// gives them a command of their own, and `OtherTrials` lets earlier rings or a single machine try each one first. In a
/// rehearsal, `DotNetRun` makes the offers.
@NullMarked
package io.hotfleet.patch.offered;

import org.jspecify.annotations.NullMarked;
