package io.clusterjar.engine.core;

import io.clusterjar.engine.port.net.Stream;
import io.clusterjar.engine.util.Fifo;

/**
 * The part of one client's output that waits for confirmation. Positions count all output bytes of the connection.
 *
 * <pre>
 * | sent | confirmed | round 7 | round 8 | no round yet |
 *                    ^ confirmedBytes
 * </pre>
 */
final class ReplyHold {
    private static final long NONE = Long.MAX_VALUE;

    private static final int MAX_WAITING_INPUT_BYTES = 64 * 1024;

    private record Part(long round, long endBytes, long sinceTick) {}

    private final Connection client;
    private final Fifo<Part> parts = new Fifo<>();
    private long confirmedBytes;
    /** The tick of the first reply that has no round yet. */
    private long openSinceTick = NONE;

    private boolean failed;
    /** True if the client's requests wait, because its buffer is full. */
    boolean deferred;

    /** True if the client's next write is among the {@link WaitingWrites}. */
    boolean throttled;

    /** The place of that write among those that wait. */
    long turn;

    private ReplyHold(Connection client) {
        this.client = client;
    }

    static ReplyHold of(Connection client) {
        if (client.hold == null) {
            client.hold = new ReplyHold(client);
        }
        return client.hold;
    }

    boolean isHolding() {
        return failed || sinceTick() != NONE;
    }

    void setThrottled(boolean waits) {
        throttled = waits;
        limitInput();
    }

    /** Leaves a long pipeline behind a waiting write in the socket. Other clients are read, to notice their close. */
    void limitInput() {
        Stream stream = client.stream();
        if (stream != null) {
            stream.setReadEnabled(!throttled || client.queryBufferBytes() < MAX_WAITING_INPUT_BYTES);
        }
    }

    /** Returns the tick of the oldest reply that is held. */
    long sinceTick() {
        return parts.isEmpty() ? openSinceTick : parts.get(0).sinceTick();
    }

    void onReply(long tick) {
        openSinceTick = Math.min(openSinceTick, tick);
    }

    void onRoundStarted(long round) {
        if (openSinceTick != NONE) {
            parts.add(new Part(round, client.sentBytes + client.out.length(), openSinceTick));
            openSinceTick = NONE;
        }
    }

    void onRoundCompleted(long round) {
        while (!parts.isEmpty() && parts.get(0).round() <= round) {
            confirmedBytes = parts.remove().endBytes();
            client.markPending();
        }
    }

    /** Closes the connection after its confirmed replies. This is safe during the client's own command. */
    void fail() {
        failed = true;
        client.closeAfterReply();
    }

    /** Returns true if nothing more will be sent. */
    boolean isFinished() {
        return failed && client.sentBytes >= confirmedBytes;
    }

    /** Returns how many of the first {@code length} buffered bytes may be sent. */
    int sendableBytes(int length) {
        return isHolding() ? (int) Math.max(0, Math.min(length, confirmedBytes - client.sentBytes)) : length;
    }

    /** Returns true if the client's requests now wait until output is confirmed. */
    boolean tryDefer() {
        deferred = isHolding() && client.sentBytes >= confirmedBytes;
        return deferred;
    }
}
