package io.hotfleet.domain.fleet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScheduleTextTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Sa 22:00-04:00 Uhr | saturday 22:00-04:00
            Sonntags von 1 bis 5 Uhr | sunday 01:00-05:00
            saturday 22:00 6 W. Europe Standard Time | saturday 22:00 6h Europe/Berlin
            saturday 22:00 6 MET | saturday 22:00 6h MET
            saturday 22:00 6h -04:00 | saturday 22:00 6h -04:00
            Sun 1:00-5:00 America/Denver | sunday 01:00-05:00 America/Denver
            Sat 10-2 a.m. (Eastern Time) | saturday 22:00-02:00 America/New_York
            Thurs 8-11pm | thursday 20:00-23:00
            Fri 8 PM - midnight | friday 20:00-00:00
            Sat 00:00-24:00 | saturday 00:00-00:00+1d
            Fri 18:00 to Mon 06:00 | friday 18:00-06:00+3d
            Wed/Fri 09:00 for 3 h 55 min | wednesday, friday 09:00 3h55m
            Wed 09:00 1.5 hours and Sun 22-4 | wednesday 09:00 1h30m; sunday 22:00-04:00
            1st and 3rd Sat 22:00 45m | first saturday 22:00 45m; third saturday 22:00 45m
            jeden 3. Mittwoch im Monat 20:00-23:00 | third wednesday 20:00-23:00
            Patch Tuesday + 3 22:00 6 | patch-tuesday+3 22:00 6h
            2nd Saturday after Patch Tuesday 22:00 6 | patch-tuesday+11 22:00 6h
            täglich 02:00-04:00 | daily 02:00-04:00
            """)
    void readsWhatPeopleWrite(String written, String meant) {
        assertThat(Window.parse(written).text()).isEqualTo(meant);
        assertThat(Window.parse(meant)).isEqualTo(Window.parse(written));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            every second Saturday 22:00-04:00 | may count weeks
            every other Sat 22:00-04:00 | is not a day
            last Sat, Sun 22:00-04:00 | say which
            monthly Sat 22:00-04:00 | say which
            5th Sat 22:00-04:00 | is not a day
            Sat night 01:00-04:00 | is not a day
            Sat 10-2 | AM or PM
            Sat 22:00 | a window such as
            Sat 22:00-22:00 | from 1 minute
            Sat 25:00-04:00 | not a time of day
            Sat 22:00-04:00 except December | not a time zone
            Sat, Sun 22:00 to Mon 04:00 | one first day
            Sat 22:00 1h UTC; Sun 22:00 1h CET | same time zone
            daily 00:00-24:00 | more than 168 hours
            patch-tuesday+28 22:00 1h | at most 27 days
            """)
    void refusesWhatItWouldHaveToGuess(String written, String cause) {
        assertThatThrownBy(() -> Window.parse(written))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(cause);
    }

    @Test
    void storedWindowsOfEarlierVersionsStayAsTheyAre() {
        for (String stored : List.of("saturday 22:00 6 Europe/Berlin", "patch-tuesday+3 22:00:30 168 +02:00")) {
            assertThat(MaintenanceWindow.parse(stored).text()).isEqualTo(stored);
        }
        assertThat(Window.parse("Sat 22:00-04:00").resolve().text()).isEqualTo("saturday 22:00 6 UTC");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            third wednesday 22:00-04:00 Europe/Berlin | 3. Mittwoch 22:00-04:00 Europe/Berlin
            last sunday 01:00 90m | letzter Sonntag 01:00 1h30m
            daily 02:00-04:00 | täglich 02:00-04:00
            wed, fri 09:00 3h; patch-tuesday+3 22:00-04:00 | Mittwoch, Freitag 09:00 3h; Patchday+3 22:00-04:00
            saturday 22:00 6 UTC | Samstag 22:00 6h UTC
            weekend | weekend
            """)
    void isWordedInGermanAsItCanBeEntered(String written, String german) {
        Window window = Window.parse(written);
        assertThat(window.words().text(Locale.GERMAN, ZoneOffset.UTC)).isEqualTo(german);
        assertThat(window.words()).hasToString(window.text());
        assertThat(Window.parse(german)).isEqualTo(window);
    }
}
