package io.hotfleet.domain.catalog;

import com.fasterxml.jackson.annotation.JsonProperty;

/// Where a machine looks for updates.
public enum UpdateSource {
    @JsonProperty("windows-update")
    WINDOWS_UPDATE(Channel.WINDOWS_UPDATE, "windows-update"),
    @JsonProperty("wsus")
    WSUS(Channel.WSUS, "wsus");

    private final Channel channel;
    private final String text;

    UpdateSource(Channel channel, String text) {
        this.channel = channel;
        this.text = text;
    }

    Channel channel() {
        return channel;
    }

    /// As a column holds it.
    public String text() {
        return text;
    }

    /// Null for a machine of which nobody told.
    public static UpdateSource parse(String text) {
        if (text == null) {
            return null;
        }
        return text.equals(WSUS.text) ? WSUS : WINDOWS_UPDATE;
    }
}
