package io.hotfleet.console.page;

import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.client.CallRefused;
import io.hotfleet.rest.client.ServiceUnavailable;
import io.quarkus.qute.TemplateData;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Why a request was rejected. The services write English, so a page explains the problem's type and field in its own
/// language, and shows the message beside them.
///
/// @param problem the last part of the problem's type, such as `window-missing`; empty if there is none
/// @param field the name of the invalid field; empty if the message names none
/// @param message empty if nothing was rejected
@NullMarked
@TemplateData
public record Rejection(String problem, String field, String message) {
    public static final Rejection NONE = new Rejection("", "", "");

    /// The last name in a JSON pointer at the start of a message, such as `/rings/0/name: is missing`.
    private static final Pattern FIELD = Pattern.compile("[\\w/]*/([A-Za-z]\\w*)(?:/\\d+)?: ");

    /// The console has its own words and forms for these, while their messages may advise the command's options.
    private static final Set<String> OF_FILES = Set.of("fleet-invalid", "fleet-differs", "window-missing");

    private static final Pattern OPTION = Pattern.compile("(^| )--[a-z]");

    /// Whether the message is written for users of the command, so that a page folds it.
    public boolean advisesOption() {
        return OF_FILES.contains(problem) && OPTION.matcher(message).find();
    }

    public static Rejection of(ServiceUnavailable away) {
        return of("", String.valueOf(away.getMessage()));
    }

    public static Rejection of(CallRefused refused) {
        return of(refused.type(), refused.detail());
    }

    static Rejection of(ProblemException problem) {
        return of(problem.type().urn(), String.valueOf(problem.getMessage()));
    }

    static Rejection of(String type, String message) {
        Matcher field = FIELD.matcher(message);
        return new Rejection(
                type.substring(type.lastIndexOf(':') + 1), field.lookingAt() ? field.group(1) : "", message);
    }
}
