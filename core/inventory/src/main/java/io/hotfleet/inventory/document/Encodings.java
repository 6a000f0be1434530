package io.hotfleet.inventory.document;

import com.ibm.icu.text.CharsetDetector;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// The encoding of a text file: the form of Unicode that ICU recognises, or else Excel's code page.
///
/// ICU's guess of another code page is not used. It rests on the letters of prose, which a list of servers lacks.
@NullMarked
final class Encodings {
    /// ICU must see the first accent, which may come late in a table. This is a size that every heap can spare.
    static final int SAMPLE_BYTES_MAX = 8 << 20;

    static final Charset CODE_PAGE = Charset.forName("windows-1252");

    private static final Charset UTF_32LE = Charset.forName("UTF-32LE");
    private static final Charset UTF_32BE = Charset.forName("UTF-32BE");

    /// As constants, they are also in a native executable that has no other character sets.
    private static final Map<String, Charset> UNICODE = Map.of(
            "UTF-8", StandardCharsets.UTF_8,
            "UTF-16LE", StandardCharsets.UTF_16LE,
            "UTF-16BE", StandardCharsets.UTF_16BE,
            "UTF-32LE", UTF_32LE,
            "UTF-32BE", UTF_32BE);

    /// ICU rates any bytes as UTF-16 with 10, and a stray zero with 20. It offers UTF-8 only if the bytes fit.
    private static final int CONFIDENCE_MIN = 50;

    private Encodings() {}

    @SuppressWarnings("deprecation") // ICU marks the choice of candidates as internal. The others are slow.
    static Charset of(byte[] sample) {
        CharsetDetector detector = new CharsetDetector().setText(sample);
        for (String name : CharsetDetector.getAllDetectableCharsets()) {
            detector.setDetectableCharset(name, UNICODE.containsKey(name));
        }
        return Arrays.stream(detector.detectAll())
                .filter(match -> match.getName().equals("UTF-8") || match.getConfidence() >= CONFIDENCE_MIN)
                .map(match -> UNICODE.getOrDefault(match.getName(), CODE_PAGE))
                .findFirst()
                .orElse(CODE_PAGE);
    }
}
