/// What administrators look after: audit trails, imports of releases, fleets, onboarding tokens, roles and settings.
package io.hotfleet.console.administration;
