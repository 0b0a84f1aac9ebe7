package io.clusterjar.replication;

import io.clusterjar.net.Stream;
import io.clusterjar.persistence.Disk;
import io.clusterjar.persistence.Source;
import java.io.UncheckedIOException;

/**
 * A snapshot on its way to one replica. It leaves as fast as the link takes it, so that what waits in memory does not
 * grow with the data, and no faster than a child process of Redis would write it whom {@code rdb-key-save-delay} slows
 * down.
 */
final class Transfer {
    /** So much may wait on the link. */
    static final int WINDOW_BYTES = 1 << 20;

    private static final int PIECE_BYTES = 64 * 1024;

    private final Stream stream;
    private final Source rdb;
    private final byte[] end;
    private final long beganMs;
    private final long durationMs;
    private final byte[] piece;
    private long sentBytes;
    private boolean ended;

    /**
     * Nothing is sent yet.
     *
     * @param stream goes to the replica
     * @param rdb the snapshot
     * @param end the mark that follows the snapshot, or nothing when its length was announced
     * @param nowMs when it begins
     * @param durationMs how long it takes at least
     */
    Transfer(Stream stream, Source rdb, byte[] end, long nowMs, long durationMs) {
        this.stream = stream;
        this.rdb = rdb;
        this.end = end;
        this.beganMs = nowMs;
        this.durationMs = durationMs;
        this.piece = new byte[(int) Math.min(PIECE_BYTES, rdb.lengthBytes())];
    }

    /**
     * Sends what can be sent now; whether that was the last of it.
     *
     * @throws UncheckedIOException when the snapshot cannot be read
     */
    boolean send(long nowMs) {
        long length = rdb.lengthBytes();
        long elapsedMs = nowMs - beganMs;
        long allowed = elapsedMs >= durationMs ? length : (long) (length * ((double) elapsedMs / durationMs));
        while (sentBytes < allowed && stream.queuedBytes() < WINDOW_BYTES) {
            int count = rdb.read(piece, 0, (int) Math.min(piece.length, allowed - sentBytes));
            if (count <= 0) {
                throw Disk.failure("the RDB file was truncated during the transfer");
            }
            stream.write(piece, 0, count);
            sentBytes += count;
        }
        if (sentBytes == length && !ended) {
            stream.write(end, 0, end.length);
            close();
        }
        return ended;
    }

    /** Whether a mark tells the replica where it ends. */
    boolean isMarked() {
        return end.length > 0;
    }

    /** How much of the snapshot was sent. */
    long sentBytes() {
        return sentBytes;
    }

    /** Lets go of the snapshot. */
    void close() {
        ended = true;
        rdb.close();
    }
}
