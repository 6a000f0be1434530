/// The REST side of eligibility: the stateless decision, and the facts in request bodies.
package io.hotfleet.licensing.eligibility;
