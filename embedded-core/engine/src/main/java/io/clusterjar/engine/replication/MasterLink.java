package io.clusterjar.engine.replication;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.persistence.rdb.RdbInfo;
import io.clusterjar.engine.persistence.rdb.RdbSpool;
import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.CloseCause;
import io.clusterjar.engine.port.net.Listener;
import io.clusterjar.engine.port.net.Net;
import io.clusterjar.engine.port.net.Stream;
import io.clusterjar.engine.port.net.StreamHandler;
import io.clusterjar.engine.port.net.StreamPlane;
import io.clusterjar.engine.port.net.Transport;
import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.engine.util.NodeLog;
import io.clusterjar.engine.util.SafeLog;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A replica's connection to its master, from the handshake through the RDB transfer to the command stream.
 *
 * <p>An instance covers one connection attempt; {@link Owner} creates a new one after a failure.
 */
final class MasterLink implements StreamHandler {
    /** The maximum length of a handshake reply. */
    static final int MAX_LINE_BYTES = 1024;

    enum State {
        CONNECTING("connecting"),
        /** Exchanging PING, AUTH, REPLCONF and PSYNC. */
        HANDSHAKE("handshake"),
        /** Receiving or loading the RDB. */
        TRANSFER("sync"),
        CONNECTED("connected"),
        CLOSED("connect");

        private final String label;

        State(String label) {
            this.label = label;
        }

        /** Returns the name used in {@code ROLE}. */
        String label() {
            return label;
        }
    }

    /** The node's side of the link: supplies its replication state and receives link events. */
    interface Owner {
        ServerConfig config();

        /** Returns true if {@code PSYNC} should include {@code FAILOVER}. */
        default boolean isFailoverInProgress() {
            return false;
        }

        /** Returns the cluster node ID to announce to the master, or null. */
        default @Nullable String clusterNodeId() {
            return null;
        }

        /** Returns the cluster node ID that the master must have, or null to accept any server at its address. */
        default @Nullable String expectedMasterId() {
            return null;
        }

        default ReplicationGuard.@Nullable Handshake newHandshake() {
            return null;
        }

        default ReplicationGuard.@Nullable Replica guard() {
            return null;
        }

        /** Returns the replication ID for {@code PSYNC}, or {@code ?}. */
        String replicationId();

        /** Returns the offset for {@code PSYNC}, or -1. */
        long nextOffset();

        /** Called on {@code +CONTINUE}. {@code newId} is null if the reply has no replication ID. */
        void onContinue(@Nullable String newId);

        /** Called when the link is in sync, after a partial or full resync. */
        default void onConnected() {}

        /** Called when a full resync starts. The old data remains until the RDB has arrived. */
        void onFullResync();

        RdbSpool newSpool();

        /** Returns true if a received RDB must pass {@link #verify} before it replaces the data. */
        default boolean verifiesSnapshot() {
            return false;
        }

        /** Checks a received RDB without changing the data. The result may precede the return. */
        default void verify(Supplier<ByteSource> rdb, LoadCallback whenVerified) {
            whenVerified.onLoaded(true);
        }

        /**
         * Loads and closes a received RDB.
         *
         * @param id the replication ID, or null if the master does not support {@code PSYNC}
         * @param whenLoaded receives the result, possibly before this method returns
         */
        void onSnapshot(ByteSource rdb, @Nullable String id, long offset, LoadCallback whenLoaded);

        /** Returns true if a test keeps the load unfinished. */
        default boolean isLoadHeld() {
            return false;
        }

        /** Finishes loading synchronously, because too much of the stream has been buffered. */
        void finishLoading();

        /** Applies bytes of the replication stream. */
        void onCommands(byte[] bytes, int offset, int length);

        /** Returns true if received commands are waiting for a script to end. Closing the link would discard them. */
        boolean hasPendingCommands();

        /** The link is lost. {@code why} is a log line, or empty if there is nothing to add. */
        void onLost(String reason);

        /** Waits briefly for free memory after an {@link OutOfMemoryError}. */
        default void awaitMemory() {}

        NodeLog log();

        long nowMs();
    }

    @FunctionalInterface
    interface LoadCallback {
        void onLoaded(boolean success);
    }

    private static final int MARK_BYTES = 40;
    /** The maximum amount of the stream that is buffered while the RDB loads. The rest waits at the master. */
    private static final int MAX_BUFFERED_BYTES = 1 << 20;

