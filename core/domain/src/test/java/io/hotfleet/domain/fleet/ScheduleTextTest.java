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
            every night 22:00-02:00 | daily 22:00-02:00
            Sunday morning 2:00-5:00 a.m. | sunday 02:00-05:00
            Saturday evenings 8-11 | saturday 20:00-23:00
            Sat night 10:00-2:00 | saturday 22:00-02:00
            Samstag abends 20:00-23:00 | saturday 20:00-23:00
            Friday after Microsoft Patch Tuesday 21:00-23:00 | patch-tuesday+3 21:00-23:00
            the Sunday following the second Tuesday of the month 01:00 4h | patch-tuesday+5 01:00 4h
            Second Tuesday + 3 days 21:00 2h | patch-tuesday+3 21:00 2h
            Week 4 Saturday 22:00-02:00 | fourth saturday 22:00-02:00
            Sun, week 1 & 3 01:00-05:00 | first sunday 01:00-05:00; third sunday 01:00-05:00
            Sat 2200-0400 | saturday 22:00-04:00
            Sat - 22:00-04:00 | saturday 22:00-04:00
            Sundays between 1 AM and 5 AM | sunday 01:00-05:00
            2 AM - 5 AM on Sundays | sunday 02:00-05:00
            Saturday 10 PM to 4 AM Sunday | saturday 22:00-04:00
            Fri 22:00-02:00 Sat 20:00-23:00 | friday 22:00-02:00; saturday 20:00-23:00
            1Month Second Tuesday Offset3 21:00 3h30m | patch-tuesday+3 21:00 3h30m
            Month Third Tuesday Offset-2 21:00 3h | patch-tuesday+5 21:00 3h
            1Week Saturday,Sunday 01:00 3h | saturday, sunday 01:00 3h
            Occurs every 1 weeks on Friday effective 3/1/2024 10:00 PM 4h | friday 22:00 4h
            Occurs 4 day(s) after the Second Tuesday of every 1 month(s) 22:00 4h | patch-tuesday+4 22:00 4h
            Fri 02:00-04:00 EST | friday 02:00-04:00 America/New_York
            Fri 02:00-04:00 (UTC-08:00) Pacific Time (US & Canada) | friday 02:00-04:00 America/Los_Angeles
            Fri 02:00-04:00 (UTC+01:00) Amsterdam, Berlin, Bern, Rom, Stockholm, Wien | friday 02:00-04:00 Europe/Berlin
            Fri 02:00-04:00 (UTC+00:00) Dublin, Edinburgh, Lisbon, London | friday 02:00-04:00 Europe/London
            Fri 02:00-04:00 (UTC) Coordinated Universal Time | friday 02:00-04:00 UTC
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
            Sat night 01:00-04:00 | does not fit the start
            Sat night 1-4 | does not fit the start
            Sun morning 22:00-02:00 | does not fit the start
            Week 5 Sat 22:00-04:00 | 1 to 4
            Week 2 3rd Sat 22:00-04:00 | different days
            2Weeks Saturday 22:00 3h | not supported
            1Month day23 22:00 3h | not supported
            Month Third Saturday Offset1 22:00 3h | from a Tuesday
            Occurs the Last Sunday of every 3 months 22:00 3h | not supported
            Sat 22:00-04:00 CST | not a time zone
            Sat 22:00-04:00 IST | not a time zone
            Sat 22:00-04:00 (UTC+05:00) Berlin | not a time zone
            Sat 10-2 | AM or PM
            Sat 22:00 | a window such as
            Sat 22:00-22:00 | from 1 minute
            Sat 25:00-04:00 | not a time of day
            Sat 22:00-04:00 except December | not a time zone
            Sat, Sun 22:00 to Mon 04:00 | one first day
            Sat 22:00 1h UTC; Sun 22:00 1h CET | same time zone
            daily 00:00-24:00 | more than 168 hours; for any time, write daily 00:00-23:59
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
