package io.hotfleet.domain.fleet;

import io.hotfleet.domain.time.WindowsZones;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The names that people and Windows give to time zones.
///
/// An abbreviation such as EST means the region's clock in every season. Those that commonly name two different
/// clocks are left out: CST, IST, BST, MST (Denver or Phoenix) and AEST (Sydney or Brisbane).
@NullMarked
public final class ZoneNames {
    private static final String COMMON = """
            America/New_York=EST,EDT,EST/EDT
            America/Chicago=CDT,CST/CDT
            America/Denver=MDT,MST/MDT
            America/Los_Angeles=PST,PDT,PST/PDT
            America/Anchorage=AKST,AKDT
            Pacific/Honolulu=HST
            CET=CEST,MEZ,MESZ,CET/CEST,MEZ/MESZ,Central European Time,Central European Summer Time
            EET=EEST,EET/EEST,Eastern European Time
            Europe/London=GMT/BST,UK,UK time,British Summer Time
            Africa/Johannesburg=SAST
            Asia/Singapore=SGT
            Asia/Hong_Kong=HKT
            Asia/Tokyo=JST
            Asia/Seoul=KST
            Australia/Perth=AWST
            Australia/Sydney=AEDT,AEST/AEDT
            Pacific/Auckland=NZST,NZDT
            UTC=Coordinated Universal Time,Koordinierte Weltzeit,Greenwich Mean Time
            """;
    /// As Windows displays a zone: `(UTC+01:00) Amsterdam, Berlin` or `(UTC-08:00) Pacific Time (US & Canada)`.
    private static final Pattern DISPLAYED =
            Pattern.compile("\\((?:UTC|GMT)([-+](?:0[0-9]|1[0-4]):[0-5][0-9])?\\) ?([^()]+?)(?: \\(USA? .*\\))?");

    private static final Instant OFFSETS_AS_OF = Instant.parse("2026-01-01T00:00:00Z");
    private static final Map<String, String> IDS = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    private static final Map<String, String> CITIES = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    static {
        ZoneId.getAvailableZoneIds().forEach(id -> IDS.put(id, id));
        WindowsZones.IANA.forEach(IDS::putIfAbsent);
        WindowsZones.IANA.values().stream()
                .filter(id -> id.contains("/") && !id.startsWith("Etc"))
                .forEach(id -> CITIES.put(id.substring(id.lastIndexOf('/') + 1).replace('_', ' '), id));
        for (String region : List.of("Pacific", "Mountain", "Central", "Eastern")) {
            Stream.of(region, region + " Time", region + " Daylight Time", "US " + region, region.charAt(0) + "T")
                    .forEach(name -> IDS.put(name, WindowsZones.toIana(region + " Standard Time")));
        }
        COMMON.lines()
                .map(line -> List.of(line.split("[=,]", -1)))
                .forEach(names -> names.stream().skip(1).forEach(name -> IDS.put(name, names.getFirst())));
    }

    private ZoneNames() {}

    /// Only for the large cities after which zones are named.
    public static Optional<String> ofCity(String city) {
        return Optional.ofNullable(CITIES.get(city));
    }

    /// Any other text is returned as it is.
    static String toId(String written) {
        Matcher displayed = DISPLAYED.matcher(written);
        return displayed.matches() ? ofPlaces(displayed).orElse(written) : IDS.getOrDefault(written, written);
    }

    /// The zone of one of the listed places, provided that it has the stated offset. The offset alone would lose
    /// daylight saving time.
    private static Optional<String> ofPlaces(Matcher displayed) {
        ZoneOffset offset = ZoneOffset.of(Objects.toString(displayed.group(1), "Z"));
        List<String> places = List.of(displayed.group(2).replace(' ', '_').split(",_?", -1));
        Stream<String> ofCities = Stream.concat(WindowsZones.IANA.values().stream(), IDS.values().stream())
                .filter(id -> places.contains(id.substring(id.lastIndexOf('/') + 1)));
        return Stream.concat(Stream.ofNullable(IDS.get(displayed.group(2))), ofCities)
                .filter(id -> ZoneId.of(id)
                        .getRules()
                        .getStandardOffset(OFFSETS_AS_OF)
                        .equals(offset))
                .findFirst();
    }
}