    private static final byte[] KEEPALIVE = {'\n'};

    private final Owner owner;
    private final Address master;
    private final Stream stream;
    private final MasterHandshake handshake;

    private final StringBuilder line = new StringBuilder();
    private State state = State.CONNECTING;

    private @Nullable String masterId;
    private long masterOffset;
    private @Nullable RdbReceiver rdbReceiver;
    private long lastIoMs;

    private boolean received;
    private boolean needsSnapshot;
    private boolean wasConnected;
    private boolean plainSync;
    private boolean loading;
    /** The length of the RDB being loaded. */
    private long loadedBytes;
    /** Stream bytes received while the RDB loads. */
    private final RespWriter buffered = new RespWriter();
    /** The reason for a disconnection that is deferred until the RDB and pending commands are applied. */
    private @Nullable String deferredCloseReason;

    MasterLink(Owner owner, Net net, Address master) {
        this.owner = owner;
        this.master = master;
        this.lastIoMs = owner.nowMs();
        boolean tls = owner.config().flag(ConfigKey.TLS_REPLICATION);
        Listener endpoint = new Listener(master, StreamPlane.REPLICATION, tls ? Transport.TLS : Transport.TCP);
        this.stream = net.connect(endpoint, this);
        this.handshake = new MasterHandshake(this, owner, stream);
    }

    Address master() {
        return master;
    }

    Stream stream() {
        return stream;
    }

    State state() {
        return state;
    }

    long lastIoMs() {
        return lastIoMs;
    }

    void onPingsSkipped(long skippedMs) {
        lastIoMs += skippedMs;
    }

    long receivedBytes() {
        return rdbReceiver == null ? loadedBytes : rdbReceiver.receivedBytes();
    }

    /** Returns the length of the RDB, or 0 if it is not known yet. */
    long snapshotBytes() {
        return rdbReceiver == null ? loadedBytes : rdbReceiver.lengthBytes();
    }

    /** Returns false for a master that supports only {@code SYNC}, and so no {@code REPLCONF ACK}. */
    boolean supportsAcks() {
        return !plainSync;
    }

    /** Returns true once {@code PSYNC} has been sent. */
    boolean psyncSent() {
        return handshake.psyncSent();
    }

    /** Returns true if this link has ever been in sync. */
    boolean wasConnected() {
        return wasConnected;
    }

    /** Returns true while the master delays its reply to {@code PSYNC}, and sends keepalives instead. */
    boolean awaitsSnapshot() {
        return state == State.HANDSHAKE && psyncSent() && owner.nowMs() - lastIoMs <= 2 * Replication.CRON_PERIOD_MS;
    }

    /** Returns true if this closed link has needed a full resync, and has not completed it. */
    boolean hasFailedSnapshot() {
        return needsSnapshot && !wasConnected;
    }

    boolean isLoading() {
        return loading;
    }

    /** Returns true if data has followed {@code PSYNC} since the last call. */
    boolean pollReceived() {
        boolean result = received;
        received = false;
        return result;
    }

    /** Sends a newline, which keeps the master from timing out. */
    void sendKeepalive() {
        stream.write(KEEPALIVE, 0, KEEPALIVE.length);
    }

    void send(String... args) {
        RespWriter out = new RespWriter();
        command(out, args);
        stream.write(out.buffer(), 0, out.length());
    }

    static void command(RespWriter out, String... args) {
        out.array(args.length);
        for (String arg : args) {
            out.bulk(arg);
        }
    }

    /** Closes the link without notifying the owner. */
    void close() {
        markClosed();
        stream.close();
    }

    private void markClosed() {
        state = State.CLOSED;
        handshake.close();
        RdbReceiver unfinished = rdbReceiver;
        rdbReceiver = null;
        if (unfinished != null) {
            unfinished.close();
        }
    }

    /** Closes the link and reports it to the owner as lost. */
    void drop(String reason) {
        if (state != State.CLOSED) {
            markClosed();
            stream.close();
            owner.onLost(reason);
        }
    }

    @Override
    public void onOpen(Stream opened) {
        lastIoMs = owner.nowMs();
        state = State.HANDSHAKE;
        try {
            handshake.start(opened);
        } catch (OutOfMemoryError e) {
            onOutOfMemory(e);
        }
    }

