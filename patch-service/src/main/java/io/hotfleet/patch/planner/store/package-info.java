/// The rows that reports, decisions, joins and leaves change: units, nodes, clusters.
/// Whoever reads them in order to write them holds the lock of the fleet's row.
///
/// A step locks the fleet's row, reads by key, decides in memory and writes one statement per table, so it is atomic
/// and safe to retry, at the cost of one step at a time per fleet.
///
/// - Units have no secondary index, so updates stay within their page. Rehearsals find due units by a sweep; live
///   fleets use `unit_due`.
/// - PostgreSQL has no statistics for a new fleet, so statements disable unsuitable plans with `set local`.
/// - Tables are not partitioned: deleting a fleet's rows is cheaper, and the history's deduplication key has no
///   month.
/// - `node_tally` is updated by code, because a trigger would write once per row and the leader's memory is invisible
///   to other replicas.
///
/// Only `NodeCodec` knows the stored text of a machine's marks and ledgers, and only `NodeSql` has the SQL that
/// searches it.
package io.hotfleet.patch.planner.store;
