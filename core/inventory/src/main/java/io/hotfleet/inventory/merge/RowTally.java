package io.hotfleet.inventory.merge;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.message.ColumnText;
import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.InputText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.inventory.RowOutcomes;
import io.hotfleet.inventory.document.Value;
import io.hotfleet.windows.HostName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// What became of the rows of one file, so that no row goes without a word.
public final class RowTally {
    static final int SHOWN_MAX = 3;
    static final int LISTED_MAX = 12;
    private static final Message NO_SERVER = ColumnText.ROW_NOT_A_SERVER.of();

    final Set<String> called = new HashSet<>();
    private final Map<Message, Integer> passedOver = new HashMap<>();
    private final TreeMap<String, Integer> unread = new TreeMap<>();
    private final List<Message> refused = new ArrayList<>();
    final Map<String, Message> refusedOf = new LinkedHashMap<>();
    private final List<Message> skipped = new ArrayList<>();
    private final List<String> unreadSheets = new ArrayList<>();
    private final Set<Message> remarks = new LinkedHashSet<>();
    private final Map<String, Message> refusedCells = new LinkedHashMap<>();
    private final Map<Integer, Message> omittedLines = new HashMap<>();
    private final Map<String, Message> omittedMachines = new HashMap<>();
    private int repeated;
    private int skippedLines;
    private int read;
    private int joined;
    private int refusedRows;

    RowTally() {}

    public void read() {
        read++;
    }

    /// A row that belongs to a machine which another row is.
    public void joined() {
        joined++;
    }

    /// A row that tells nothing of hotpatching.
    ///
    /// @param type of the row, as a person reads it
    public void passedOver(Message type) {
        passedOver.merge(type, 1, Integer::sum);
    }

    /// A row that becomes no machine.
    public void leftOut(int line, Diagnostic reason) {
        omittedLines.put(line, words(reason));
    }

    /// The same for a template, a total or the like.
    public void noServer(int line) {
        omittedLines.put(line, NO_SERVER);
    }

    /// A machine that the merge has left out, with all its rows.
    void leftOut(MachineRecord row, Diagnostic reason) {
        leftOut(row.line(), reason);
        omittedMachines.put(NameIndex.lower(row.name()), words(reason));
    }

    private static Message words(Diagnostic reason) {
        return reason.code() == DiagnosticCode.ROWS_LEFT_OUT
                ? reason.messages().getOrDefault("reason", NO_SERVER)
                : NO_SERVER;
    }

    /// A row that is merged with an earlier one of its machine.
    public void repeated() {
        repeated++;
    }

    RowOutcomes outcomes() {
        return new RowOutcomes(omittedLines, omittedMachines, repeated);
    }

    /// A field that could mean something and is not read.
    public void unread(String field) {
        unread.merge(field, 1, Integer::sum);
    }

    /// A row that cannot be accepted.
    ///
    /// @param machine of which it was to tell; empty where nobody knows that
    public void refused(String machine, Message why) {
        refusedRows++;
        refusedOf.putIfAbsent(machine, why);
        if (refused.size() < SHOWN_MAX) {
            refused.add(why);
        }
    }

    /// A cell that cannot be read, in a row that is otherwise accepted.
    public void refusedCell(String machine, Message why) {
        refusedCells.putIfAbsent(machine, why);
    }

    /// A line of a table that is not one of its rows.
    ///
    /// @param kind such as TITLE_LINE
    public void skippedLine(InputText kind, int number) {
        if (++skippedLines <= LISTED_MAX) {
            skipped.add(kind.of(number));
        }
    }

    public void unreadSheet(String name) {
        unreadSheets.add(name);
    }

    /// Something about the file as a whole that belongs in its summary.
    public void remark(Message remark) {
        remarks.add(remark);
    }

    /// The first error of each machine whose row or cell cannot be read.
    public Map<String, Message> errors() {
        Map<String, Message> errors = new LinkedHashMap<>(refusedOf);
        refusedCells.forEach(errors::putIfAbsent);
        return errors;
    }