    @Override
    public void onClose(Stream closed, CloseCause cause) {
        String reason = loading ? "" : MasterLinkLog.closed(state, cause, closed.tlsFailure());
        if (loading || owner.hasPendingCommands()) {
            deferredCloseReason = reason; // apply what has arrived first, so that the next link can resync partially
        } else if (state != State.CLOSED) {
            markClosed();
            owner.onLost(reason);
        }
    }

    @Override
    public void onData(Stream from, byte[] bytes, int offset, int length) {
        lastIoMs = owner.nowMs();
        received |= psyncSent();
        int at = offset;
        int end = offset + length;
        while (at < end && state != State.CLOSED && state != State.CONNECTED) {
            try {
                at += consumePreamble(from, bytes, at, end);
            } catch (OutOfMemoryError e) {
                onOutOfMemory(e);
            }
        }
        if (at < end && state == State.CONNECTED) {
            owner.onCommands(bytes, at, end - at);
        }
    }

    /** Consumes bytes that precede the command stream and returns their number. */
    private int consumePreamble(Stream from, byte[] bytes, int at, int end) {
        if (loading) {
            buffer(bytes, at, end - at);
            return end - at;
        }
        if (state == State.TRANSFER) {
            return rdbReceiver == null ? readLine(bytes, at, end) : receive(bytes, at, end);
        }
        handshake.onData(from, bytes, at, end - at);
        return end - at;
    }

    /** Drops the link if no command has been applied yet, because a new attempt is then safe. */
    private void onOutOfMemory(OutOfMemoryError error) {
        if (state == State.CONNECTED) {
            throw error; // a command may have left a value partly modified
        }
        owner.awaitMemory();
        drop("out of memory during the handshake with master " + master);
        SafeLog.log(owner.log(), "Out of memory during the handshake with the master; retrying", error);
    }

    /** Consumes bytes up to the end of a line and returns their number. */
    private int readLine(byte[] bytes, int from, int end) {
        for (int at = from; at < end; at++) {
            if (bytes[at] != '\n') {
                line.append((char) (bytes[at] & 0xff));
                if (line.length() > MAX_LINE_BYTES) {
                    drop("line of more than " + MAX_LINE_BYTES + " bytes from master " + master);
                    return at + 1 - from;
                }
                continue;
            }
            if (line.length() > 0 && line.charAt(line.length() - 1) == '\r') {
                line.setLength(line.length() - 1);
            }
            String text = line.toString();
            line.setLength(0);
            if (!text.isEmpty()) { // an empty line is a keepalive
                onRdbHeader(text);
            }
            return at + 1 - from;
        }
        return end - from;
    }

    // ---- resync

    /** Continues with the reply to {@code PSYNC}, and the bytes that have followed it. */
    void onPsyncReply(String text, byte[] rest) {
        handlePsyncReply(text);
        onData(stream, rest, 0, rest.length);
    }

    private void handlePsyncReply(String text) {
        String[] args = text.split(" ", -1);
        String first = args[0].toUpperCase(Locale.ROOT);
        if (first.equals("FULLRESYNC") && args.length >= 3 && args[1].length() == MARK_BYTES) {
            masterId = args[1];
            try {
                masterOffset = Long.parseLong(args[2]);
            } catch (NumberFormatException _) {
                masterOffset = -1;
            }
            if (masterOffset < 0 || masterOffset > RdbInfo.MAX_OFFSET_BYTES) {
                drop("Master replied with wrong +FULLRESYNC syntax: " + text);
                return;
            }
            if (refuseSnapshot(masterOffset, text)) {
                return;
            }
            owner.log().progress("Full resync from master: " + masterId + ":" + masterOffset);
            state = State.TRANSFER;
            owner.onFullResync();
        } else if (first.equals("CONTINUE")) {
            state = State.CONNECTED;
            wasConnected = true;
            String newId = args.length > 1 && args[1].length() == MARK_BYTES ? args[1] : null;
            owner.onContinue(newId);
            owner.onConnected();
        } else if (text.startsWith("-NOMASTERLINK") || text.startsWith("-LOADING")) {
            owner.log().notice("Master is currently unable to PSYNC but should be in the future: " + text);
            drop("");
        } else if (owner.isFailoverInProgress()) {
            drop("Unexpected reply to PSYNC from master: " + text);
        } else if (!refuseSnapshot(-1, text)) {
            if (text.startsWith("-ERR")) {
                owner.log().notice("Master does not support PSYNC or is in error state (reply: " + text + ")");
            } else {
                owner.log().fault("Unexpected reply to PSYNC from master: " + text);
            }
            owner.log().notice("Retrying with SYNC...");
            plainSync = true;
            state = State.TRANSFER;
            owner.onFullResync();
            byte[] syncRequest = "SYNC\r\n".getBytes(StandardCharsets.US_ASCII);
            stream.write(syncRequest, 0, syncRequest.length);
        }
    }

