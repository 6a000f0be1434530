/// What the OpenAPI documents say beyond what the framework reads from the code: tokens, problems, examples, and what
/// holds for all bodies. These filters run when a service is built.
package io.hotfleet.rest.openapi;
