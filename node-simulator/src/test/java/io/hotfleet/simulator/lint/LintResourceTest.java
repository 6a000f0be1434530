package io.hotfleet.simulator.lint;

import static io.restassured.RestAssured.given;
import static org.hamcrest.Matchers.equalTo;

import io.hotfleet.inventory.lint.Templates;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.specification.RequestSpecification;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@QuarkusTest
class LintResourceTest {
    @Test
    void everyMachineMayHaveAFileOfItsOwn() {
        RequestSpecification request = given();
        for (int n = 0; n <= 1_000; n++) {
            request.multiPart("files", "web-%d.json".formatted(n), text(Templates.template(Templates.GOOD)));
        }

        request.post("/api/v1/lints").then().statusCode(200).body("resources", equalTo(1_001));
    }

    /// All forms are read by the same reader, whoever asks for them.
    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(nullValues = "-", textBlock = """
        lints, multipart/form-data, -
        lints, multipart/form-data; boundary=x, -
        lints, multipart/form-data; boundary=x, nothing
        lints, multipart/form-data; boundary=x, '--x%nContent-Disposition: form-data; name="files"%n%nand no end'
        lints, multipart/form-data; boundary=x, '--x%nContent-Disposition: form-data%n%nwithout a name%n--x--%n'
        lints, multipart/form-data; boundary=x, '--x%nContent-Disposition%n%n%n--x--%n'
        lints, multipart/form-data; boundary=x, '--x%n%n%n--x--%n'
        checks, multipart/form-data; boundary=x, '--x%nContent-Disposition: form-data; name="files"%n%nand no end'
        rehearsals, multipart/form-data; boundary=x, nothing
        """)
    void aFormThatIsNoneIsRefused(String path, String type, String body) {
        String sent = body == null ? "" : body.replace("%n", "\r\n");

        given().header("Content-Type", type)
                .body(text(sent))
                .post("/api/v1/" + path)
                .then()
                .statusCode(400)
                .contentType("application/problem+json");
    }

    private static byte[] text(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
