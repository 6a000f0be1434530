/// A simulated node from inside, at any instant of its past: workflow, memory, diverted calls and old code.
package io.hotfleet.console.node;
