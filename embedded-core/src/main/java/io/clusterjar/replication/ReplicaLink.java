package io.clusterjar.replication;

import io.clusterjar.command.CommandError;
import io.clusterjar.engine.Connection;
import io.clusterjar.net.Address;
import io.clusterjar.net.Stream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** A master's state for one replica: its capabilities, synchronisation state and acknowledged offsets. */
final class ReplicaLink {
    enum State {
        /** {@code REPLCONF} has been received, but not {@code PSYNC}. */
        ANNOUNCED("wait_bgsave"),
        /** Waiting for a snapshot to start. */
        WAITS("wait_bgsave"),
        /** The snapshot is being written, and the stream is buffered. */
        SNAPSHOT("wait_bgsave"),
        /** The RDB is being sent or is not yet acknowledged, and the stream is buffered. */
        TRANSFER("send_bulk"),
        ONLINE("online");

        private final String label;

        State(String label) {
            this.label = label;
        }

        /** Returns the name used in {@code INFO}. */
        String label() {
            return label;
        }
    }

    private static final long MILLIS_PER_SECOND = 1000;

    private final Connection connection;
    private final Stream stream;
    private State state = State.ANNOUNCED;
    private int port;
    private String ip = "";
    private boolean capableOfEof;
    private boolean capableOfPsync2;
    private boolean snapshotOnly;
    private boolean withoutKeys;
    private boolean usesPsync;
    private @Nullable Transfer transfer;
    private long ackOffset;
    private long loggedOffset;
    private long ackTimeMs;
    private long waitsSinceMs;
    private boolean gotSnapshot;
    private boolean wasHeard;
    private long streamedBytes;
    private long lastQueuedBytes;
    // replaced rather than reset, to release a large buffer
    private ByteArrayOutputStream kept = new ByteArrayOutputStream();

    ReplicaLink(Connection connection) {
        this.connection = connection;
        Stream under = connection.stream();
        if (under == null) {
            throw new CommandError("ERR replication requires a client connection");
        }
        this.stream = under;
    }

    Connection connection() {
        return connection;
    }

    Stream stream() {
        return stream;
    }

    State state() {
        return state;
    }

    boolean isOnline() {
        return state == State.ONLINE;
    }

    int port() {
        return port;
    }

    void port(int port) {
        this.port = port;
    }

    /** Returns the announced IP address, or else the connection's remote address. */
    String ip() {
        return ip.isEmpty() ? stream().remote().host() : ip;
    }

    void ip(String ip) {
        this.ip = ip;
    }

    boolean capableOfEof() {
        return capableOfEof;
    }

    void capable(String capability) {
        if (capability.equals("eof")) {
            capableOfEof = true;
        } else if (capability.equals("psync2")) {
            capableOfPsync2 = true;
        }
    }

    boolean capableOfPsync2() {
        return capableOfPsync2;
    }

    boolean snapshotOnly() {
        return snapshotOnly;
    }

    void snapshotOnly(boolean snapshotOnly) {
        this.snapshotOnly = snapshotOnly;
    }

    /** Returns true if the replica sent {@code REPLCONF rdb-filter-only}. */
    boolean withoutKeys() {
        return withoutKeys;
    }

    void withoutKeys(boolean withoutKeys) {
        this.withoutKeys = withoutKeys;
    }

    boolean usesPsync() {
        return usesPsync;
    }

    void usesPsync(boolean usesPsync) {
        this.usesPsync = usesPsync;
    }

    long ackOffset() {
        return ackOffset;
    }

    /** Returns the offset that the replica has reported as fsynced to its AOF. */
    long loggedOffset() {
        return loggedOffset;
    }

    void logged(long offset) {
        loggedOffset = Math.max(loggedOffset, offset);
    }

    long ackTimeMs() {
        return ackTimeMs;
    }

    /** Returns the time since the last acknowledgement as Redis computes it: a difference of whole seconds. */
    long lagSeconds(long nowMs) {
        return nowMs / MILLIS_PER_SECOND - ackTimeMs / MILLIS_PER_SECOND;
    }

    long waitsSinceMs() {
        return waitsSinceMs;
    }

