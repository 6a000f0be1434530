package io.hotfleet.rest.limit;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OpenConnectionsTest {
    private final List<EmbeddedChannel> channels = new ArrayList<>();
    private OpenConnections connections;

    @AfterEach
    void release() {
        channels.forEach(EmbeddedChannel::finishAndReleaseAll);
    }

    @Test
    void theOldestIdleConnectionGivesWay() {
        limit("connections-max=3");
        accept().begin();
        accept();
        accept();

        accept();

        assertThat(open()).containsExactly(true, false, true, true);
    }

    @Test
    void noRequestInFlightGivesWay() {
        limit("connections-max=1");
        accept().begin();

        accept();

        assertThat(open()).containsExactly(true, false);
    }

    @ParameterizedTest
    @CsvSource({"0, true, true", "2, false, true", "4, false, false"})
    void connectionsEndThatWaitForTheirClientsAndNotThoseThatWaitForUs(int hours, boolean unused, boolean used) {
        limit("head-time=1h", "idle-time=3h");
        accept();
        WatchedConnection answered = accept();
        answered.begin();
        answered.end();
        accept().begin();
        accept().begin();
        // an answer that nobody reads
        channels.getLast().write(Unpooled.wrappedBuffer(new byte[100_000]));

        connections.closeOverdue(System.nanoTime() + Duration.ofHours(hours).toNanos());

        assertThat(open()).containsExactly(unused, used, true, used);
    }

    @Test
    void longHeadsThatAreNeverCompletedDoNotFillTheMemory() {
        limit();
        int bytes = 60_000;
        sendHead(100);

        IntStream.range(0, 200).forEach(_ -> sendHead(bytes));

        assertThat(open().getFirst()).isTrue();
        assertThat(Collections.frequency(open(), true) * (long) bytes).isLessThan(OpenConnections.HEAD_BYTES_MAX);
    }

    private void limit(String... settings) {
        connections = new OpenConnections(Limits.of(settings));
    }

    private WatchedConnection accept() {
        EmbeddedChannel channel = new EmbeddedChannel();
        channels.add(channel);
        connections.accept(channel);
        return channel.pipeline().get(WatchedConnection.class);
    }

    private void sendHead(int bytes) {
        accept();
        channels.getLast().writeInbound(Unpooled.wrappedBuffer(new byte[bytes]));
    }

    private List<Boolean> open() {
        return channels.stream().map(EmbeddedChannel::isOpen).toList();
    }
}
