package io.hotfleet.simulator.fleet.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import org.junit.jupiter.api.Test;

class InputFormTest {
    private static final InputForm OFFER = InputForm.offer("KB1");

    @Test
    void responsesHaveTheSignatureUnderBothNames() {
        JsonNode response = JsonMapper.builder().findAndAddModules().build().valueToTree(OFFER);

        assertThat(response.path("signature").asText()).isEqualTo("intact");
        assertThat(response.path("seal").asText()).isEqualTo("intact");
    }

    @Test
    void theLogIsWrittenWithOneNameAndReadWithEither() {
        assertThat(OFFER.json()).contains("signature").doesNotContain("seal");
        assertThat(InputForm.read(OFFER.json())).isEqualTo(OFFER);
        assertThat(InputForm.read(OFFER.json().replace("signature", "seal"))).isEqualTo(OFFER);
    }
}
