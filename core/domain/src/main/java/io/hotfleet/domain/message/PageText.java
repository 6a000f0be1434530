package io.hotfleet.domain.message;

import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// Sentences about tables as the console shows them, without the options of the command.
@NullMarked
public enum PageText implements MessageCode {
    PAGE_FILE_SKIPPED("{0} (the file is skipped)", "{0} (die Datei wird übersprungen)"),
    PAGE_PART_CONTRADICTS("it does not fit the window {0}", "das passt nicht zum Wartungsfenster {0}"),
    PAGE_EXEMPT_GROUP_UPDATED(
            "The patch group \"{0}\" seems to be exempt from updates, but its machines get them unless you leave it out",
            "Die Patchgruppe „{0}“ scheint von Updates ausgenommen zu sein, aber ihre Computer erhalten sie, wenn Sie sie nicht auslassen"),
    PAGE_EXEMPT_CELL_UPDATED(
            "Rows with \"{0}\" seem to be exempt from updates, but their machines get them unless you leave them out",
            "Zeilen mit „{0}“ scheinen von Updates ausgenommen zu sein, aber ihre Computer erhalten sie, wenn Sie sie nicht auslassen"),
    PAGE_CORRECT_OR_LEAVE_OUT(
            "correct these rows, or leave them out", "korrigieren Sie diese Zeilen, oder lassen Sie sie aus"),
    PAGE_ADD_RING_OR_LEAVE_OUT(
            "add a ring for such a group to the policy, or leave it out",
            "fügen Sie der Richtlinie einen Ring für eine solche Gruppe hinzu, oder lassen Sie sie aus"),
    PAGE_OPEN_QUESTION(
            "{0} You can answer when you upload the table.",
            "{0} Sie können antworten, wenn Sie die Tabelle hochladen."),
    PAGE_WITHOUT_OPTION("{0}{2}", "{0}{2}");

    /// Each replacement takes the same arguments.
    private static final Map<String, MessageCode> REPLACEMENTS = Map.ofEntries(
            Map.entry(InputText.FILE_SKIPPED.name(), PAGE_FILE_SKIPPED),
            Map.entry(WindowText.PART_CONTRADICTS.name(), PAGE_PART_CONTRADICTS),
            Map.entry(WindowText.IGNORABLE.name(), CommonText.VERBATIM),
            Map.entry(SetupText.EXEMPT_GROUP_UPDATED.name(), PAGE_EXEMPT_GROUP_UPDATED),
            Map.entry(SetupText.EXEMPT_CELL_UPDATED.name(), PAGE_EXEMPT_CELL_UPDATED),
            Map.entry(SetupText.CORRECT_OR_LEAVE_OUT.name(), PAGE_CORRECT_OR_LEAVE_OUT),
            Map.entry(SetupText.ADD_RING_OR_LEAVE_OUT.name(), PAGE_ADD_RING_OR_LEAVE_OUT),
            Map.entry(ColumnText.KEEPING_A_STATE.name(), CommonText.VERBATIM),
            Map.entry(ColumnText.PROPOSING_YES.name(), PAGE_OPEN_QUESTION),
            Map.entry(ColumnText.PROPOSING_NO.name(), PAGE_OPEN_QUESTION),
            Map.entry(ColumnText.PROPOSING_NEITHER.name(), PAGE_OPEN_QUESTION),
            Map.entry(ColumnText.WITH_OPTION.name(), PAGE_WITHOUT_OPTION));

    @SuppressWarnings("ImmutableEnumChecker") // A record of strings.
    private final Wording wording;

    PageText(String english, String german) {
        wording = new Wording(english, german);
    }

    public static Message withoutOptions(Message message) {
        MessageCode replacement = REPLACEMENTS.get(message.code());
        return new Message(
                replacement == null ? message.code() : replacement.name(),
                message.arguments().stream()
                        .map(one -> one instanceof Message inner ? withoutOptions(inner) : one)
                        .toList());
    }

    @Override
    public Wording wording() {
        return wording;
    }
}
