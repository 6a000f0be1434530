package io.hotfleet.windows;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HardwareIdTest {
    private static final String ID = "4C4C4544-0044-1111-8051-B4C04F595231";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "03000200-0400-0500-0006-000700080009",
                "{00020003-0004-0005-0006-000700080009}",
                "FFFFFFFF-FFFF-FFFF-FFFF-FFFFFFFFFFFF",
                "00000000-0000-0000-0000-000000000000",
                "To be filled by O.E.M.",
                " Default string "
            })
    void whatManyMachinesTellIdentifiesNothing(String told) {
        assertThat(HardwareId.identifiesNothing(told)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {ID, "4c4c4544-0044-1111-8051-b4c04f595231", " {4C4C4544-0044-1111-8051-b4c04f595231}"})
    void anIdIsTheSameHoweverItIsSpelt(String told) {
        assertThat(HardwareId.spelt(told)).isEqualTo(ID);
        assertThat(HardwareId.identifiesNothing(told)).isFalse();
    }

    @Test
    void whatIsNoIdStaysAsItIs() {
        assertThat(HardwareId.spelt("hw-1")).isEqualTo("hw-1");
    }
}
