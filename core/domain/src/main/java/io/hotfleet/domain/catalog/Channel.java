package io.hotfleet.domain.catalog;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Collectors;

/// A way in which machines get a release.
public enum Channel {
    WINDOWS_UPDATE("Windows Update"),
    WSUS("WSUS"),
    CATALOG("the Microsoft Update Catalog"),
    /// Offered to machines that take hotpatches, and to no other.
    HOTPATCH_DEVICES("Windows Update on hotpatch devices");

    private final String words;

    Channel(String words) {
        this.words = words;
    }

    /// Such as `WSUS and the Microsoft Update Catalog`.
    static String words(List<Channel> channels) {
        return channels.stream().map(channel -> channel.words).collect(Collectors.joining(" and "));
    }

    /// Each once, in one order, so that the same channels are equal.
    static List<Channel> inOrder(List<Channel> channels) {
        return channels == null || channels.isEmpty() ? null : List.copyOf(EnumSet.copyOf(channels));
    }

    /// As a column holds them; null for none told.
    public static String text(List<Channel> channels) {
        return channels == null ? null : channels.stream().map(Channel::name).collect(Collectors.joining(" "));
    }

    public static List<Channel> parse(String text) {
        return text == null
                ? null
                : Arrays.stream(text.split(" ")).map(Channel::valueOf).toList();
    }
}
