/// Fleet time and the release schedule of the vendor. Nothing here reads a clock.
package io.hotfleet.domain.time;