    /** Returns true if an RDB transfer has started. */
    boolean gotSnapshot() {
        return gotSnapshot;
    }

    /** Returns true if the replica has acknowledged since the RDB transfer started. */
    boolean wasHeard() {
        return wasHeard;
    }

    /** Returns the replica's listening address, or null if it announced an invalid port. */
    @Nullable
    Address place() {
        return port < 0 || port > Address.MAX_PORT ? null : new Address(ip(), port);
    }

    /** Returns the replica's host as {@code client} sees it. */
    String ipFor(Connection client) {
        Address place = place();
        return place == null ? ip() : client.translate(place).host();
    }

    /** Returns the replica's port as {@code client} sees it. */
    int portFor(Connection client) {
        Address place = place();
        return place == null ? port : client.translate(place).port();
    }

    /** Returns the announced address as {@code ip:port}. */
    String address() {
        return ip() + ":" + port;
    }

    void acknowledged(long offset, long nowMs) {
        wasHeard = true;
        ackOffset = Math.max(ackOffset, offset);
        ackTimeMs = nowMs;
    }

    void waits(long nowMs) {
        state = State.WAITS;
        waitsSinceMs = nowMs;
    }

    /** Starts buffering the stream that follows the snapshot. */
    void awaitsSnapshot() {
        state = State.SNAPSHOT;
        kept = new ByteArrayOutputStream();
    }

    /** Copies the buffered stream of a replica whose snapshot this one shares. */
    void keepAs(ReplicaLink other) {
        if (!snapshotOnly) {
            kept.writeBytes(other.kept.toByteArray());
        }
    }

    void transfers(Transfer newTransfer, long nowMs) {
        state = State.TRANSFER;
        transfer = newTransfer;
        gotSnapshot = true;
        wasHeard = false;
        ackTimeMs = nowMs;
    }

    /** Returns the RDB transfer in progress, or null. */
    @Nullable
    Transfer transfer() {
        return transfer;
    }

    void transferred() {
        Transfer over = transfer;
        transfer = null;
        if (over != null) {
            over.close();
        }
    }

    /** Returns to the initial state after a failed snapshot, so that the replica can retry. */
    void refused() {
        state = State.ANNOUNCED;
    }

    /** Counts progress of the RDB transfer as activity, to prevent a timeout. */
    void lookAtProgress(long nowMs) {
        Transfer sending = transfer;
        long queued = stream().queuedBytes() - (sending == null ? 0 : sending.sentBytes());
        if (queued != lastQueuedBytes || connection.lastActiveMs() > ackTimeMs) {
            lastQueuedBytes = queued;
            ackTimeMs = nowMs;
        }
    }

    /** Sends the buffered stream and switches to sending it directly. */
    void goesOnline(long nowMs) {
        state = State.ONLINE;
        ackTimeMs = nowMs;
        if (kept.size() > 0) {
            byte[] bytes = kept.toByteArray();
            kept = new ByteArrayOutputStream();
            streamedBytes += bytes.length;
            stream().takeOver(bytes, bytes.length);
        }
    }

    private void send(byte[] bytes, int offset, int length) {
        streamedBytes += length;
        stream().write(bytes, offset, length);
    }

    /** Sends stream bytes to an online replica, or buffers them during a full resync. */
    void feed(byte[] bytes, int offset, int length) {
        if (state == State.ONLINE) {
            send(bytes, offset, length);
        } else if ((state == State.TRANSFER || state == State.SNAPSHOT) && !snapshotOnly) {
            kept.write(bytes, offset, length);
        }
    }

    /** Returns the unsent stream bytes, for the output buffer limit. The RDB does not count. */
    long pendingBytes() {
        long unsent = Math.min(streamedBytes, stream().queuedBytes());
        // size() takes a lock, which is avoided when online
        return state == State.ONLINE ? unsent : unsent + kept.size();
    }

    /** Closes the connection of an online replica after its pending output is sent. */
    void endInOrder() {
        if (state == State.ONLINE) {
            stream().close();
        }
    }

    void sendLine(String line) {
        byte[] bytes = line.getBytes(StandardCharsets.ISO_8859_1);
        stream().write(bytes, 0, bytes.length);
    }
}
