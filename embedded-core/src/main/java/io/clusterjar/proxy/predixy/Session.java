package io.clusterjar.proxy.predixy;

import io.clusterjar.base.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * The state of a predixy client: selected database, transaction, subscriptions and blocking command. All but the
 * database require a dedicated server connection.
 */
final class Session {
    private final ProxyClient client;

    int database;
    private @Nullable Line line;
    /** True if further requests must wait for the reply to the last one. */
    private boolean waits;

    /** Number of {@code WATCH} commands in effect. */
    private int watches;
    private int beginning;

    private boolean transaction;
    private int subscribing;

    private long channels;
    private long patterns;

    Session(ProxyClient client) {
        this.client = client;
    }

    /** Returns the dedicated connection, or null. */
    @Nullable
    Line line() {
        return line;
    }

    boolean waits() {
        return waits;
    }

    boolean isInTransaction() {
        return watches > 0 || beginning > 0 || transaction;
    }

    boolean listens() {
        return channels + patterns > 0 || subscribing > 0;
    }

    void sent(Ask ask, Line over) {
        switch (ask.command.deed()) {
            case BLOCK -> waits = true;
            case UNWATCH, EXEC, UNSUBSCRIBE -> {
                waits = true;
                return;
            }
            case WATCH -> watches++;
            case MULTI -> beginning++;
            case SUBSCRIBE -> subscribing++;
            default -> {
                return;
            }
        }
        Line former = line;
        if (former != null && former != over) { // redirected to another server
            giveBack(former);
        }
        line = over;
        over.lend(client);
    }

    /** Updates the state after a reply has been passed to the client. */
    void replied(Ask ask, byte[] buffer, int offset, int length) {
        boolean ok = Bytes.startsWith(buffer, offset, length, "+OK");
        boolean waited = waits;
        switch (ask.command.deed()) {
            case BLOCK -> waits = false;
            case WATCH -> watches -= ok ? 0 : 1;
            case UNWATCH -> {
                watches = ok ? 0 : watches;
                waits = false;
            }
            case MULTI -> {
                beginning--;
                transaction |= ok; // a nested MULTI fails and changes nothing
            }
            case EXEC -> {
                watches = transaction ? 0 : watches;
                transaction = false;
                waits = false;
            }
            case SUBSCRIBE -> {
                subscribing--;
                count(buffer, offset, length);
            }
            case UNSUBSCRIBE -> {
                long left = count(buffer, offset, length);
                waits = left > 0 && ask.keyOffset == 0; // without arguments, each channel is confirmed separately
            }
            default -> {}
        }
        settle(waited);
    }

    /** Handles a further confirmation of an {@code UNSUBSCRIBE} without arguments. */
    void unsubscribed(byte[] buffer, int offset, int length) {
        waits = count(buffer, offset, length) > 0;
        settle(true);
    }

    private void settle(boolean waited) {
        Line own = line;
        if (own != null && !waits && !isInTransaction() && !listens()) {
            line = null;
            giveBack(own);
        }
        if (waited && !waits) {
            client.goOn();
        }
    }

    private static void giveBack(Line line) {
        line.lend(null);
        line.server.giveBack(line);
    }

    /**
     * Updates the counts from a confirmation, which ends with the total number of subscriptions. Returns the number of
     * channels or patterns, whichever it refers to.
     */
    private long count(byte[] buffer, int offset, int length) {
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
    void end() {
        Line own = line;
        line = null;
        if (own != null) {
            own.lend(null);
            own.giveUp();
        }
    }
}
