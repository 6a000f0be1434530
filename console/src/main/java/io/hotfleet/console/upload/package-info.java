/// Decides who may send the console a large body.
@NullMarked
package io.hotfleet.console.upload;

import org.jspecify.annotations.NullMarked;
