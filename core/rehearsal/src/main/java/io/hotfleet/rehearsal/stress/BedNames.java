package io.hotfleet.rehearsal.stress;

import io.hotfleet.domain.message.Message;
import java.util.List;
import java.util.function.UnaryOperator;

/// Turns the names of a tested bed into those of another one of its shape. Both list the same things in the same order.
final class BedNames implements UnaryOperator<String> {
    private final TestBed bed;
    private final List<String> tested;
    private final List<String> own;

    BedNames(TestBed tested, TestBed bed) {
        this.bed = bed;
        this.tested = tested.names();
        this.own = bed.names();
    }

    @Override
    public String apply(String name) {
        return own.get(tested.indexOf(name));
    }

    Message words(SingleFailure failure) {
        return failure.renamed(this).words(bed);
    }
}
