package io.hotfleet.benchmarks.command;

import io.hotfleet.benchmarks.GeneratedEstate;
import io.hotfleet.stack.Failure;
import java.util.List;

/// Numbers of machines as a person writes them: `1k`, `10k`, `1m`.
///
/// @param every accepted are its multiples
record Sizes(int min, int every, int max) {
    static final Sizes ESTATE = new Sizes(GeneratedEstate.MACHINES_MIN, 1, 100_000);
    static final Sizes REHEARSAL = new Sizes(4, 1_000_000);
    static final Sizes INVENTORY = new Sizes(1, 1_000_000);
    static final Sizes KERNEL = new Sizes(1, 1_000_000);

    /// The forecast of a year takes no larger table.
    static final Sizes TABLE = new Sizes(16, 1, 5_000);

    /// Fewer than the connections would make machines report twice at once.
    static final Sizes REPORTS = new Sizes(1_000, 1_000_000);

    /// More than call at once, and fewer than a process has local ports.
    static final Sizes AGENTS = new Sizes(100, 20_000);

    private static final int THOUSAND = 1_000;

    Sizes(int every, int max) {
        this(every, every, max);
    }

    boolean accepts(int machines) {
        return machines >= min && machines <= max && machines % every == 0;
    }

    List<Integer> read(List<String> texts) {
        return texts.stream().map(text -> read("--sizes", text)).toList();
    }

    int read(String option, String text) {
        try {
            int unit =
                    switch (text.charAt(text.length() - 1)) {
                        case 'k' -> THOUSAND;
                        case 'm' -> THOUSAND * THOUSAND;
                        default -> 1;
                    };
            String number = unit == 1 ? text : text.substring(0, text.length() - 1);
            int machines = Math.multiplyExact(Integer.parseInt(number), unit);
            if (accepts(machines)) {
                return machines;
            }
        } catch (IndexOutOfBoundsException | NumberFormatException | ArithmeticException e) {
            // told below, with what is accepted
        }
        String multiple = every == 1 ? "a number" : "a multiple of " + every;
        throw Failure.badInput(
                "%s: '%s' is not %s between %d and %dk".formatted(option, text, multiple, min, max / THOUSAND));
    }
}
