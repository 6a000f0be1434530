package io.hotfleet.benchmarks.live;

import io.netty.buffer.ByteBuf;

/// What connections send, one request after the other.
interface Traffic {
    /// The next request, whole: head and body.
    ByteBuf next();

    /// How many things one request asks to be done.
    default int size() {
        return 1;
    }

    /// Of these, how many an answer says were done.
    default int done(ByteBuf answer) {
        return size();
    }
}
