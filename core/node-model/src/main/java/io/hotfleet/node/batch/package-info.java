/// The compact model of a node that rehearsals use: the states of an undisturbed update, and the memory counters of
/// many machines in parallel arrays.
package io.hotfleet.node.batch;
