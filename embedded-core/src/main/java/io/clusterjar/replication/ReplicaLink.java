package io.clusterjar.replication;

import io.clusterjar.command.CommandError;
import io.clusterjar.engine.Connection;
import io.clusterjar.net.Address;
import io.clusterjar.net.Stream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** A master's view of one of its replicas: where it stands and what it has acknowledged. */
final class ReplicaLink {
    /** How far the replica is. */
    enum State {
        /** REPLCONF came, PSYNC did not yet. */
        ANNOUNCED("wait_bgsave"),
        /** Waits for a snapshot to be started. */
        WAITS("wait_bgsave"),
        /** A snapshot is being written for it; what changes meanwhile is kept. */
        SNAPSHOT("wait_bgsave"),
        /** The snapshot is on its way or not yet confirmed; what is written meanwhile is kept. */
        TRANSFER("send_bulk"),
        /** Gets the stream as it is written. */
        ONLINE("online");

        private final String label;

        State(String label) {
            this.label = label;
        }

        /** As {@code INFO} prints it. */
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
    private ByteArrayOutputStream kept = new ByteArrayOutputStream(); // another one when it is let go: it may be large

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

    /** The address that the replica announced, else the one it came from. */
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

    /** Whether the replica wants no keys: {@code REPLCONF rdb-filter-only}. */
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

    /** What of the stream is in the replica's log, as far as it said. */
    long loggedOffset() {
        return loggedOffset;
    }

    void logged(long offset) {
        loggedOffset = Math.max(loggedOffset, offset);
    }

    long ackTimeMs() {
        return ackTimeMs;
    }

    /** How long it was not heard, in seconds as Redis counts them: by how much the second has changed since. */
    long lagSeconds(long nowMs) {
        return nowMs / MILLIS_PER_SECOND - ackTimeMs / MILLIS_PER_SECOND;
    }

    long waitsSinceMs() {
        return waitsSinceMs;
    }

    /** Whether a snapshot was sent to it, or some of it. */
    boolean gotSnapshot() {
        return gotSnapshot;
    }

    /** Whether it was heard since then. */
    boolean wasHeard() {
        return wasHeard;
    }

    /** Where it can be reached; null when it has announced a port that nobody can have. */
    @Nullable
    Address place() {
        return port < 0 || port > Address.MAX_PORT ? null : new Address(ip(), port);
    }

    /** Its host as {@code client} finds it. */
    String ipFor(Connection client) {
        Address place = place();
        return place == null ? ip() : client.translate(place).host();
    }

    /** Its port as {@code client} finds it. */
    int portFor(Connection client) {
        Address place = place();
        return place == null ? port : client.translate(place).port();
    }

    /** Where it says that it can be reached. */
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

    /** From now on the stream is kept for it, for after the snapshot. */
    void awaitsSnapshot() {
        state = State.SNAPSHOT;
        kept = new ByteArrayOutputStream();
    }

    /** The same snapshot will do as for {@code other}, and so what was kept for that one. */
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

    /** The snapshot that is being sent, or null. */
    @Nullable
    Transfer transfer() {
        return transfer;
    }

    /** All of the snapshot was sent, or nobody wants it any more. */
    void transferred() {
        Transfer over = transfer;
        transfer = null;
        if (over != null) {
            over.close();
        }
    }

    /** It cannot have a snapshot, and may ask again. */
    void refused() {
        state = State.ANNOUNCED;
    }

    /** While the snapshot is on its way, bytes that leave are a sign of life. */
    void lookAtProgress(long nowMs) {
        Transfer sending = transfer;
        long queued = stream().queuedBytes() - (sending == null ? 0 : sending.sentBytes());
        if (queued != lastQueuedBytes || connection.lastActiveMs() > ackTimeMs) {
            lastQueuedBytes = queued;
            ackTimeMs = nowMs;
        }
    }

    /** From now on the stream goes out as it is written; what was kept goes first. */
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

    /** Bytes of the stream: sent when online, kept while the snapshot is on its way. */
    void feed(byte[] bytes, int offset, int length) {
        if (state == State.ONLINE) {
            send(bytes, offset, length);
        } else if ((state == State.TRANSFER || state == State.SNAPSHOT) && !snapshotOnly) {
            kept.write(bytes, offset, length);
        }
    }

    /** Bytes of the stream that wait to be sent, for the output buffer's limit; a snapshot's do not count. */
    long pendingBytes() {
        long unsent = Math.min(streamedBytes, stream().queuedBytes());
        return state == State.ONLINE ? unsent : unsent + kept.size(); // a lock, for nothing when it is online
    }

    /** Ends the stream once all of it has left, if it is online. */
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
