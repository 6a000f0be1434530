package io.hotfleet.simulator.fleet.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class InputFormTest {
    private static final InputForm OFFER = InputForm.offer("KB1");

    @Test
    void theLogIsReadAsItWasWritten() {
        assertThat(InputForm.read(OFFER.json())).isEqualTo(OFFER);
    }
}
