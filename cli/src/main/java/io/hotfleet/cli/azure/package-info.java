/// Azure on the command line: what an identity may do, what has changed since the last look, and the few writes.
/// Each write is planned from the present state, journalled and read back.
package io.hotfleet.cli.azure;
