package io.hotfleet.console.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.api.UnitView;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RolloutUnitsTest {
    @ParameterizedTest
    @CsvSource({"0,,,false", "1,,,true", "0,web-1,,true", "0,,HOLD,true"})
    void aUnitIsListedOnlyIfItTakesPart(int machines, String installing, String heldCode, boolean listed) {
        UnitView unit = new UnitView(
                "web-1",
                false,
                0,
                machines,
                0,
                0,
                0,
                0,
                installing,
                false,
                null,
                heldCode,
                null,
                List.of(),
                null,
                null);

        assertThat(RolloutResource.takesPart(unit)).isEqualTo(listed);
    }
}
