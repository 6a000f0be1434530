/// What machines exchange with the service: reports in, commands out. They report without the lock of their fleet, many
/// calls in one commit, and watch for the commands that the leader's round decides. More at once than the service can
/// bear is refused before it costs anything.
package io.hotfleet.patch.agent;
