package io.hotfleet.domain;

import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// The syntax of a Knowledge Base number, such as `KB5066835`.
@NullMarked
public final class Kb {
    public static final String SYNTAX = "KB[0-9]{4,8}";
    public static final Pattern PATTERN = Pattern.compile(SYNTAX);

    private Kb() {}

    public static boolean isValid(String text) {
        return PATTERN.matcher(text).matches();
    }
}
