/// What a single machine's key may do: nothing once it is revoked, and no more than its quota.
@NullMarked
package io.hotfleet.patch.machinekey;

import org.jspecify.annotations.NullMarked;
