package io.hotfleet.patch.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.postgres.Database;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.util.IntSummaryStatistics;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A query whose rows arrive 5,000 at a time.
@QuarkusTest
class ManyRowsTest {
    @Inject
    Database database;

    @ParameterizedTest
    @ValueSource(ints = {0, 4_999, 5_000, 5_001, 10_000, 12_345})
    void eachRowArrivesOnce(int rows) {
        IntSummaryStatistics read = new IntSummaryStatistics();

        database.inTransaction(sql -> {
            sql.read("select generate_series(1, $1::int)", row -> read.accept(row.getInteger(0)), rows);
            return null;
        });

        assertThat(read.getCount()).isEqualTo(rows);
        assertThat(read.getSum()).isEqualTo(rows * (rows + 1L) / 2);
    }
}
