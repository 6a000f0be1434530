package io.hotfleet.clusternode;

import io.hotfleet.fixtures.SettingsPage;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class SettingsTest {
    @Test
    void everySettingIsWrittenDownWithItsDefault() {
        SettingsPage.requireEachSettingWithItsDefault(Path.of("../../docs/settings/cluster-node.md"));
    }
}
