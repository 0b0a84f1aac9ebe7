package io.clusterjar.runtime.virtualnet;

import java.util.Arrays;
import java.util.function.ObjIntConsumer;

/**
 * Reassembles cluster bus packets from a real socket, because message filters need complete packets. Other data, such
 * as TLS records or garbage, passes through unchanged for the receiver to validate.
 */
public final class BusPacketAssembler {
    private static final byte[] EMPTY = {};
    private static final int PREFIX_BYTES = 8;
    /** Data that declares a longer packet passes through unbuffered. */
    private static final int LENGTH_LIMIT_BYTES = 1 << 29;

    private byte[] buffer = EMPTY;
    private int length;
    private boolean passThrough;

    /**
     * Consumes received bytes.
     *
     * @param sink receives one or more complete packets at offset 0; must not retain the array
     */
    public void accept(byte[] bytes, int count, ObjIntConsumer<byte[]> sink) {
        if (length == 0 && (passThrough || completeBytes(bytes, count) == count)) {
            sink.accept(bytes, count);
            return;
        }
        if (buffer.length - length < count) {
            buffer = Arrays.copyOf(buffer, Math.max(buffer.length * 2, length + count));
        }
        System.arraycopy(bytes, 0, buffer, length, count);
        length += count;
        int complete = completeBytes(buffer, length);
        if (complete == 0) {
            return;
        }
        byte[] packets = buffer;
        int rest = length - complete;
        buffer = rest == 0 ? EMPTY : Arrays.copyOfRange(packets, complete, length);
        length = rest;
        sink.accept(packets, complete);
    }

    /** Returns the number of leading bytes that form complete packets, or all bytes if they are not bus traffic. */
    private int completeBytes(byte[] bytes, int end) {
        int at = 0;
        while (at < end) {
            int total = end - at < PREFIX_BYTES ? PREFIX_BYTES : BusMessage.declaredLengthAt(bytes, at);
            if (bytes[at] != 'R' || total < PREFIX_BYTES || total > LENGTH_LIMIT_BYTES) {
                passThrough = true;
                return end;
            }
            if (total > end - at) {
                break;
            }
            at += total;
        }
        return at;
    }
}
