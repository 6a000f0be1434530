package io.hotfleet.licensing.onboarding;

import io.hotfleet.postgres.audit.AuditedRequest;

/// A machine that asks to be let in.
///
/// @param thumbprint of the key that it has proven to hold; null for none

record Applicant(Connection connection, String thumbprint, AuditedRequest request) {}
