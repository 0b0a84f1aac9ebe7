package io.clusterjar.engine.recording;

import io.clusterjar.engine.port.net.ArrivalTimes;
import io.clusterjar.engine.port.net.UndeliveredBytes;
import java.util.BitSet;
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
    long closedNs;
    /** The index of the client's label. */
    int client;
    /** The client name from which {@link #client} was derived, or null if it must be derived again. */
    @Nullable
    String clientName;

    /** The node's tally for {@link #client}. */
    WriteTally tally = new WriteTally();
    /** The writes of the running transaction or script. */
    int nestedWrites;
    /** The indexes of their commands. */
    final BitSet nestedCommands = new BitSet(0);

    final String endpoint;

    private final RequestRecording recording;
    /** When the client sent the requests that have not finished. Null once the connection has closed. */
    private @Nullable ArrivalTimes arrivals = new ArrivalTimes();

    ReplyProgress(
            int connection,
            String endpoint,
            RequestRecording recording,
            LongSupplier sent,
            UndeliveredBytes undeliveredBytes) {
        this.recording = recording;
        this.connection = connection;
        this.endpoint = endpoint;
        this.sent = sent;
        this.undeliveredBytes = undeliveredBytes;
    }

    /**
     * Notes that the connection has received its input up to {@code endBytes}.
     *
     * @param finishedBytes the input whose requests have finished
     * @param delayNs how long ago the client sent the new input
     */
    public void onInput(long finishedBytes, long endBytes, long delayNs) {
        if (arrivals != null) {
            arrivals.forget(finishedBytes);
            arrivals.add(endBytes, recording.nowNs() - delayNs);
        }
    }

    /** Returns when the client had sent its input up to {@code endBytes}, or {@code otherwise}. */
    public long sentNs(long endBytes, long otherwise) {
        return arrivals == null ? otherwise : arrivals.timeOf(endBytes, otherwise);
    }

    long deliveredBytes() {
        return (sent == null ? finalSentBytes : sent.getAsLong()) - Math.max(0, undeliveredBytes.count());
    }

    void close() {
        if (sent != null) {
            finalSentBytes = sent.getAsLong();
            sent = null;
            arrivals = null;
            clientName = null;
            undeliveredBytes.shrink();
        }
    }
}
