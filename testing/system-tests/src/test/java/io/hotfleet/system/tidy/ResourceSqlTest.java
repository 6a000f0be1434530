package io.hotfleet.system.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A REST resource may pass a transaction to a store, but neither contains statements nor runs them. This reads the
/// sources, because ArchUnit does not see the text of a statement.
@Tag("unit")
@Tag("thorough")
class ResourceSqlTest {
    private static final Pattern SQL = Pattern.compile(String.join(
            "|",
            "\"\\s*(?i:select\\s[^\"]*\\bfrom\\s|insert into |update \\w+( \\w+)? set |delete from |with \\w+ as )",
            "\\b(sql|transaction)(\\(\\))?\\s*\\.(rows|list|first|ask|read|send|write)\\(",
            "import (org\\.hibernate\\.reactive|java\\.sql|io\\.hotfleet\\.postgres\\.(Sql|Statements);)",
            "import io\\.vertx\\.(mutiny\\.)?sqlclient\\.(Row|Pool|Tuple)"));

    @Test
    void noResourceContainsSql() {
        List<Path> resources = Sources.files(".java").stream()
                .filter(file -> file.toString().contains("/src/main/")
                        && Sources.text(file).contains("import jakarta.ws.rs.Path;"))
                .toList();

        assertThat(resources)
                .isNotEmpty()
                .filteredOn(file -> SQL.matcher(Sources.text(file)).find())
                .isEmpty();
    }

    @Test
    void statementsAreDistinguishedFromAdvice() {
        assertThat(List.of(
                        "\"\"\"\n select name\n from webhook\"\"\"",
                        "\"update unit u set due = 0\"",
                        "in.sql()\n .write(Tables.STORE)",
                        "import io.vertx.sqlclient.Row;"))
                .allMatch(SQL.asPredicate());
        assertThat(List.of("\"select 2 to 4 rehearsals\"", "new SlotTables(in.sql(), in.fleet()).list()"))
                .noneMatch(SQL.asPredicate());
    }
}
