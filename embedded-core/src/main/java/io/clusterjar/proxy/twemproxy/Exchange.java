package io.clusterjar.proxy.twemproxy;

import io.clusterjar.proxy.Loss;
import io.clusterjar.proxy.Pending;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A client request in a twemproxy reply queue. */
class Exchange extends Pending {
    final PoolClient client;
    /** The reply, buffered if it arrived before those to earlier requests. */
    private byte @Nullable [] reply;
    boolean isLast;

    Exchange(PoolClient client) {
        this.client = client;
    }

    @Override
    public final void onReply(byte[] buffer, int offset, int length) {
        client.answer(this, buffer, offset, length);
    }

    @Override
    public final void onLost(Loss loss) {
        client.fail(this, loss);
    }

    final void keep(byte[] buffer, int offset, int length) {
        reply = Arrays.copyOfRange(buffer, offset, offset + length);
    }

    final byte @Nullable [] reply() {
        return reply;
    }
}
