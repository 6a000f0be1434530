package io.hotfleet.console.page;

import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.client.CallRefused;
import io.hotfleet.rest.client.ServiceUnavailable;
import io.quarkus.qute.TemplateData;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Why a request was rejected. The services write English, so a page explains the problem's type and field in its own
/// language, and shows the message beside them.
///
/// @param problem the last part of the problem's type, such as `window-missing`; empty if there is none
/// @param field the name of the invalid field; empty if the message names none
/// @param message empty if nothing was rejected
/// @param value what the text of a [Mistake] quotes; its kind is then the `problem`
@NullMarked
@TemplateData
public record Rejection(String problem, String field, String message, String value) {
    public static final Rejection NONE = new Rejection("", "", "", "");

    /// The last name in a JSON pointer at the start of a message, such as `/rings/0/name: is missing`, or a parameter.
    private static final Pattern FIELD = Pattern.compile("(?:[\\w/]*/|(?=[a-z]))([A-Za-z]\\w*)(?:/\\d+)?: ");

    private static final Pattern LIST_ITEM = Pattern.compile("[\\w/]*/\\d");

    /// What an English page shows of the message: not the field, which it names itself, and no advice for the command.
    public String reason() {
        return Jargon.removedFrom(withoutField());
    }

    /// Whether the [#reason] omits a part of the message, so that the page adds all of it, folded.
    public boolean isShortened() {
        boolean namesListItem = !field.isEmpty() && LIST_ITEM.matcher(message).lookingAt();
        return namesListItem || !reason().equals(withoutField());
    }

    /// The pointer of the message and the problem's type, by which `forms.js` finds the field.
    public String place() {
        return problem + "/" + (field.isEmpty() ? "" : message.substring(0, message.indexOf(": ")));
    }

    private String withoutField() {
        return field.isEmpty() ? message : FIELD.matcher(message).replaceFirst("");
    }

    public static Rejection of(ServiceUnavailable away) {
        return of("", String.valueOf(away.getMessage()));
    }

    public static Rejection of(CallRefused refused) {
        return of(refused.type(), refused.detail());
    }

    static Rejection of(ProblemException problem) {
        Rejection plain = of(problem.type().urn(), String.valueOf(problem.getMessage()));
        return problem instanceof Mistake mistake
                ? new Rejection(mistake.kind().name(), plain.field, plain.message, mistake.value())
                : plain;
    }

    static Rejection of(String type, String message) {
        Matcher field = FIELD.matcher(message);
        return new Rejection(
                type.substring(type.lastIndexOf(':') + 1), field.lookingAt() ? field.group(1) : "", message, "");
    }
}