    /** Drops the link and returns true if the guard does not accept a snapshot as of this offset. */
    private boolean refuseSnapshot(long offset, String reply) {
        needsSnapshot = true;
        ReplicationGuard.Replica guard = owner.guard();
        if (guard == null || guard.acceptsSnapshot(offset)) {
            return false;
        }
        drop("Keeping my data, because the master offers no current snapshot: " + reply);
        return true;
    }

    private void onRdbHeader(String text) {
        if (text.startsWith("-")) {
            drop("MASTER aborted replication with an error: " + text.substring(1));
            return;
        }
        try {
            RdbReceiver receiver = RdbReceiver.fromHeader(text, owner.newSpool());
            rdbReceiver = receiver;
            owner.log()
                    .progress("MASTER <-> REPLICA sync: receiving "
                            + (receiver.hasEofMark()
                                    ? "streamed RDB from master with EOF"
                                    : receiver.lengthBytes() + " bytes from master"));
            if (receiver.isComplete()) {
                onRdbReceived(receiver);
            }
        } catch (NumberFormatException _) {
            drop("Bad protocol from MASTER, the first byte is not '$' (we received '" + text
                    + "'), are you sure the host and port are right?");
        }
    }

    private int receive(byte[] bytes, int from, int end) {
        RdbReceiver receiving = rdbReceiver;
        if (receiving == null) {
            return end - from;
        }
        int used;
        try {
            used = receiving.receive(bytes, from, end - from);
        } catch (UncheckedIOException e) {
            drop("Write error or short write writing to the DB dump file needed for "
                    + "MASTER <-> REPLICA synchronization: " + e.getMessage());
            return end - from;
        }
        if (receiving.isComplete()) {
            onRdbReceived(receiving);
        }
        return used;
    }

    private void onRdbReceived(RdbReceiver received) {
        loading = true;
        if (!owner.verifiesSnapshot()) {
            load(received);
            return;
        }
        owner.verify(received::peek, valid -> {
            if (valid && state != State.CLOSED) {
                load(received);
            } else {
                onLoadFinished(false, false);
            }
        });
    }

    private void load(RdbReceiver received) {
        rdbReceiver = null;
        loadedBytes = received.receivedBytes();
        boolean ackRequired = received.hasEofMark(); // also after SYNC, or the master sends no commands
        owner.onSnapshot(received.take(), masterId, masterOffset, new LoadCallback() {
            @Override
            public void onLoaded(boolean success) {
                onLoadFinished(success, ackRequired);
            }
        });
    }

    private void buffer(byte[] bytes, int offset, int length) {
        buffered.raw(bytes, offset, length);
        if (buffered.length() <= MAX_BUFFERED_BYTES) {
            return;
        }
        if (owner.isLoadHeld()) { // like a master that reaches its output buffer limit
            deferredCloseReason = "";
            stream.close();
        } else {
            owner.finishLoading();
        }
    }

    private void onLoadFinished(boolean success, boolean ackRequired) {
        if (state == State.CLOSED) {
            return;
        }
        loading = false;
        lastIoMs = owner.nowMs();
        if (!success) {
            drop(""); // the owner has logged the reason
            return;
        }
        state = State.CONNECTED;
        wasConnected = true;
        owner.onConnected();
        if (ackRequired) {
            send("REPLCONF", "ACK", Long.toString(masterOffset));
        }
        if (buffered.length() > 0) {
            owner.onCommands(buffered.buffer(), 0, buffered.length());
            buffered.truncate(0);
        }
        closeIfLost();
    }

    /** Completes a deferred disconnection once all received commands have been applied. */
    void closeIfLost() {
        String reason = deferredCloseReason;
        if (reason != null && !owner.hasPendingCommands()) {
            drop(reason);
        }
    }

    /** Returns true if the snapshot of this link is a later state of that replication history. */
    boolean continues(String id, long offset) {
        return id.equals(masterId) && masterOffset >= offset;
    }
}
