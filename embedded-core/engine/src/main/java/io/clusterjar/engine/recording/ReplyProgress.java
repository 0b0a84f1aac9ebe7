package io.clusterjar.engine.recording;

import io.clusterjar.engine.port.net.UndeliveredBytes;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** How much of one connection's output has reached its client. Replies may still arrive after it has closed. */
public final class ReplyProgress {
    final int connection;
    private final UndeliveredBytes undeliveredBytes;
    /** Null once the connection has closed, so that it is not retained. */
    private @Nullable LongSupplier sent;

    private long finalSentBytes;
    long lastReplyEndBytes;
    long lastWriteEndBytes;
    long lastWriteNs;
    /** The index of the client's label. */
    int client;
    /** The client name from which {@link #client} was derived, or null if it must be derived again. */
    @Nullable
    String clientName;

    /** The node's tally for {@link #client}. */
    WriteTally tally = new WriteTally();
    /** The writes of the running transaction or script. */
    int nestedWrites;

    final String endpoint;

    ReplyProgress(int connection, String endpoint, LongSupplier sent, UndeliveredBytes undeliveredBytes) {
        this.connection = connection;
        this.endpoint = endpoint;
        this.sent = sent;
        this.undeliveredBytes = undeliveredBytes;
    }

    long deliveredBytes() {
        return (sent == null ? finalSentBytes : sent.getAsLong()) - Math.max(0, undeliveredBytes.count());
    }

    void close() {
        if (sent != null) {
            finalSentBytes = sent.getAsLong();
            sent = null;
            clientName = null;
            undeliveredBytes.shrink();
        }
    }
}
