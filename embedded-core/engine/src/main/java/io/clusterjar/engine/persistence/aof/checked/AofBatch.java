package io.clusterjar.engine.persistence.aof.checked;

import io.clusterjar.engine.util.Bytes;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The header of the commands of one event-loop iteration, in the AOF of an edge node. It is an annotation, so Redis
 * skips it. Every incremental file begins with a batch without commands.
 *
 * <pre>
 * #cj1 BASE64 CR LF       length:4  checksum:4  unsynced:4  offset:8  checksum of these fields:4
 * #term TEXT CR LF        only in a batch that sets the term of the {@link AofStamp}
 * *3 CR LF $3 CR LF ...   the commands
 * </pre>
 *
 * @param lengthBytes the length of what follows the header
 * @param checksum the CRC-32C of what follows the header
 * @param unsyncedBytes at most this many bytes before the header had no fsync when it was written
 * @param offset the offset of the stamp after this batch
 */
record AofBatch(int lengthBytes, int checksum, int unsyncedBytes, long offset) {
    static final String TERM_PREFIX = "#term ";
    static final int HEADER_BYTES = 38;
    /** The maximum length of a batch that contains only a term. Redis reads annotations of up to 1,023 bytes. */
    static final int MAX_STAMP_BYTES = HEADER_BYTES + 1023;
    /** The value of {@link #unsyncedBytes} that proves nothing. */
    static final int UNKNOWN = Integer.MAX_VALUE;

    private static final String PREFIX = "#cj1";
    private static final int FIELD_BYTES = 20;

    /** Returns a whole batch. */
    static byte[] of(byte[] content, long offset) {
        byte[] batch = new byte[HEADER_BYTES + content.length];
        System.arraycopy(content, 0, batch, HEADER_BYTES, content.length);
        writeHeader(batch, 0, batch.length, UNKNOWN, offset);
        return batch;
    }

    static byte[] of(AofStamp stamp) {
        return of(Bytes.latin1(termLine(stamp)), stamp.offset());
    }

    static String termLine(AofStamp stamp) {
        return TERM_PREFIX + stamp.term() + "\r\n";
    }

    /** Fills in the header of the batch from {@code start} to {@code end}. */
    static void writeHeader(byte[] bytes, int start, int end, long unsyncedBytes, long offset) {
        int length = end - start - HEADER_BYTES;
        ByteBuffer fields = ByteBuffer.allocate(FIELD_BYTES + Integer.BYTES);
        fields.putInt(length).putInt(checksum(bytes, start + HEADER_BYTES, length));
        fields.putInt((int) Math.min(unsyncedBytes, UNKNOWN)).putLong(offset);
        fields.putInt(checksum(fields.array(), 0, FIELD_BYTES));
        byte[] encoded = Base64.getEncoder().encode(fields.array());
        for (int i = 0; i < PREFIX.length(); i++) {
            bytes[start + i] = (byte) PREFIX.charAt(i);
        }
        System.arraycopy(encoded, 0, bytes, start + PREFIX.length(), encoded.length);
        bytes[start + HEADER_BYTES - 2] = '\r';
        bytes[start + HEADER_BYTES - 1] = '\n';
    }

    /** Returns the header at {@code start}, or null if those {@link #HEADER_BYTES} are not a valid one. */
    static @Nullable AofBatch parse(byte[] bytes, int start) {
        int end = start + HEADER_BYTES;
        if (bytes[start] != '#'
                || bytes[end - 2] != '\r'
                || bytes[end - 1] != '\n'
                || !Bytes.text(bytes, start, PREFIX.length()).equals(PREFIX)) {
            return null;
        }
        ByteBuffer fields;
        try {
            fields = ByteBuffer.wrap(
                    Base64.getDecoder().decode(Arrays.copyOfRange(bytes, start + PREFIX.length(), end - 2)));
        } catch (IllegalArgumentException notBase64) {
            return null;
        }
        if (fields.remaining() != FIELD_BYTES + Integer.BYTES
                || fields.getInt(FIELD_BYTES) != checksum(fields.array(), 0, FIELD_BYTES)) {
            return null;
        }
        AofBatch header = new AofBatch(fields.getInt(), fields.getInt(), fields.getInt(), fields.getLong());
        return header.lengthBytes < 0 || header.unsyncedBytes < 0 ? null : header;
    }

    /** Returns the term with which the content of a batch begins, or null. */
    static @Nullable String term(byte[] bytes, int start, int length) {
        if (length == 0 || bytes[start] != '#') {
            return null;
        }
        String text = Bytes.text(bytes, start, Math.min(length, MAX_STAMP_BYTES));
        int end = text.indexOf('\r');
        return text.startsWith(TERM_PREFIX) && end > 0 ? text.substring(TERM_PREFIX.length(), end) : null;
    }

    static int checksum(byte[] bytes, int start, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, start, length);
        return (int) crc.getValue();
    }
}
