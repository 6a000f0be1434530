package io.hotfleet.domain.diagnostic;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.domain.message.Message;
import io.hotfleet.windows.HostName;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import org.jspecify.annotations.Nullable;

/// Something that the reader of a result should know.
///
/// ```
/// Diagnostic.of(DiagnosticCode.ROLE_UNKNOWN, "wsuss", knownRoles).about(machines).at("fleet.yaml", 12)
/// ```
///
/// @param location absent if no single file is the cause
/// @param machines all that are concerned, although the message names only the first few
/// @param arguments the values of the placeholders in the code's template, by name
/// @param messages the codes of the arguments that are sentences themselves
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Diagnostic(
        DiagnosticCode code,
        Severity severity,
        @Nullable FileLocation location,
        List<String> machines,
        Map<String, String> arguments,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Message> messages) {
    private static final int MACHINES_SHOWN_MAX = 5;
    private static final String MACHINES_SUFFIX = ": {" + DiagnosticCode.MACHINES + "}";

    /// @param line counted from 1; absent for the file as a whole
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record FileLocation(String file, @Nullable Integer line) {
        @Override
        public String toString() {
            return line == null ? file : file + ":" + line;
        }
    }

    public Diagnostic {
        machines = List.copyOf(machines);
        arguments = Collections.unmodifiableMap(new TreeMap<>(arguments));
        messages = messages == null || messages.isEmpty()
                ? Map.of()
                : Collections.unmodifiableMap(new TreeMap<>(messages));
    }

    /// A diagnostic without a location or machines.
    ///
    /// @param values one for each of [DiagnosticCode#argumentNames], in that order
    public static Diagnostic of(DiagnosticCode code, Object... values) {
        List<String> names = code.argumentNames();
        if (names.size() != values.length) {
            throw new IllegalArgumentException(code + " takes the arguments " + names + ", got " + values.length);
        }
        Map<String, String> arguments = new TreeMap<>();
        Map<String, Message> messages = new TreeMap<>();
        for (int i = 0; i < values.length; i++) {
            arguments.put(names.get(i), String.valueOf(values[i]));
            if (values[i] instanceof Message message) {
                messages.put(names.get(i), message);
            }
        }
        return new Diagnostic(code, code.severity(), null, List.of(), arguments, messages);
    }

    public Diagnostic about(String machine) {
        return about(List.of(machine));
    }

    public Diagnostic about(Collection<String> concerned) {
        return new Diagnostic(code, severity, location, List.copyOf(concerned), arguments, messages);
    }

    public Diagnostic in(String file) {
        return new Diagnostic(code, severity, new FileLocation(file, null), machines, arguments, messages);
    }

    public Diagnostic at(String file, int line) {
        return at(new FileLocation(file, line));
    }

    public Diagnostic at(FileLocation place) {
        return new Diagnostic(code, severity, place, machines, arguments, messages);
    }

    /// Whether one of the machines may be the host with this name, by the rules of [HostName#mayBeOne].
    public boolean concerns(String machine) {
        return machines.stream().anyMatch(name -> HostName.mayBeOne(name, machine));
    }

    /// Whether it is shown before the result, because the policy cannot work or a table may be misread.
    public boolean comesFirst() {
        return code == DiagnosticCode.RINGS_LOSE_RELEASES
                || code == DiagnosticCode.EXEMPT_MACHINES_UPDATED
                || code == DiagnosticCode.COLUMN_QUESTION;
    }

    /// One line in English, starting with the location if there is one.
    public String message() {
        return message(UnaryOperator.identity());
    }

    /// @param translate maps an English template to one with the same placeholders in the reader's language
    public String message(UnaryOperator<String> translate) {
        return (location == null ? "" : location + ": ") + text(translate);
    }

    /// The English message without the location.
    public String text() {
        return text(UnaryOperator.identity());
    }

    public static List<String> messages(List<Diagnostic> diagnostics) {
        return diagnostics.stream().map(Diagnostic::message).toList();
    }

    private String text(UnaryOperator<String> translate) {
        String template = translate.apply(code.template());
        if (machines.isEmpty() && template.endsWith(MACHINES_SUFFIX)) {
            template = template.substring(0, template.length() - MACHINES_SUFFIX.length());
        }
        return DiagnosticCode.PLACEHOLDER.matcher(template).replaceAll(placeholder -> {
            String name = placeholder.group(1);
            return Matcher.quoteReplacement(
                    name.equals(DiagnosticCode.MACHINES)
                            ? machinesShown(translate)
                            : arguments.getOrDefault(name, placeholder.group()));
        });
    }

    private String machinesShown(UnaryOperator<String> translate) {
        int hidden = machines.size() - MACHINES_SHOWN_MAX;
        return hidden <= 0
                ? String.join(", ", machines)
                : translate
                        .apply("%s and %s more")
                        .formatted(String.join(", ", machines.subList(0, MACHINES_SHOWN_MAX)), hidden);
    }
}
