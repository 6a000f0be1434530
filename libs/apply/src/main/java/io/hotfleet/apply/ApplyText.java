package io.hotfleet.apply;

import io.hotfleet.domain.apply.ApplyResult;
import io.hotfleet.domain.apply.Change;
import io.hotfleet.domain.apply.ChangePreview;
import io.hotfleet.domain.apply.ChangeWords;
import io.hotfleet.domain.apply.FleetPause;
import io.hotfleet.domain.apply.GroupProposal;
import io.hotfleet.domain.apply.NextUpdate;
import io.hotfleet.domain.apply.Review;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.domain.fleet.FleetProblem;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.TimeText;
import io.hotfleet.domain.ring.RingMembers;
import io.hotfleet.report.section.Fold;
import io.hotfleet.report.section.WarningDigest;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The result of `apply` as text. Risks and changes never move behind the [Fold].
public final class ApplyText {

    private static final int NAMES_SHOWN_MAX = 3;
    private static final int GROUPS_SHOWN_MAX = 10;
    private static final int EDITS_SHOWN_MAX = 20;

    /// More updates than this are cut to the first `NEXT_SHOWN`.
    private static final int NEXT_MAX = 8;

    private static final int NEXT_SHOWN = 4;
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern(
                    "EEE yyyy-MM-dd HH:mm 'UTC'", Locale.ENGLISH)
            .withZone(ZoneOffset.UTC);

    private final @Nullable ZoneId zone;

    /// @param zone the reader's; without one, times keep the format that programs may parse
    public ApplyText(@Nullable ZoneId zone) {
        this.zone = zone;
    }

    public String render(ApplyResult result) {
        List<String> lines = new ArrayList<>();
        List<String> alerts = result.diagnostics().stream()
                .filter(Diagnostic::comesFirst)
                .map(Diagnostic::message)
                .toList();
        List<String> warnings =
                result.warnings().stream().filter(one -> !alerts.contains(one)).toList();
        first(
                lines,
                result.dryRun() ? "Check before you apply this:" : "Check what was applied:",
                result.review().risks());
        alerts.forEach(alert -> lines.add("Warning: " + alert + "\n"));
        lines.add(headline(result));
        result.changes().stream()
                .filter(change -> !(result.created() && change.action() == Change.Action.ADD))
                .forEach(change -> {
                    lines.add("  " + change(change));
                    ChangeWords.openings(change, result.at()).ifPresent(next -> lines.add("    " + words(next)));
                });
        edits(
                lines,
                result,
                true,
                "These stay as they are. To take the value of the files, add --overwrite-edit NAME:");
        if (result.dryRun()) {
            edits(lines, result, false, "The files replace these. To keep one, add --keep-edit NAME:");
            result.review().leavingMembers().stream()
                    .findFirst()
                    .filter(_ -> result.changes().stream().anyMatch(Change::addsMachines))
                    .ifPresent(member -> lines.add(
                            "\nIf a new machine takes the place of one that leaves, --renamed %s=NEW gives it the same groups, holds and edits."
                                    .formatted(member)));
        }
        ChangePreview effect = result.review().effect();
        if (effect != null) {
            lines.add("\nEffect on the plan:");
            effect.summary().forEach(line -> lines.add("  " + words(line.words()) + "."));
        }
        if (result.simulated()) {
            lines.add("Its clock shows %s, and skips ahead while the fleet is running.".formatted(time(result.at())));
        }
        if (result.withoutWindow() > 0) {
            lines.add("No maintenance window protects %s%s."
                    .formatted(
                            counted(result.withoutWindow(), "machine"),
                            result.dryRun() ? "; applying this requires --any-time" : ""));
        }
        lines.add("");
        List<NextUpdate> shown = IntStream.range(0, result.next().size())
                .filter(index -> result.next().size() <= NEXT_MAX
                        || index < NEXT_SHOWN
                        || isAlwaysShown(result.next().get(index), result))
                .mapToObj(result.next()::get)
                .toList();
        lines.addAll(next(result, shown));
        if (!result.rings().isEmpty()) {
            lines.add("\nRings:");
            result.rings().forEach(ring -> lines.add("  " + ring(ring)));
        }
        List<GroupProposal> open = result.proposedGroups().stream()
                .filter(group -> group.lacksAnswer() || result.dryRun())
                .sorted(Comparator.comparing(group -> !group.lacksAnswer()))
                .toList();
        if (!open.isEmpty()) {
            lines.add(
                    "\nThe servers of a proposed group take turns, and the others may restart together. To change that, add --decline-group NAME or --accept-group NAME:");
            open.stream().limit(GROUPS_SHOWN_MAX).forEach(group -> lines.add("  " + group.line()));
            if (open.size() > GROUPS_SHOWN_MAX) {
                lines.add("  and %d more, which --json lists".formatted(open.size() - GROUPS_SHOWN_MAX));
            }
        }
        WarningDigest digest = WarningDigest.afterAlerts(result.warnings(), result.diagnostics());
        if (!warnings.isEmpty()) {
            lines.add(
                    result.created()
                            ? "\nWarnings:"
                            : "\nWarnings about these files only (the fleet may have stored facts that they omit, such as a"
                                    + " witness host):");
            digest.lines().forEach(warning -> lines.add("  " + warning));
        }

        lines.add("");
        lines.add(state(result));
        if (!digest.complete() || shown.size() < result.next().size()) {
            lines.add("\n" + Fold.line());
        }
        if (!digest.complete()) {
            lines.add("\nAll warnings:");
            warnings.forEach(warning -> lines.add("  " + warning));
        }
        if (shown.size() < result.next().size()) {
            lines.add("\nAll updates:");
            lines.addAll(updates(result, result.next()));
        }
        return String.join("\n", lines) + "\n";
    }

