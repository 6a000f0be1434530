/// Messages, progress and argument parsing, shared by the command and the tools.
@NullMarked
package io.hotfleet.stack.terminal;

import org.jspecify.annotations.NullMarked;
