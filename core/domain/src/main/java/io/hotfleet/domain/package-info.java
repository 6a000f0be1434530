/// Types that all rules share.
@NullMarked
package io.hotfleet.domain;

import org.jspecify.annotations.NullMarked;
