/// The services' audit trails on the command line: listed, exported, verified. The hashes are checked here, so that no
/// service vouches for itself.
package io.hotfleet.cli.audit;
