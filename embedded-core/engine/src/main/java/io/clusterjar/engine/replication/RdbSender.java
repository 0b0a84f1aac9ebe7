package io.clusterjar.engine.replication;

import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.net.Stream;
import java.io.UncheckedIOException;

/**
 * The transfer of an RDB to one replica. It is paced by the connection, so that memory use does not grow with the data
 * set, and by {@code rdb-key-save-delay}, like a Redis child process.
 */
final class RdbSender {
    /** The maximum number of bytes queued on the connection. */
    static final int WINDOW_BYTES = 1 << 20;

    private static final int CHUNK_BYTES = 64 * 1024;

    private final Stream stream;
    private final ByteSource rdb;
    private final byte[] eofMark;
    private final long startMs;
    private final long durationMs;
    private final byte[] chunk;
    private long sentBytes;
    private boolean ended;

    /**
     * Prepares a transfer.
     *
     * @param eofMark the EOF mark, or empty if the length was announced
     * @param durationMs the minimum duration
     */
    RdbSender(Stream stream, ByteSource rdb, byte[] eofMark, long nowMs, long durationMs) {
        this.stream = stream;
        this.rdb = rdb;
        this.eofMark = eofMark;
        this.startMs = nowMs;
        this.durationMs = durationMs;
        this.chunk = new byte[(int) Math.min(CHUNK_BYTES, rdb.lengthBytes())];
    }

    /**
     * Sends as much as the pacing allows. Returns true when the transfer is complete.
     *
     * @throws UncheckedIOException if the RDB cannot be read
     */
    boolean send(long nowMs) {
        long length = rdb.lengthBytes();
        long elapsedMs = nowMs - startMs;
        long allowed = elapsedMs >= durationMs ? length : (long) (length * ((double) elapsedMs / durationMs));
        while (sentBytes < allowed && stream.queuedBytes() < WINDOW_BYTES) {
            int count = rdb.read(chunk, 0, (int) Math.min(chunk.length, allowed - sentBytes));
            if (count <= 0) {
                throw Disk.failure("the RDB file was truncated during the transfer");
            }
            stream.write(chunk, 0, count);
            sentBytes += count;
        }
        if (sentBytes == length && !ended) {
            stream.write(eofMark, 0, eofMark.length);
            close();
        }
        return ended;
    }

    boolean hasEofMark() {
        return eofMark.length > 0;
    }

    long sentBytes() {
        return sentBytes;
    }

    void close() {
        ended = true;
        rdb.close();
    }
}
