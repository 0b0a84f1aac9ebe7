package io.clusterjar.engine.replication;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.Stream;
import io.clusterjar.engine.util.ChunkedBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** A master's state for one replica: its capabilities, synchronisation state and acknowledged offsets. */
final class ReplicaLink {
    enum State {
        /** {@code REPLCONF} has been received, but not {@code PSYNC}. */
        ANNOUNCED("wait_bgsave"),
        /** Waiting for a snapshot to start. */
        WAIT_BGSAVE_START("wait_bgsave"),
        /** The snapshot is being written, and the stream is buffered. */
        WAIT_BGSAVE_END("wait_bgsave"),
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

    private static final int PIECE_BYTES = 256 * 1024;

    private final Connection connection;
    private final Stream stream;
    private State state = State.ANNOUNCED;
    private int port;
    private String ip = "";
    private boolean supportsEof;
    private boolean supportsPsync2;
    private int majorVersion;
    private boolean informed;
    private String nodeId = "";
    private boolean rdbOnly;
    private boolean functionsOnly;
    private boolean usesPsync;
    private boolean revoked;
    private @Nullable RdbSender transfer;
    private long ackOffset;
    private long fsyncedOffset;
    private long ackTimeMs;
    private long waitingSinceMs;
    private boolean transferStarted;
    private boolean ackedAfterTransfer;
    private long streamedBytes;
    /** The offset from which a replica counts that has used {@code SYNC}, and so has not learned it. */
    long unknownOffset;

    private long lastQueuedBytes;
    // replaced rather than reset, to release a large buffer
    private ChunkedBuffer buffered = new ChunkedBuffer(Memory.UNLIMITED);

