/// A node as it is shown: state, memory and history as plain values. Simulated fleets and pods answer with the same.
package io.hotfleet.node.view;
