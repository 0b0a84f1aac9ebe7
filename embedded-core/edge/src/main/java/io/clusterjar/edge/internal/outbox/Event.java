package io.clusterjar.edge.internal.outbox;

import java.util.List;
import java.util.zip.CRC32C;

/**
 * A queued event.
 *
 * @param id its ID in the local stream, which increases even if the clock goes back
 * @param fields names and values in turn
 */
record Event(String id, List<byte[]> fields) {
    static long lengthBytes(List<byte[]> fields) {
        long length = 0;
        for (byte[] part : fields) {
            length += part.length;
        }
        return length;
    }

    /** Compares two stream IDs, whose parts are unsigned numbers. */
    static int compareIds(String first, String second) {
        String[] a = first.split("-", 2);
        String[] b = second.split("-", 2);
        int order = Long.compareUnsigned(Long.parseUnsignedLong(a[0]), Long.parseUnsignedLong(b[0]));
        return order != 0 ? order : Long.compareUnsigned(Long.parseUnsignedLong(a[1]), Long.parseUnsignedLong(b[1]));
    }

    long lengthBytes() {
        return lengthBytes(fields);
    }

    long checksum() {
        CRC32C checksum = new CRC32C();
        for (byte[] part : fields) {
            checksum.update(part);
            checksum.update(part.length);
        }
        return checksum.getValue();
    }
}
