package io.hotfleet.cli.command;

import io.hotfleet.report.wording.Language;
import io.hotfleet.stack.Failure;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The language of the output that people read.
@NullMarked
final class LanguageOption {
    @Option(
            names = "--lang",
            paramLabel = "LANGUAGE",
            description = "the language of all output except JSON and CSV: en (the default) or de")
    private @Nullable String code;

    /// @throws Failure if the language is not supported
    Language language() {
        if (code == null) {
            return Language.EN;
        }
        return Language.ofCode(code)
                .orElseThrow(() -> Failure.badInput("--lang must be en or de, not '%s'".formatted(code)));
    }

    /// Null for English, which is the server's default.
    @Nullable
    String forServer() {
        return language() == Language.EN ? null : code;
    }
}