    /// For example `a, b, c and 2 more`.
    public static String names(List<String> names, int count) {
        return names(names, count, NAMES_SHOWN_MAX);
    }

    private static String names(List<String> names, int count, int shownMax) {
        List<String> shown = names.subList(0, Math.min(names.size(), shownMax));
        return String.join(", ", shown)
                + (count > shown.size() ? String.format(Locale.ENGLISH, " and %,d more", count - shown.size()) : "");
    }

    private static String ring(RingMembers ring) {
        return "%s: %s%s%s"
                .formatted(
                        ring.ring(),
                        counted(ring.machines(), "machine"),
                        ring.batches() > 1 ? " in " + ring.batches() + " batches" : "",
                        ring.names().isEmpty()
                                ? ""
                                : " ("
                                        + names(
                                                ring.names(),
                                                ring.machines(),
                                                ring.machines() > RingMembers.NAMES_MAX
                                                        ? NAMES_SHOWN_MAX
                                                        : RingMembers.NAMES_MAX)
                                        + ")");
    }

    private static String headline(ApplyResult result) {
        boolean reviewed = !result.review().equals(Review.NONE);
        String verb = result.created() ? "created" : "updated";
        return "%s %s %s: %s, %s."
                .formatted(
                        result.simulated() ? "Simulated fleet" : "Fleet",
                        result.fleet(),
                        !result.changed() ? "is unchanged" : result.dryRun() ? "would be " + verb : "was " + verb,
                        counted(
                                reviewed
                                        ? result.review().machines()
                                        : result.machines() + extra(result, Change.Subject.MACHINE),
                                "machine"),
                        counted(
                                reviewed
                                        ? result.review().clusters()
                                        : result.clusters() + extra(result, Change.Subject.CLUSTER),
                                "cluster"));
    }

    /// How many stay in the fleet although the files do not list them.
    private static int extra(ApplyResult result, Change.Subject subject) {
        return result.changes().stream()
                .filter(change -> change.subject() == subject && change.action() == Change.Action.EXTRA)
                .mapToInt(Change::count)
                .sum();
    }

