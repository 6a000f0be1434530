package io.hotfleet.postgres;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Several writes as one statement: where each has few rows, their ways to the server and back cost more than they do.
final class JoinedWrites {
    private static final Pattern PARAMETER = Pattern.compile("\\$(\\d+)");

    /// Statements are constants, so there are few such lists.
    private static final Map<List<Write>, String> TEXTS = new ConcurrentHashMap<>();

    private final List<Write> writes = new ArrayList<>();
    private final List<Object> parameters = new ArrayList<>();

    /// @param before parameters of the writes before it
    private record Write(String sql, int before) {
        String renumbered() {
            return PARAMETER.matcher(sql).replaceAll(one -> "\\$" + (before + Integer.parseInt(one.group(1))));
        }
    }

    void add(String sql, Object[] own) {
        writes.add(new Write(sql, parameters.size()));
        parameters.addAll(Arrays.asList(own));
    }

    void send(Transaction transaction) {
        if (!writes.isEmpty()) {
            transaction.write(TEXTS.computeIfAbsent(List.copyOf(writes), JoinedWrites::text), parameters.toArray());
        }
    }

    private static String text(List<Write> writes) {
        return IntStream.range(0, writes.size())
                .mapToObj(i -> "w%d as (%s)".formatted(i, writes.get(i).renumbered()))
                .collect(Collectors.joining(", ", "with ", " select true"));
    }
}
