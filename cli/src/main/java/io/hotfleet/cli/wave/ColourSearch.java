package io.hotfleet.cli.wave;

import java.util.Arrays;
import java.util.TreeSet;
import java.util.stream.IntStream;

/// Looks for a colouring of a graph with a given number of colours: always the vertex whose neighbours have the most
/// different colours next (DSATUR, Brélaz 1979), and back where none is left for it.
///
/// Steps are limited, not time, so that the same graph gives the same answer everywhere. For one search only.
final class ColourSearch {
    private static final int BACKTRACKS_MAX = 20_000;
    private static final int NONE = -1;

    enum Result {
        FOUND,
        IMPOSSIBLE,
        UNDECIDED
    }

    private final int[][] neighbours;
    private final int coloursMax;
    private final int[] colours;
    /// By vertex and colour: how many neighbours have it.
    private final int[][] around;
    private final int[] saturation;
    private final TreeSet<Integer> open = new TreeSet<>(this::compare);

    ColourSearch(int[][] neighbours, int coloursMax) {
        this.neighbours = neighbours;
        this.coloursMax = coloursMax;
        this.colours = new int[neighbours.length];
        this.around = new int[neighbours.length][coloursMax];
        this.saturation = new int[neighbours.length];
        Arrays.fill(colours, NONE);
        IntStream.range(0, neighbours.length).forEach(open::add);
    }

    Result run() {
        int[] path = new int[neighbours.length];
        int[] used = new int[neighbours.length + 1];
        int depth = 0;
        path[0] = open.removeFirst();
        for (int backtracks = 0; backtracks < BACKTRACKS_MAX; ) {
            int vertex = path[depth];
            // Colours that nobody has yet are all alike, so one of them is enough to try.
            if (takeNextColour(vertex, Math.min(used[depth] + 1, coloursMax))) {
                if (open.isEmpty()) {
                    return Result.FOUND;
                }
                used[depth + 1] = Math.max(used[depth], colours[vertex] + 1);
                path[++depth] = open.removeFirst();
            } else if (depth == 0) {
                return Result.IMPOSSIBLE;
            } else {
                open.add(vertex);
                depth--;
                backtracks++;
            }
        }
        return Result.UNDECIDED;
    }

    /// By vertex, from 0, once they are found.
    int[] colours() {
        return colours;
    }

    private boolean takeNextColour(int vertex, int limit) {
        int colour = colours[vertex];
        if (colour != NONE) {
            count(vertex, colour, -1);
        }
        do {
            colour++;
        } while (colour < limit && around[vertex][colour] > 0);
        colours[vertex] = colour < limit ? colour : NONE;
        if (colour < limit) {
            count(vertex, colour, 1);
        }
        return colour < limit;
    }

    /// Neighbours with a colour lie earlier on the path: this is undone before their counts are read again.
    private void count(int vertex, int colour, int change) {
        for (int neighbour : neighbours[vertex]) {
            if (colours[neighbour] == NONE) {
                int before = around[neighbour][colour];
                around[neighbour][colour] += change;
                if (before == 0 || before + change == 0) {
                    open.remove(neighbour);
                    saturation[neighbour] += change;
                    open.add(neighbour);
                }
            }
        }
    }

    private int compare(int one, int other) {
        if (saturation[one] != saturation[other]) {
            return saturation[other] - saturation[one];
        }
        int byDegree = neighbours[other].length - neighbours[one].length;
        return byDegree != 0 ? byDegree : one - other;
    }
}
