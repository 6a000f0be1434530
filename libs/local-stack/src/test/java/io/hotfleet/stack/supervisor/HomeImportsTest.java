package io.hotfleet.stack.supervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.vendor.AzureImage;
import io.hotfleet.inventory.vendor.Section;
import io.hotfleet.inventory.vendor.VendorDocument;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.postgres.DatabaseAddress;
import io.hotfleet.stack.postgres.Encryption;
import io.hotfleet.stack.postgres.PostgresServer;
import io.hotfleet.stack.postgres.ServiceDatabases;
import io.hotfleet.stack.process.Child;
import io.hotfleet.stack.process.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HomeImportsTest {
    private static final Path FIRST_SCHEMA =
            Path.of("../../patch-service/src/main/resources/db/migration/V1__release.sql");
    private static final String RELEASE = """
            insert into release (product, kb, month, release_date, kind, planned, restart, track, imported)
            values ('windows-server-2025', '%s', '2031-02', '2031-02-11', 'CUMULATIVE', true, 'ALWAYS', 'BREAKS', %b);""";

    private final List<String> messages = new ArrayList<>();
    private Home home;
    private HomeImports imports;

    @BeforeEach
    void chooseHome(@TempDir Path parent) {
        home = new Home(parent.resolve("home"), parent);
        imports = new HomeImports(home, Optional.empty(), messages::add);
    }

    @Test
    void readingAHomeThatDoesNotExistCreatesNothing() {
        assertThat(imports.read().isEmpty()).isTrue();
        assertThat(home.folder()).doesNotExist();
    }

    @Test
    void concurrentImportsLoseNothingAndStartNoDatabase() {
        IntStream.range(0, 16).parallel().forEach(number -> imports.add(_ -> image("sku-" + number)));

        assertThat(imports.read().rows(Section.IMAGES)).hasSize(16);
        assertThat(home.database()).doesNotExist();
        assertThat(messages).isEmpty();
    }

    @Test
    void aRejectedImportLeavesTheEarlierOnes() {
        imports.add(_ -> image("first"));

        assertThatThrownBy(() -> imports.add(_ -> {
                    throw new InvalidInput("file", "conflict");
                }))
                .isInstanceOf(InvalidInput.class);
        assertThat(imports.read().json()).isEqualTo(image("first").json());
    }

    @Test
    void aDamagedFileIsAnErrorAndNotAnEmptyCatalogue() throws IOException {
        imports.add(_ -> image("first"));
        Files.writeString(home.folder().resolve("vendor/pending.json"), "{");

        assertThatThrownBy(imports::read).isInstanceOf(Failure.class).hasMessageContaining("pending.json");
    }

    @Test
    void anUnavailableExternalDatabaseCausesAWarning() {
        DatabaseAddress closed = new DatabaseAddress("127.0.0.1", Ports.free(), "user", "secret", Encryption.NONE);
        HomeImports external = new HomeImports(home, Optional.of(closed), messages::add);

        assertThat(external.read().isEmpty()).isTrue();
        assertThat(messages).singleElement().asString().startsWith("warning: ").doesNotContain("secret");
    }

    @Test
    @Tag("service")
    void importsOfAnEarlierReleaseAreCopiedOnceAfterEachRunOfThatRelease() throws Exception {
        runEarlierRelease(Files.readString(FIRST_SCHEMA)
                + RELEASE.formatted("KB9000001", true)
                + RELEASE.formatted("KB9000002", false));

        assertThat(kbs(imports)).containsExactly("KB9000001");
        assertThat(kbs(imports)).containsExactly("KB9000001");
        assertThat(messages)
                .filteredOn(line -> line.startsWith("starting PostgreSQL"))
                .hasSize(1);

        List<String> overTheNetwork = runEarlierRelease(RELEASE.formatted("KB9000003", true));

        assertThat(kbs(imports)).containsExactly("KB9000001", "KB9000003").isEqualTo(overTheNetwork);
    }

    /// @return what another home sees meanwhile, with this database as its external one
    private List<String> runEarlierRelease(String sql) throws SQLException, InterruptedException {
        PostgresServer server = PostgresServer.prepare(home.prepare(), home.records(), Ports.free(), _ -> {});
        Child process = server.start(_ -> {});
        DatabaseAddress admin = server.admin();
        try {
            ServiceDatabases.prepare(admin, home.secrets(), "");
            try (Connection connection = DriverManager.getConnection(
                            "jdbc:postgresql://" + admin.shown() + "/patch", admin.user(), admin.password());
                    Statement statement = connection.createStatement()) {
                statement.execute(sql);
            }
            Home other = new Home(home.folder().resolveSibling("other"), home.checkout());
            return kbs(new HomeImports(other, Optional.of(admin), messages::add));
        } finally {
            process.signal();
            process.awaitEnd();
        }
    }

    private static List<String> kbs(HomeImports imports) {
        return imports.read().rows(Section.RELEASES).stream().map(Release::kb).toList();
    }

    private static VendorDocument image(String sku) {
        return VendorDocument.EMPTY.with(Section.IMAGES, List.of(new AzureImage("publisher", "offer", sku, true)));
    }
}
