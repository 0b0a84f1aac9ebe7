package io.clusterjar.engine.cluster.gossip;

import java.util.Arrays;

/** Splits the byte stream of one bus link into packets. */
public final class BusFramer {
    /** Maximum packet length. Published messages are below 512 MB, so a longer packet is a protocol error. */
    public static final int LENGTH_LIMIT_BYTES = 1 << 29;

    private static final int PREFIX_BYTES = 8;

    private static final int MAX_RETAINED_BYTES = 1 << 16;

    private static final byte[] EMPTY = {};

    private byte[] buffer = EMPTY;
    private int length;

    /** A consumer of complete packets. */
    @FunctionalInterface
    public interface Sink {
        /** Handles a packet whose bytes are valid only during the call. Returns false if the link has been closed. */
        boolean packet(byte[] bytes, int offset, int length);
    }

    /**
     * Consumes received bytes and passes each complete packet to {@code sink}.
     *
     * @return false on a protocol error; the caller must close the link
     */
    public boolean accept(byte[] bytes, int offset, int count, Sink sink) {
        byte[] from = bytes;
        int at = offset;
        int end = offset + count;
        if (length > 0) {
            append(bytes, offset, count);
            from = buffer;
            at = 0;
            end = length;
        }
        while (end - at >= PREFIX_BYTES) {
            long total = BusCodec.getInt(from, at + 4);
            if (from[at] != 'R' || from[at + 1] != 'C' || from[at + 2] != 'm' || from[at + 3] != 'b') {
                return false;
            }
            if (total < BusCodec.HEADER_BYTES || total > LENGTH_LIMIT_BYTES) {
                return false;
            }
            if (end - at < total) {
                break;
            }
            if (!sink.packet(from, at, (int) total)) {
                return true;
            }
            at += (int) total;
        }
        retainRemainder(from, at, end - at);
        return true;
    }

    private void append(byte[] bytes, int offset, int count) {
        if (buffer.length - length < count) {
            buffer = Arrays.copyOf(buffer, Math.max(buffer.length * 2, length + count));
        }
        System.arraycopy(bytes, offset, buffer, length, count);
        length += count;
    }

    private void retainRemainder(byte[] from, int at, int count) {
        if (from == buffer) {
            if (at > 0 && buffer.length > MAX_RETAINED_BYTES) { // release the buffer of a large packet
                buffer = Arrays.copyOfRange(buffer, at, at + count);
            } else if (at > 0) {
                System.arraycopy(buffer, at, buffer, 0, count);
            }
            length = count;
        } else if (count > 0) {
            length = 0;
            append(from, at, count);
        }
    }
}
