/// Measures the way of live nodes through patch-service on a stack of its own: reports, signs of life and polls, beside
/// what the same PostgreSQL does without a service, each with proof; and kills both while reports come in.
package io.hotfleet.benchmarks.live;
