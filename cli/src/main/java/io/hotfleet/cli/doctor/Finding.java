package io.hotfleet.cli.doctor;

import java.util.Locale;

/// The outcome of one check.
///
/// @param check a stable name, such as `azure.sign-in`
/// @param fix what to do about a failure, or how to enable a skipped check; empty if there is nothing to do
record Finding(String check, Result result, String detail, String fix) {
    enum Result {
        PASS,
        /// Counts as passed, so that it changes neither the exit code nor the results that programs know.
        WARNING,
        FAIL,
        SKIPPED;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    static Finding pass(String check, String detail) {
        return new Finding(check, Result.PASS, detail, "");
    }

    static Finding warning(String check, String detail, String fix) {
        return new Finding(check, Result.WARNING, detail, fix);
    }

    static Finding fail(String check, String detail, String fix) {
        return new Finding(check, Result.FAIL, detail, fix);
    }

    static Finding skipped(String check, String detail, String fix) {
        return new Finding(check, Result.SKIPPED, detail, fix);
    }

    /// The exception's message as a sentence.
    static String sentence(Exception failure) {
        String message = failure.getMessage();
        if (message == null || message.isBlank()) {
            return "No connection (" + failure.getClass().getSimpleName() + ").";
        }
        // Names such as patch-service and az keep their case.
        boolean startsWithName = message.matches("(?s)(az |\\S*[-./]\\w).*");
        return (startsWithName ? message : message.substring(0, 1).toUpperCase(Locale.ROOT) + message.substring(1))
                + (message.endsWith(".") ? "" : ".");
    }
}
