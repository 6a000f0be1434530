/// Sign-in with Active Directory. A user's password is checked once and not kept. The session is a secret that is
/// exchanged for short-lived tokens, for as long as a read-only account finds the user enabled. Sessions and failed
/// attempts are stored in the database, so all replicas share them.
@NullMarked
package io.hotfleet.licensing.directory;

import org.jspecify.annotations.NullMarked;
