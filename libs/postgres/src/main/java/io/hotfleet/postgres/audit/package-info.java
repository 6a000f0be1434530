/// Who changed what, when and from where, with the state before and after. Each service appends to a hash chain in its
/// own database.
package io.hotfleet.postgres.audit;
