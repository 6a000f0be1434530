package io.hotfleet.simulator;

import io.hotfleet.fixtures.AccessWalk;
import io.hotfleet.fixtures.AskedForTokens;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import org.junit.jupiter.api.Test;

@QuarkusTest
@TestProfile(AskedForTokens.class)
class AccessTest {
    @Test
    void everyOperationAsksWhoCalls() {
        try (AccessWalk walk = new AccessWalk("node-simulator")) {
            walk.requireARowForEveryOperation();
            walk.requireAValidToken();
            walk.requireTheRolesOfTheTable();
            System.out.println(walk);
            walk.requireListsWithoutOthers("{\"nodes\": [{\"names\": \"a\"}]}", "fleet");
        }
    }
}