    /// Whether there were rows, and every one of them was refused.
    public boolean refusedAll() {
        return refusedRows > 0 && refusedRows == read;
    }

    /// What is wrong with the first row that was refused.
    public Optional<Message> firstRefused() {
        return refused.stream().findFirst();
    }

    /// Whether the file held something that did not become a machine or a fact of one.
    boolean passesSomethingOver() {
        return !passedOver.isEmpty()
                || !unread.isEmpty()
                || refusedRows > 0
                || skippedLines > 0
                || !unreadSheets.isEmpty();
    }

    /// Such as `8 rows read: 6 skipped (6 microsoft.hybridcompute/machines/extensions)`.
    Message line(int machines) {
        List<Message> parts = new ArrayList<>(List.of(InputText.MACHINES_READ.of(machines)));
        if (joined > 0) {
            parts.add(InputText.ROWS_JOINED.of(joined));
        }
        if (!passedOver.isEmpty()) {
            parts.add(InputText.ROWS_SKIPPED.of(sum(passedOver), counted(passedOver)));
        }
        parts.addAll(omissions(InputText.FIELDS_NOT_READ));
        return InputText.ROWS_READ.of(read, Message.joined(", ", parts));
    }

    /// Such as `table of 3 machines, 1 rejected (…)`, for what a person wrote.
    Message line(InputText kind, int machines) {
        List<Message> parts = omissions(InputText.COLUMNS_NOT_READ);
        parts.addFirst(kind.of(machines));
        return Message.joined(", ", parts);
    }

    private List<Message> omissions(InputText notRead) {
        List<Message> parts = new ArrayList<>();
        refusals().ifPresent(parts::add);
        parts.addAll(remarks);
        if (skippedLines > 0) {
            parts.add(InputText.LINES_SKIPPED.of(firstOf(skipped, skippedLines)));
        }
        if (!unread.isEmpty()) {
            parts.add(notRead.of(listed(unread.keySet())));
        }
        if (!unreadSheets.isEmpty()) {
            parts.add(InputText.SHEETS_NOT_READ.of(listed(unreadSheets)));
        }
        return parts;
    }

    /// Headings are the user's text: long ones are cut, and control characters do not reach the terminal.
    private static Message listed(Collection<String> names) {
        return firstOf(
                names.stream()
                        .limit(LISTED_MAX)
                        .map(name -> name.substring(0, Math.min(name.length(), Value.SHOWN_CHARS_MAX)))
                        .map(name -> name.replaceAll("\\p{Cntrl}", " "))
                        .toList(),
                names.size());
    }

    private static Message firstOf(List<?> shown, int all) {
        Message list = Message.joined(", ", shown);
        return all > shown.size() ? CommonText.SPACED.of(list, CommonText.AND_MORE.of(all - shown.size())) : list;
    }

    /// Such as `1 rejected (…)`; empty where none was.
    private Optional<Message> refusals() {
        List<Message> shown = new ArrayList<>(refused);
        if (refusedRows > refused.size()) {
            shown.add(CommonText.AND_MORE.of(refusedRows - refused.size()));
        }
        return refusedRows == 0
                ? Optional.empty()
                : Optional.of(InputText.ROWS_REJECTED.of(refusedRows, Message.joined("; ", shown)));
    }

    private static int sum(Map<Message, Integer> counts) {
        return counts.values().stream().mapToInt(Integer::intValue).sum();
    }

    private static Message counted(Map<Message, Integer> counts) {
        return Message.joined(
                ", ",
                counts.entrySet().stream()
                        .sorted(Map.Entry.comparingByKey(Comparator.comparing(Message::toString)))
                        .map(entry -> CommonText.SPACED.of(entry.getValue(), entry.getKey()))
                        .toList());
    }

    /// The name by which a command has asked a machine; those that NetBIOS leaves whole are not kept.
    public void called(String name) {
        if (name.length() >= HostName.NETBIOS_CHARS) {
            called.add(name);
        }
    }
}
