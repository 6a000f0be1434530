package io.hotfleet.windows;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostNameTest {
    @ParameterizedTest
    @CsvSource({
        "web-1, WEB-1, true",
        "web-1, web-1.contoso.example, true",
        "web-1.a.example, web-1.b.example, false",
        "web-1, web-10, false",
        "FRANKFURT-SQL-C, frankfurt-sql-cluster-01, true",
        "FRANKFURT-SQL-C, frankfurt-sql-cluster-01.contoso.example, true",
        "FRANKFURT-SQL-, frankfurt-sql-cluster-01, false",
        "frankfurt-sql-cluster-01, frankfurt-sql-cluster-02, false",
        "MÜNCHEN-01, münchen-01.contoso.example, true",
        "MÜNCHEN-01, MUNCHEN-01, false"
    })
    void namesOfOneHost(String one, String other, boolean same) {
        assertThat(HostName.mayBeOne(one, other)).isEqualTo(same);
        assertThat(HostName.mayBeOne(other, one)).isEqualTo(same);
        assertThat(!same || HostName.stem(one).equals(HostName.stem(other))).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "MÜNCHEN-01, true",
        "łódź-db.contoso.example, true",
        "ОРЁЛ-01, false",
        "WЕB-01, false",
        "WΕB-01, false",
        "Ð-01, false",
        "ı-01, false",
        "web‐01, false",
        "web\u200b01, false",
        "../web, false"
    })
    void namesThatAreAccepted(String name, boolean accepted) {
        assertThat(name.matches(HostName.SPELLING)).isEqualTo(accepted);
        assertThat(accepted && !name.toUpperCase(Locale.ROOT).matches(HostName.SPELLING))
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "03000200-0400-0500-0006-000700080009, true",
        "00020003-0004-0005-0006-000700080009, true",
        "FFFFFFFF-FFFF-FFFF-FFFF-FFFFFFFFFFFF, true",
        "00000000-0000-0000-0000-000000000000, true",
        "4c4c4544-0051-3210-8052-b4c04f4b3332, false",
        "hw-1, false"
    })
    void idsThatManyMachinesTell(String id, boolean nothing) {
        assertThat(HardwareId.identifiesNothing(id)).isEqualTo(nothing);
    }

    @Test
    void isValidAgreesWithTheRegularExpression() {
        for (char c = 0; c < 0x200; c++) {
            for (String name : List.of("" + c, c + "a", "a" + c, "a".repeat(254) + c, "a".repeat(255) + c)) {
                assertThat(HostName.isValid(name)).as(name).isEqualTo(name.matches(HostName.SPELLING));
            }
        }
        assertThat(HostName.isValid("")).isFalse();
    }
}
