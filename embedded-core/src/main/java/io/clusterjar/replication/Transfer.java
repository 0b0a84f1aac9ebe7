package io.clusterjar.replication;

import io.clusterjar.net.Stream;
import io.clusterjar.persistence.Disk;
import io.clusterjar.persistence.Source;
import java.io.UncheckedIOException;

/**
 * The transfer of an RDB to one replica. It is paced by the connection, so that memory use does not grow with the data
 * set, and by {@code rdb-key-save-delay}, like a Redis child process.
 */
final class Transfer {
    /** The maximum number of bytes queued on the connection. */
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
     * Prepares a transfer.
     *
     * @param end the EOF mark, or empty if the length was announced
     * @param durationMs the minimum duration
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
     * Sends as much as the pacing allows. Returns true when the transfer is complete.
     *
     * @throws UncheckedIOException if the RDB cannot be read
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

    boolean isMarked() {
        return end.length > 0;
    }

    long sentBytes() {
        return sentBytes;
    }

    void close() {
        ended = true;
        rdb.close();
    }
}
