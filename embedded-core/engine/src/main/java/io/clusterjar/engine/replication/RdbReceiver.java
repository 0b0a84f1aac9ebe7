package io.clusterjar.engine.replication;

import io.clusterjar.engine.persistence.rdb.RdbSpool;
import io.clusterjar.engine.port.disk.ByteSource;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** An RDB being received from a master, delimited by its announced length or by an EOF mark. */
final class RdbReceiver implements AutoCloseable {
    private static final String EOF_PREFIX = "$EOF:";
    private static final int MARK_BYTES = 40;

    private final RdbSpool spool;
    private final long lengthBytes;
    private final byte[] mark;
    /** The last bytes received, held back because they may be the EOF mark. */
    private final byte[] tail;

    private int tailBytes;
    private long receivedBytes;

    private RdbReceiver(RdbSpool spool, long lengthBytes, byte[] mark) {
        this.spool = spool;
        this.lengthBytes = lengthBytes;
        this.mark = mark;
        this.tail = new byte[mark.length];
    }

    /**
     * Creates a receiver from the header line of the transfer.
     *
     * @throws NumberFormatException if the line is not a valid header
     */
    static RdbReceiver fromHeader(String line, RdbSpool spool) {
        if (line.startsWith(EOF_PREFIX) && line.length() >= EOF_PREFIX.length() + MARK_BYTES) {
            String mark = line.substring(EOF_PREFIX.length(), EOF_PREFIX.length() + MARK_BYTES);
            return new RdbReceiver(spool, 0, mark.getBytes(StandardCharsets.ISO_8859_1));
        }
        long length = line.startsWith("$") ? Long.parseLong(line.substring(1)) : -1;
        if (length < 0) {
            throw new NumberFormatException(line);
        }
        return new RdbReceiver(spool, length, new byte[0]);
    }

    boolean hasEofMark() {
        return mark.length > 0;
    }

    /** Returns the announced length, or 0 with an EOF mark. */
    long lengthBytes() {
        return lengthBytes;
    }

    long receivedBytes() {
        return receivedBytes;
    }

    /**
     * Consumes received bytes.
     *
     * @return the number of bytes that belong to the RDB. With an EOF mark this is all of them, because the master then
     *     waits for an acknowledgement
     * @throws java.io.UncheckedIOException if the bytes cannot be stored
     */
    int receive(byte[] bytes, int offset, int length) {
        int count = hasEofMark() ? length : (int) Math.min(length, lengthBytes - receivedBytes);
        receivedBytes += count;
        if (!hasEofMark()) {
            spool.write(bytes, offset, count);
            return count;
        }
        int payloadBytes = Math.max(0, tailBytes + count - MARK_BYTES); // bytes that can no longer be part of the mark
        int fromTail = Math.min(payloadBytes, tailBytes);
        spool.write(tail, 0, fromTail);
        spool.write(bytes, offset, payloadBytes - fromTail);
        System.arraycopy(tail, fromTail, tail, 0, tailBytes - fromTail);
        tailBytes -= fromTail;
        int rest = count - (payloadBytes - fromTail);
        System.arraycopy(bytes, offset + count - rest, tail, tailBytes, rest);
        tailBytes += rest;
        return count;
    }

    boolean isComplete() {
        return hasEofMark() ? tailBytes == MARK_BYTES && Arrays.equals(tail, mark) : receivedBytes == lengthBytes;
    }

    /** Returns the complete RDB for a reader that precedes {@link #take}. */
    ByteSource peek() {
        return spool.open();
    }

    /** Returns the complete RDB, which can be read once. */
    ByteSource take() {
        ByteSource all = spool.open();
        spool.close();
        return all;
    }

    @Override
    public void close() {
        spool.close();
    }
}