    private void first(List<String> lines, String heading, List<FleetProblem.Text> notes) {
        if (!notes.isEmpty()) {
            lines.add(heading);
            notes.forEach(note -> lines.add("  " + words(note.words()) + "."));
            lines.add("");
        }
    }

    private String words(Message message) {
        return message.text(Locale.ENGLISH, zone == null ? ZoneOffset.UTC : zone);
    }

    private void edits(List<String> lines, ApplyResult result, boolean kept, String heading) {
        List<Review.Conflict> conflicts = result.review().conflicts().stream()
                .filter(conflict -> conflict.kept() == kept)
                .toList();
        if (conflicts.isEmpty()) {
            return;
        }
        lines.add("\n" + heading);
        conflicts.stream()
                .limit(EDITS_SHOWN_MAX)
                .forEach(conflict -> lines.add("  %s  %s"
                        .formatted(conflict.id(), words(conflict.subject().words()))));
        if (conflicts.size() > EDITS_SHOWN_MAX) {
            lines.add("  and %d more, which --json lists".formatted(conflicts.size() - EDITS_SHOWN_MAX));
        }
    }

    private String change(Change change) {
        if (change.subject() == Change.Subject.POLICY) {
            return ofPolicy(change);
        }
        String subject = change.subject().name().toLowerCase(Locale.ROOT);
        int namesMax = "ring".equals(change.field()) ? Change.NAMES_MAX : NAMES_SHOWN_MAX;
        String which = change.names().isEmpty()
                ? subject
                : "%s (%s)"
                        .formatted(counted(change.count(), subject), names(change.names(), change.count(), namesMax));
        String from = value(change, change.from(), change::oldValue);
        String to = value(change, change.to(), change::newValue);
        if (change.action() == Change.Action.KEEP && "cluster".equals(change.field())) {
            return "= %s: still in the cluster, although the files omit that; --prune takes them out".formatted(which);
        }
        Message members = change.members();
        String whole = members == null ? which : which + ": " + words(members);
        return switch (change.action()) {
            case ADD -> "+ " + whole;
            case REMOVE -> "- " + whole;
            case CHANGE ->
                "~ %s: %s%s".formatted(which, change.field(), change.hasValues() ? " " + from + " -> " + to : "");
            case KEEP ->
                "= %s: %s stays as reported%s"
                        .formatted(
                                which, change.field(), change.hasValues() ? ", " + from + "; the files say " + to : "");
            case EXTRA -> "? %s: not in the files, but still in the fleet; --prune removes them".formatted(which);
        };
    }

    /// Apart from windows, values keep the spelling of a fleet file.
    private String value(Change change, @Nullable String text, Supplier<Message> inWords) {
        if ("window".equals(change.field())) {
            return words(inWords.get());
        }
        boolean isFact = change.subject() == Change.Subject.MACHINE
                && change.field() != null
                && Fact.named(change.field()) != null;
        return Objects.toString(text, isFact ? Facts.UNKNOWN : "none");
    }

    private String ofPolicy(Change change) {
        if (change.action() == Change.Action.KEEP) {
            return "= policy: %s stays %s, because the files omit it; to change it, state `%s: %s`"
                    .formatted(change.field(), change.from(), change.field(), change.to());
        }
        String setting = words(change.setting());
        return change.hasValues()
                ? "~ policy: %s: %s -> %s".formatted(setting, words(change.oldValue()), words(change.newValue()))
                : "~ policy: " + setting;
    }

    private static boolean isAlwaysShown(NextUpdate next, ApplyResult result) {
        Instant notBefore = next.notBefore();
        return next.uninstall() || notBefore == null || isAtOnce(notBefore, result);
    }

    /// The scheduler may have decided the present minute already, so the next one is also at once.
    private static boolean isAtOnce(Instant time, ApplyResult result) {
        return !time.isAfter(result.at().plusSeconds(60));
    }

