package io.hotfleet.console.page;

import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/// A value that the console itself refuses. A resource only throws it: `forms.js` shows it beside the field, in the
/// page's language, as it shows the refusals of the services.
@NullMarked
public final class Mistake extends ProblemException {
    private static final long serialVersionUID = 1L;

    /// Each has a text `mistake.NAME`, which may quote the value.
    public enum Kind {
        MISSING,
        NOT_WHOLE,
        NOT_DECIMAL,
        NOT_DURATION,
        NOT_DATE,
        NOT_ZONE,
        NOT_KB,
        NOT_ASSIGNMENT,
        NOT_HOST_NAME,
        NOT_ONE_WORD,
        NOT_ONE_LINE,
        NOT_SCHEDULE,
        NO_LETTER,
        NAME_TAKEN,
        NO_SUCH_MACHINE,
        UNKNOWN_WITNESS_HOST,
        ENDS_BEFORE_START,
        OTHER_FLEET,
        RING_WITHOUT_MEMBERS
    }

    private final Kind kind;
    private final String value;

    /// @param pointer a slash and the name of the form's field
    public Mistake(String pointer, Kind kind, String value) {
        super(ProblemType.INVALID, pointer + ": " + Texts.word("mistake", kind, value, Locale.ENGLISH));
        this.kind = kind;
        this.value = value;
    }

    Kind kind() {
        return kind;
    }

    String value() {
        return value;
    }
}
