package io.hotfleet.planner.topology;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.stream.IntStream;

/// Names by number, as bytes of one array: a million of them take some 25 MB, not 100. For one thread while names are
/// added.
public final class Names {
    private static final int FIRST_BYTES = 256;
    private static final int FIRST_SLOTS = 16;

    private byte[] text = new byte[FIRST_BYTES];
    private int[] ends = new int[1];

    /// Numbers by the hash of their name, with open addressing; 0 is free, and half of the slots at least are.
    private int[] slots = new int[FIRST_SLOTS];

    private int last;
    private int count;

    /// In order of their numbers, from 1; some numbers may have none. A name that comes again has the later number.
    public void add(int number, String name) {
        byte[] bytes = name.getBytes(UTF_8);
        int from = ends[last];
        int to = Math.addExact(from, bytes.length);
        if (to > text.length) {
            text = Arrays.copyOf(text, Math.addExact(to, to / 4));
        }
        if (number >= ends.length) {
            ends = Arrays.copyOf(ends, number + 1 + number / 4);
        }
        System.arraycopy(bytes, 0, text, from, bytes.length);
        Arrays.fill(ends, last + 1, number, from);
        ends[number] = to;
        last = number;
        if (++count > slots.length / 2) {
            slots = new int[slots.length * 2];
            IntStream.range(1, number).filter(this::has).forEach(this::index);
        }
        index(number);
    }

    private void index(int number) {
        slots[slot(text, ends[number - 1], ends[number])] = number;
    }

    /// The greatest number that has a name.
    public int last() {
        return last;
    }

    boolean has(int number) {
        return number > 0 && number <= last && ends[number] > ends[number - 1];
    }

    String of(int number) {
        return new String(text, ends[number - 1], ends[number] - ends[number - 1], UTF_8);
    }

    /// The number of a name; 0 where nothing is called so.
    public int find(String name) {
        byte[] bytes = name.getBytes(UTF_8);
        return slots[slot(bytes, 0, bytes.length)];
    }

    /// The slot that has the name, or else the free one that would.
    private int slot(byte[] name, int from, int to) {
        int slot = hash(name, from, to) & slots.length - 1;
        while (slots[slot] != 0 && !Arrays.equals(text, ends[slots[slot] - 1], ends[slots[slot]], name, from, to)) {
            slot = slot + 1 & slots.length - 1;
        }
        return slot;
    }

    /// Names differ in a few digits at their end: the higher bits have a say in the lower ones, too.
    private static int hash(byte[] bytes, int from, int to) {
        int hash = 0;
        for (int i = from; i < to; i++) {
            hash = 31 * hash + bytes[i];
        }
        hash *= 0x9e3779b9;
        return hash ^ hash >>> 15;
    }
}