    private List<String> next(ApplyResult result, List<NextUpdate> shown) {

        if (result.next().isEmpty()) {
            return List.of("No update in the catalogue is due. The next Patch Tuesday is %s."
                    .formatted(result.nextPatchTuesday()));
        }
        List<String> lines = new ArrayList<>();
        lines.add(result.paused() == null ? "Next:" : "Next, once the fleet is resumed:");
        lines.addAll(updates(result, shown));
        List<NextUpdate> later =
                result.next().stream().filter(next -> !shown.contains(next)).toList();
        if (!later.isEmpty()) {
            lines.add("  Later: %s, with %s"
                    .formatted(
                            counted(
                                    later.stream()
                                            .mapToInt(NextUpdate::machines)
                                            .sum(),
                                    "installation"),
                            (later.stream().anyMatch(NextUpdate::mayRestart) ? "up to " : "")
                                    + counted(
                                            later.stream()
                                                    .filter(next -> next.restart() || next.mayRestart())
                                                    .mapToInt(NextUpdate::machines)
                                                    .sum(),
                                            "restart")));
        }
        if (result.next().stream().allMatch(next -> next.notBefore() == null)) {
            return lines;
        }
        lines.add(
                !result.wasPlanned()
                        ? "These are the earliest times. Rings, approvals, holds and unhealthy machines can delay an update."
                        : "These times assume approval, and that nothing fails."
                                + (result.dryRun()
                                        ? ""
                                        : " For each machine's time: hotfleet plan --fleet " + result.fleet()));
        return lines;
    }

    private List<String> updates(ApplyResult result, List<NextUpdate> updates) {
        List<String> lines = new ArrayList<>();
        for (NextUpdate next : updates) {
            Instant notBefore = next.notBefore();
            String when = notBefore == null
                    ? "held (%s)".formatted(next.waitCode())
                    : isAtOnce(notBefore, result) ? "AT ONCE" : "from " + time(notBefore);
            lines.add("  %s%s, %s: %s (%s)%s%s"
                    .formatted(
                            (next.uninstall() ? "Removal of " : "") + next.kb(),
                            restart(next),
                            when,
                            counted(next.machines(), "machine"),
                            names(next.names(), next.machines()),
                            next.ring() == null ? "" : ", ring " + next.ring(),
                            next.until() == null ? "" : ", until " + time(next.until())));
            if (next.reason() != null) {
                // The fixed text of this reason lists gates, which a preview does not know.
                boolean keepsText = zone == null && !"ELIGIBILITY_UNKNOWN".equals(next.waitCode());
                lines.add("    " + (keepsText ? next.reason() : words(Message.beside(next.reason(), next.message()))));
            }
        }
        return lines;
    }

    /// Nothing is promised for a held hotpatch, because its first reason to wait can hide an unknown fact.
    private static String restart(NextUpdate next) {
        if (next.restart()) {
            return " WITH A RESTART";
        }
        return next.mayRestart() ? ", MAY RESTART" : next.waitCode() == null ? " without a restart" : "";
    }

    private static String state(ApplyResult result) {
        FleetPause pause = result.paused();
        if (result.dryRun()) {
            return "This was a dry run: nothing was changed. "
                    + (result.review().risks().isEmpty() ? "" : "Applying it needs a confirmation, or --yes. ")
                    + (result.created()
                            ? "The fleet would start paused."
                            : pause == null ? "The fleet is running." : "The fleet is " + pause.text() + ".");
        }
        return pause == null
                ? "The fleet is running. To stop it: hotfleet fleet pause " + result.fleet()
                : "The fleet is %s. To start it: hotfleet fleet resume %s"
                        .formatted(result.created() ? "paused" : pause.text(), result.fleet());
    }

    private static String counted(int count, String noun) {
        return String.format(Locale.ENGLISH, "%,d %s%s", count, noun, count == 1 ? "" : "s");
    }

    private String time(Instant time) {
        return zone == null ? TIME.format(time) : TimeText.withWeekday(time, Locale.ENGLISH, zone);
    }
}