    ReplicaLink(Connection connection) {
        this.connection = connection;
        Stream clientStream = connection.stream();
        if (clientStream == null) {
            throw new CommandError("ERR replication requires a client connection");
        }
        this.stream = clientStream;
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

    /** Returns true from the end of a diskless transfer until the first ACK, which starts the stream. */
    boolean awaitsFirstAck() {
        return state == State.TRANSFER && transfer == null && !rdbOnly && stream.queuedBytes() == 0;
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

    /** Returns the ID from {@code REPLCONF SET-CLUSTER-NODE-ID}, or an empty string. */
    String nodeId() {
        return nodeId;
    }

    void nodeId(String nodeId) {
        this.nodeId = nodeId;
    }

    /** Records that the replica has been sent the open slot migrations. Returns false if it already was. */
    boolean markInformed() {
        boolean first = !informed;
        informed = true;
        return first;
    }

    boolean supportsEof() {
        return supportsEof;
    }

    void addCapability(String capability) {
        if (capability.equals("eof")) {
            supportsEof = true;
        } else if (capability.equals("psync2")) {
            supportsPsync2 = true;
        }
    }

    boolean supportsPsync2() {
        return supportsPsync2;
    }

    /** Returns the major version from {@code REPLCONF version}, or 0. */
    int majorVersion() {
        return majorVersion;
    }

    void majorVersion(int majorVersion) {
        this.majorVersion = majorVersion;
    }

    boolean rdbOnly() {
        return rdbOnly;
    }

    void rdbOnly(boolean rdbOnly) {
        this.rdbOnly = rdbOnly;
    }

    /** Returns true if the replica sent {@code REPLCONF rdb-filter-only}. */
    boolean functionsOnly() {
        return functionsOnly;
    }

    void functionsOnly(boolean functionsOnly) {
        this.functionsOnly = functionsOnly;
    }

    boolean usesPsync() {
        return usesPsync;
    }

    void usesPsync(boolean usesPsync) {
        this.usesPsync = usesPsync;
    }

    /** Returns true if the replica must begin its handshake again, on another connection. */
    boolean isRevoked() {
        return revoked;
    }

    void revoke() {
        revoked = true;
    }

    long ackOffset() {
        return ackOffset;
    }

    /** Returns the offset that the replica has reported as fsynced to its AOF. */
    long fsyncedOffset() {
        return fsyncedOffset;
    }

    void onFsyncAck(long offset) {
        fsyncedOffset = Math.max(fsyncedOffset, offset);
    }

    long ackTimeMs() {
        return ackTimeMs;
    }

    /** Returns the time of the last acknowledgement or, while the replica loads its snapshot, of its last newline. */
    long ackOrNewlineTimeMs() {
        return transferStarted && !ackedAfterTransfer ? Math.max(ackTimeMs, connection.lastActiveMs()) : ackTimeMs;
    }

    long waitingSinceMs() {
        return waitingSinceMs;
    }

    /** Returns true if an RDB transfer has started. */
    boolean transferStarted() {
        return transferStarted;
    }

    /** Returns true if the replica has acknowledged since the RDB transfer started. */
    boolean ackedAfterTransfer() {
        return ackedAfterTransfer;
    }

    /** Returns the replica's listening address, or null if it announced an invalid port. */
    @Nullable
    Address listeningAddress() {
        return port < 0 || port > Address.MAX_PORT ? null : new Address(ip(), port);
    }

    /** Returns the replica's host as {@code client} sees it. */
    String ipFor(Connection client) {
        Address listening = listeningAddress();
        return listening == null ? ip() : client.translate(listening).host();
    }

    /** Returns the replica's port as {@code client} sees it. */
    int portFor(Connection client) {
        Address listening = listeningAddress();
        return listening == null ? port : client.translate(listening).port();
    }

    /** Returns the announced address as {@code ip:port}. */
    String address() {
        return ip() + ":" + port;
    }

    void onAck(long offset, long nowMs) {
        ackedAfterTransfer = true;
        ackOffset = Math.max(ackOffset, offset);
        ackTimeMs = nowMs;
    }

    /** Accounts for acknowledgements that a clock advance has skipped. */
    void onAcksSkipped(long skippedMs) {
        ackTimeMs += skippedMs;
    }

    void onClockShifted(long deltaMs) {
        ackTimeMs += ackTimeMs == 0 ? 0 : deltaMs;
        waitingSinceMs += deltaMs;
    }

    void markWaiting(long nowMs) {
        state = State.WAIT_BGSAVE_START;
        waitingSinceMs = nowMs;
    }

    /** Starts buffering the stream that follows the snapshot. */
    void startBuffering() {
        state = State.WAIT_BGSAVE_END;
        buffered = new ChunkedBuffer(Memory.UNLIMITED);
    }

    /** Copies the buffered stream of a replica whose snapshot this one shares. */
    void copyBufferFrom(ReplicaLink other) {
        if (!rdbOnly) {
            drain(other.buffered.open());
        }
    }

    void startTransfer(RdbSender newTransfer, long nowMs) {
        state = State.TRANSFER;
        transfer = newTransfer;
        transferStarted = true;
        ackedAfterTransfer = false;
        ackTimeMs = nowMs;
    }

    /** Returns the RDB transfer in progress, or null. */
    @Nullable
    RdbSender transfer() {
        return transfer;
    }

    void endTransfer() {
        RdbSender finished = transfer;
        transfer = null;
        if (finished != null) {
            finished.close();
        }
    }

    /** Returns to the initial state after a failed snapshot, so that the replica can retry. */
    void resetSync() {
        state = State.ANNOUNCED;
    }

    /** Counts progress of the RDB transfer as activity, to prevent a timeout. */
    void checkProgress(long nowMs) {
        RdbSender sending = transfer;
        long queued = stream().queuedBytes() - (sending == null ? 0 : sending.sentBytes());
        if (queued != lastQueuedBytes || connection.lastActiveMs() > ackTimeMs) {
            lastQueuedBytes = queued;
            ackTimeMs = nowMs;
        }
    }

    /** Sends the buffered stream and switches to sending it directly. */
    void putOnline(long nowMs) {
        state = State.ONLINE;
        ackTimeMs = nowMs;
        if (buffered.lengthBytes() > 0) {
            ByteSource waiting = buffered.open();
            buffered = new ChunkedBuffer(Memory.UNLIMITED); // so that each chunk is garbage once it is queued
            drain(waiting);
        }
    }

    private void drain(ByteSource source) {
        try (source) {
            byte[] piece = new byte[(int) Math.min(PIECE_BYTES, source.lengthBytes())];
            for (long left = source.lengthBytes(); left > 0; left -= piece.length) {
                int length = (int) Math.min(left, piece.length);
                for (int at = 0; at < length; ) {
                    at += source.read(piece, at, length - at);
                }
                feed(piece, 0, length);
            }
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
        } else if ((state == State.TRANSFER || state == State.WAIT_BGSAVE_END) && !rdbOnly) {
            buffered.write(bytes, offset, length);
        }
    }

    /** Returns the unsent stream bytes, for the output buffer limit. The RDB does not count. */
    long pendingBytes() {
        return Math.min(streamedBytes, stream().queuedBytes()) + buffered.lengthBytes();
    }

    /** Closes the connection of an online replica after its pending output is sent. */
    void closeGracefully() {
        if (state == State.ONLINE) {
            stream().close();
        }
    }

    void sendLine(String line) {
        byte[] bytes = line.getBytes(StandardCharsets.ISO_8859_1);
        stream().write(bytes, 0, bytes.length);
    }
}
