package io.clusterjar.engine.persistence.aof.checked;

import io.clusterjar.engine.persistence.aof.CorruptAofException;
import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.util.Bytes;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * Verifies the {@linkplain AofBatch batches} of one incremental file before any of its commands runs.
 *
 * <p>A power loss can leave anything in the bytes that had no fsync. The first invalid batch is therefore the start of
 * a torn tail, unless a later header shows that it had been fsynced. Then the file is damaged.
 */
final class AofFileCheck implements AutoCloseable {
    private static final int BUFFER_BYTES = 64 * 1024;

    /** What Redis, or a clusterjar without checksums, appends first. */
    private static final List<String> FOREIGN_STARTS =
            List.of("*2\r\n$6\r\nSELECT\r\n", "*1\r\n$5\r\nMULTI\r\n", "#TS:", "#history ");

    private final ByteSource source;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    /** The file offset of {@code buffer[0]}. */
    private long base;

    private int at;
    private int end;
    private long validBytes;

    /** A header shows that the bytes before this offset were fsynced. */
    private long provenBytes;

    private boolean synced;
    private boolean foreign;
    private boolean padded;
    private AofStamp stamp;

    /**
     * Takes over {@code source}.
     *
     * @param from 0, or the end of a batch that begins with a term
     * @param initial the stamp at the end of the previous file
     */
    AofFileCheck(ByteSource source, long from, AofStamp initial) {
        stamp = initial;
        this.source = source;
        base = Math.max(0, from - AofBatch.MAX_STAMP_BYTES);
        source.skip(base);
        validBytes = from;
        int before = (int) (from - base);
        if (before > 0 && fill(before)) {
            findStampBefore(before);
            at = before;
        }
    }

    private void findStampBefore(int limit) {
        for (int start = limit - AofBatch.HEADER_BYTES; start >= 0; start--) {
            AofBatch header = AofBatch.parse(buffer, start);
            int content = start + AofBatch.HEADER_BYTES;
            if (header != null
                    && header.lengthBytes() == limit - content
                    && header.checksum() == AofBatch.checksum(buffer, content, header.lengthBytes())) {
                String term = AofBatch.term(buffer, content, header.lengthBytes());
                noteProof(header, base + start);
                stamp = term == null ? stamp : new AofStamp(term, header.offset());
                return;
            }
        }
    }

    /** Checks about {@code bytes} more bytes. Returns true at the end of the file or of its valid part. */
    boolean check(long bytes) {
        long startBytes = validBytes;
        while (validBytes - startBytes < bytes) {
            if (validBytes == source.lengthBytes()) {
                return true;
            } else if (!checkBatch()) {
                synced = findsProofOfFsync();
                foreign &= synced || !endsWithPadding(); // another server appends behind the padding
                return true;
            }
        }
        return false;
    }

    private boolean checkBatch() {
        AofBatch header = fill(AofBatch.HEADER_BYTES) ? AofBatch.parse(buffer, at) : null;
        if (header == null) {
            skipPadding();
            String start = Bytes.text(buffer, at, Math.min(end - at, AofBatch.HEADER_BYTES));
            foreign = FOREIGN_STARTS.stream().anyMatch(start::startsWith);
            return false;
        }
        long headerAt = base + at;
        at += AofBatch.HEADER_BYTES;
        int termBytes = Math.min(header.lengthBytes(), AofBatch.MAX_STAMP_BYTES);
        String term = fill(termBytes) ? AofBatch.term(buffer, at, termBytes) : null;
        CRC32C crc = new CRC32C();
        for (int left = header.lengthBytes(); left > 0; ) {
            if (!fill(1)) {
                return false;
            }
            int count = Math.min(left, end - at);
            crc.update(buffer, at, count);
            at += count;
            left -= count;
        }
        if ((int) crc.getValue() != header.checksum()) {
            return false;
        }
        stamp = term != null
                ? new AofStamp(term, header.offset())
                : new AofStamp(stamp.term(), Math.max(stamp.offset(), header.offset()));
        noteProof(header, headerAt);
        validBytes = base + at;
        return true;
    }

    private void noteProof(AofBatch header, long headerAt) {
        if (header.unsyncedBytes() != AofBatch.UNKNOWN) {
            provenBytes = Math.max(provenBytes, headerAt - header.unsyncedBytes());
        }
    }

    private void skipPadding() {
        long start = base + at;
        for (; fill(2) && buffer[at] == AofReserve.paddingAt(base + at); at++) {
            if (buffer[at] == '#' && buffer[at + 1] != AofReserve.paddingAt(base + at + 1)) {
                break; // another annotation, such as a header
            }
        }
        boolean isAtLastByte = !fill(2) && end - at == 1 && base + at > start;
        padded = isAtLastByte && buffer[at] == '\n' && AofReserve.paddingAt(base + at) == '\n';
        fill(AofBatch.HEADER_BYTES);
    }

    /** Checks the last bytes of the file, which {@link #findsProofOfFsync} leaves in the buffer. */
    private boolean endsWithPadding() {
        for (int i = at; i < end; i++) {
            if (buffer[i] != AofReserve.paddingAt(base + i)) {
                return false;
            }
        }
        return true;
    }

    private boolean findsProofOfFsync() {
        for (; fill(AofBatch.HEADER_BYTES); at++) {
            AofBatch header = AofBatch.parse(buffer, at);
            if (header != null
                    && header.unsyncedBytes() != AofBatch.UNKNOWN
                    && base + at - header.unsyncedBytes() > validBytes) {
                return true;
            }
        }
        return false;
    }

    /** Buffers {@code count} bytes from the current position. Returns false if the file ends first. */
    private boolean fill(int count) {
        if (end - at >= count) {
            return true;
        }
        System.arraycopy(buffer, at, buffer, 0, end - at);
        base += at;
        end -= at;
        at = 0;
        while (end < count) {
            int read = source.read(buffer, end, buffer.length - end);
            if (read <= 0) {
                return false;
            }
            end += read;
        }
        return true;
    }

    /** Returns the offset after the last valid batch. */
    long validBytes() {
        return validBytes;
    }

    long provenBytes() {
        return provenBytes;
    }

    long lengthBytes() {
        return source.lengthBytes();
    }

    /** Returns true if bytes that had been fsynced are invalid or missing, as the first batch always has been. */
    boolean isDamaged() {
        return synced || validBytes == 0;
    }

    CorruptAofException damage(String path) {
        return new CorruptAofException("The append only file " + path + " is damaged at byte " + validBytes
                + ": data that had been fsynced is missing or has a wrong checksum");
    }

    /** Returns true if only the padding of an {@link AofReserve} follows the valid part. */
    boolean isPadded() {
        return padded;
    }

    /** Returns true if another server has appended commands without checksums to the valid part. */
    boolean hasForeignTail() {
        return foreign;
    }

    /** Returns the stamp after the last valid batch. */
    AofStamp stamp() {
        return stamp;
    }

    @Override
    public void close() {
        source.close();
    }
}
