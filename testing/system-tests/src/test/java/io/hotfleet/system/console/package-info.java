/// The console in a real browser, on a real stack.
package io.hotfleet.system.console;
