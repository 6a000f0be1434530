package io.hotfleet.rest.limit;

import io.hotfleet.rest.filter.BodyCheck;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.AttributeKey;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.impl.ConnectionBase;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/// One connection: whether a request is in flight on it, since when none is, and how much of the next head has come.
final class WatchedConnection extends ChannelInboundHandlerAdapter {
    private static final AttributeKey<WatchedConnection> KEY = AttributeKey.valueOf("hotfleet.connection");

    /// The server keeps no longer head.
    private static final int HEAD_BYTES_MAX = 80 * 1024;

    private static final BooleanSupplier NO_BODY = () -> false;

    private final Channel channel;
    private final OpenConnections all;
    private final AtomicInteger requests = new AtomicInteger();
    private volatile long activeNanos = System.nanoTime();

    // only the connection's event loop writes these two
    private volatile long begun;
    private volatile int headBytes;

    /// Whether the body of a request that has been answered is still coming.
    private volatile BooleanSupplier discarding = NO_BODY;

    WatchedConnection(Channel channel, OpenConnections all) {
        this.channel = channel;
        this.all = all;
    }

    /// Nothing in development mode, whose server outlives the application.
    static Optional<WatchedConnection> of(HttpServerRequest request) {
        return Optional.ofNullable(
                ((ConnectionBase) request.connection()).channel().attr(KEY).get());
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        channel.attr(KEY).set(this);
        all.add(this);
        channel.closeFuture().addListener(_ -> {
            countHead(0);
            all.remove(this);
        });
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        int bytes = requests.get() == 0 && discarding == NO_BODY && message instanceof ByteBuf read
                ? read.readableBytes()
                : 0;
        long before = begun;
        context.fireChannelRead(message);
        if (discarding != NO_BODY && !discarding.getAsBoolean()) {
            discarding = NO_BODY;
        }
        if (bytes > 0 && begun == before && channel.isOpen()) {
            countHead(Math.min(headBytes + bytes, HEAD_BYTES_MAX));
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        activeNanos = System.nanoTime();
        context.fireChannelWritabilityChanged();
    }

    void begin() {
        requests.incrementAndGet();
        begun++;
        countHead(0);
    }

    /// A body that is thrown away takes no memory: its sender is not cut off for a long head.
    void discardWhile(BooleanSupplier isComing) {
        discarding = isComing;
    }

    void end() {
        activeNanos = System.nanoTime();
        requests.decrementAndGet();
    }

    boolean isIdle() {
        return requests.get() == 0;
    }

    int headBytes() {
        return headBytes;
    }

    /// Whether its client has let it wait for too long, for a request or to read an answer.
    boolean isOverdue(long nowNanos, LimitsConfig limits) {
        if (!isIdle() && channel.isWritable()) {
            return false;
        }
        long allowedMs = (begun == 0 ? limits.headTime() : limits.idleTime()).toMillis()
                + channel.bytesBeforeWritable() / BodyCheck.SLOWEST_BYTES_A_MS;
        return TimeUnit.NANOSECONDS.toMillis(nowNanos - activeNanos) > allowedMs;
    }

    void close() {
        channel.close();
    }

    private void countHead(int bytes) {
        int more = bytes - headBytes;
        if (more != 0) {
            headBytes = bytes;
            all.countHeads(more);
        }
    }
}
