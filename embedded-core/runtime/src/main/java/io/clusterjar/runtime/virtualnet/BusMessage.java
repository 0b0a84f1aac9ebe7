package io.clusterjar.runtime.virtualnet;

/**
 * One complete cluster bus packet in transit.
 *
 * @param bytes the packet including its header; must not be modified
 */
public record BusMessage(byte[] bytes) {
    static final int PING = 0;
    static final int PONG = 1;

    private static final int LENGTH_OFFSET = 4;
    private static final int TYPE_OFFSET = 12;
    private static final int MINIMUM_BYTES = 16;

    /** Returns a packet that has nothing but a type below 128. */
    static BusMessage headerOf(int type) {
        byte[] header = new byte[MINIMUM_BYTES];
        header[TYPE_OFFSET + 1] = (byte) type;
        return new BusMessage(header);
    }

    /** Returns the type from the header, or -1 if the packet is too short. */
    public int type() {
        return bytes.length < TYPE_OFFSET + 2 ? -1 : (bytes[TYPE_OFFSET] & 0xff) << 8 | bytes[TYPE_OFFSET + 1] & 0xff;
    }

    /** Returns the length of the complete packet at {@code offset}, or -1 if there is none. */
    static int lengthAt(byte[] bytes, int offset, int end) {
        if (end - offset < MINIMUM_BYTES) {
            return -1;
        }
        int length = declaredLengthAt(bytes, offset);
        return length >= MINIMUM_BYTES && length <= end - offset ? length : -1;
    }

    /** Returns the length field of the header at {@code offset}, or -1 if the signature is missing. */
    static int declaredLengthAt(byte[] bytes, int offset) {
        if (bytes[offset] != 'R' || bytes[offset + 1] != 'C' || bytes[offset + 2] != 'm' || bytes[offset + 3] != 'b') {
            return -1;
        }
        int at = offset + LENGTH_OFFSET;
        return (bytes[at] & 0xff) << 24
                | (bytes[at + 1] & 0xff) << 16
                | (bytes[at + 2] & 0xff) << 8
                | bytes[at + 3] & 0xff;
    }
}
