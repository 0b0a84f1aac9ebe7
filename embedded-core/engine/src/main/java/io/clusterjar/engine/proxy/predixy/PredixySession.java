package io.clusterjar.engine.proxy.predixy;

import io.clusterjar.engine.util.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * The state of a predixy client: selected database, transaction, subscriptions and blocking command. All but the
 * database require a dedicated server connection.
 */
final class PredixySession {
    private final PredixyClient client;

    int database;
    private @Nullable PoolConnection connection;
    /** True if further requests must wait for the reply to the last one. */
    private boolean blocked;

    /** Number of {@code WATCH} commands in effect. */
    private int watches;

    private int pendingMultis;

    private boolean transaction;
    private int pendingSubscribes;

    private long channels;
    private long patterns;

    PredixySession(PredixyClient client) {
        this.client = client;
    }

    /** Returns the dedicated connection, or null. */
    @Nullable
    PoolConnection connection() {
        return connection;
    }

    boolean isBlocked() {
        return blocked;
    }

    boolean isInTransaction() {
        return watches > 0 || pendingMultis > 0 || transaction;
    }

    boolean isSubscribed() {
        return channels + patterns > 0 || pendingSubscribes > 0;
    }

    void onSent(ProxyRequest request, PoolConnection sentOn) {
        switch (request.command.kind()) {
            case BLOCK -> blocked = true;
            case UNWATCH, EXEC, UNSUBSCRIBE -> {
                blocked = true;
                return;
            }
            case WATCH -> watches++;
            case MULTI -> pendingMultis++;
            case SUBSCRIBE -> pendingSubscribes++;
            default -> {
                return;
            }
        }
        PoolConnection previous = connection;
        if (previous != null && previous != sentOn) { // redirected to another server
            release(previous);
        }
        connection = sentOn;
        sentOn.assign(client);
    }

    /** Updates the state after a reply has been passed to the client. */
    void onReply(ProxyRequest request, byte[] buffer, int offset, int length) {
        boolean ok = Bytes.startsWith(buffer, offset, length, "+OK");
        boolean wasBlocked = blocked;
        switch (request.command.kind()) {
            case BLOCK -> blocked = false;
            case WATCH -> watches -= ok ? 0 : 1;
            case UNWATCH -> {
                watches = ok ? 0 : watches;
                blocked = false;
            }
            case MULTI -> {
                pendingMultis--;
                transaction |= ok; // a nested MULTI fails and changes nothing
            }
            case EXEC -> {
                watches = transaction ? 0 : watches;
                transaction = false;
                blocked = false;
            }
            case SUBSCRIBE -> {
                pendingSubscribes--;
                updateCounts(buffer, offset, length);
            }
            case UNSUBSCRIBE -> {
                long remaining = updateCounts(buffer, offset, length);
                blocked = remaining > 0
                        && request.keyOffset == 0; // without arguments, each channel is confirmed separately
            }
            default -> {}
        }
        releaseIfIdle(wasBlocked);
    }

    /** Handles a further confirmation of an {@code UNSUBSCRIBE} without arguments. */
    void onUnsubscribed(byte[] buffer, int offset, int length) {
        blocked = updateCounts(buffer, offset, length) > 0;
        releaseIfIdle(true);
    }

    private void releaseIfIdle(boolean wasBlocked) {
        PoolConnection dedicated = connection;
        if (dedicated != null && !blocked && !isInTransaction() && !isSubscribed()) {
            connection = null;
            release(dedicated);
        }
        if (wasBlocked && !blocked) {
            client.resume();
        }
    }

    private static void release(PoolConnection connection) {
        connection.assign(null);
        connection.server.release(connection);
    }

    /**
     * Updates the counts from a confirmation, which ends with the total number of subscriptions. Returns the number of
     * channels or patterns, whichever it refers to.
     */
    private long updateCounts(byte[] buffer, int offset, int length) {
        if (buffer[offset] != '*') {
            return 0;
        }
        int end = offset + length - 2;
        int from = end;
        while (buffer[from - 1] != ':') {
            from--;
        }
        long all = Long.parseLong(Bytes.text(buffer, from, end - from));
        if (Bytes.startsWith(buffer, offset, length, "*3\r\n$10\r\np")
                || Bytes.startsWith(buffer, offset, length, "*3\r\n$12\r\np")) {
            patterns = all - channels;
            return patterns;
        }
        channels = all - patterns;
        return channels;
    }

    /** Closes the dedicated connection when the client disconnects, which discards its state on the server. */
    void close() {
        PoolConnection dedicated = connection;
        connection = null;
        if (dedicated != null) {
            dedicated.assign(null);
            dedicated.disconnect();
        }
    }
}
