package io.hotfleet.domain.message;

import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/// Makes a program independent of the computer's locale.
///
/// Java takes the digits and separators of `String.formatted`, and the texts of many libraries, from the default
/// locale. Hotfleet's texts are English unless a user chooses a language, and the code for those names its locale.
@NullMarked
public final class ProgramLocale {
    private ProgramLocale() {}

    /// A program that formats texts calls this when it starts.
    public static void apply() {
        Locale.setDefault(Locale.ENGLISH);
    }
}
