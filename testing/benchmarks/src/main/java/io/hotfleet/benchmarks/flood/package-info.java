/// Floods patch-service on a stack of its own: with requests, forged tokens, idle connections, slow writers and an
/// endless body. Beside each flood a well-behaved caller and a probe ask on, and tell how they fared.
package io.hotfleet.benchmarks.flood;
