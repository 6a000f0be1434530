package io.hotfleet.licensing.image;

import static io.hotfleet.licensing.Rest.json;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.licensing.Rest;
import io.quarkus.test.junit.QuarkusTest;
import java.util.List;
import org.junit.jupiter.api.Test;

@QuarkusTest
class ImageResourceTest {
    private static final String IMAGES = "/api/v1/images";

    @Test
    void anImportedImageIsListedUntilItIsRemovedInAnyCase() {
        List<String> shipped = skus();

        json("[{\"publisher\": \"Contoso\", \"offer\": \"Server\", \"sku\": \"Golden\", \"hotpatch\": true}]")
                .put(IMAGES)
                .then()
                .statusCode(204);
        List<String> imported = skus();
        given().delete(IMAGES + "/contoso/SERVER/golden").then().statusCode(204);

        assertThat(imported).containsAll(shipped).contains("Golden");
        assertThat(skus()).isNotEmpty().isEqualTo(shipped);
    }

    @Test
    void anIncompleteImageIsRejected() {
        assertThat(Rest.problem(json("[{\"sku\": \"golden\"}]").put(IMAGES).then(), 400)
                        .getList("errors.pointer"))
                .containsExactly("/0/publisher", "/0/offer", "/0/hotpatch");
    }

    private static List<String> skus() {
        return Rest.get(IMAGES).getList("items.sku");
    }
}
