/// Works out the monthly report of a live fleet from what its machines have reported.
@NullMarked
package io.hotfleet.assessment.monthly;

import org.jspecify.annotations.NullMarked;
