package io.hotfleet.cli.doctor;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.cli.doctor.Finding.Result;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// The findings of one run, as text or JSON that can be attached to a bug report.
///
/// The checks put no secret into a finding. But they quote other programs' errors, so everything that is printed also
/// loses control characters, the values of secret variables, and whatever looks like a credential.
final class Findings {
    private static final String HIDDEN = "[hidden]";
    private static final Pattern SECRET_VARIABLE =
            Pattern.compile("(AZURE|HOTFLEET)_.*(SECRET|PASSWORD|TOKEN)|IDENTITY_HEADER");
    /// `user:password@host:port` is the pattern that the message about a malformed proxy variable shows.
    private static final Pattern CREDENTIAL = Pattern.compile("(?<=://)(?!user:password@host:port,)[^/\\s]+(?=@)"
            + "|(?<=--token[= ]|--password[= ])[^\\s']+|eyJ[\\w-]+\\.[\\w-]+\\.[\\w-]*");
    private static final Pattern CONTROL = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}]");

    private final List<Finding> findings = new ArrayList<>();
    private final List<String> secrets;

    Findings(Map<String, String> environment) {
        this.secrets = environment.entrySet().stream()
                .filter(variable -> SECRET_VARIABLE.matcher(variable.getKey()).matches())
                .map(variable -> variable.getValue().strip())
                .filter(value -> !value.isEmpty())
                .sorted(Comparator.comparingInt(String::length).reversed())
                .toList();
    }

    void add(List<Finding> more) {
        more.forEach(finding -> findings.add(
                new Finding(safe(finding.check()), finding.result(), safe(finding.detail()), safe(finding.fix()))));
    }

    boolean anyFailed() {
        return count(Result.FAIL) > 0;
    }

    List<String> lines(String version) {
        int width = findings.stream()
                .mapToInt(finding -> finding.check().length())
                .max()
                .orElse(1);
        String row = "%-7s  %-" + width + "s  %s";
        List<String> lines = new ArrayList<>(List.of(version, ""));
        for (Finding finding : findings) {
            lines.add(row.formatted(finding.result().word(), finding.check(), finding.detail()));
            if (!finding.fix().isEmpty()) {
                lines.add(row.formatted(
                        "",
                        "",
                        (finding.result() == Result.FAIL || finding.result() == Result.WARNING ? "Fix: " : "")
                                + finding.fix()));
            }
        }
        lines.add("");
        long warnings = findings.stream()
                .filter(finding -> finding.result() == Result.WARNING)
                .count();
        lines.add("%d passed%s, %d failed, %d skipped."
                .formatted(
                        count(Result.PASS),
                        warnings == 0 ? "" : " (" + warnings + " with a warning)",
                        count(Result.FAIL),
                        count(Result.SKIPPED)));
        return lines;
    }

    JsonNode json(String version) {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("version", version)
                .put("passed", count(Result.PASS))
                .put("failed", count(Result.FAIL))
                .put("skipped", count(Result.SKIPPED));
        ArrayNode checks = json.putArray("checks");
        for (Finding finding : findings) {
            ObjectNode check = checks.addObject()
                    .put("check", finding.check())
                    .put("result", counted(finding).word())
                    .put("detail", finding.detail());
            if (finding.result() == Result.WARNING) {
                check.put("warning", true);
            }
            if (!finding.fix().isEmpty()) {
                check.put("fix", finding.fix());
            }
        }
        return json;
    }

    private long count(Result result) {
        return findings.stream().filter(finding -> counted(finding) == result).count();
    }

    private static Result counted(Finding finding) {
        return finding.result() == Result.WARNING ? Result.PASS : finding.result();
    }

    private String safe(String text) {
        String safe = text;
        for (String secret : secrets) {
            safe = safe.replace(secret, HIDDEN);
        }
        return CONTROL.matcher(CREDENTIAL.matcher(safe).replaceAll(HIDDEN)).replaceAll("?");
    }
}
