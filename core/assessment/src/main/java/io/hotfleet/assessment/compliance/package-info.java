/// Whether each machine has the security content of a month, by KB or by build: a hotpatch or a cumulative update
/// suffices, and scanners that know only one of them are wrong about the others.
package io.hotfleet.assessment.compliance;
