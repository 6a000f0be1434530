/// Holds today's build to what the releases in `testing/releases` did: programs keep working, and stored data opens
/// whole. `docs/releasing.md` describes the recordings.
package io.hotfleet.system.compatibility;
