package io.clusterjar.engine.persistence.aof;

import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.util.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * A strict parser for one AOF file, which may contain only arrays of bulk strings and annotation lines starting with
 * {@code #}. It allocates memory only for bytes that exist in the file, never for a declared length alone.
 */
public final class AofReader {
    private static final int BUFFER_BYTES = 128 * 1024;
    /** An upper bound on the length of a count or length line. */
    private static final int MAX_NUMBER_BYTES = 24;

    private static final int MAX_LINE_BYTES = 1024;
    private static final long TRUNCATED = -1;

    private final String file;
    private final ByteSource source;
    private final Memory memory;
    private final Args args = new Args();
    private byte[] buffer;
    private long base; // offset of buffer[0] in the file
    private int start; // start of the current command
    private int at;
    private int end;
    private long endOffset = Long.MAX_VALUE;
    private boolean malformed;
    private boolean truncated;
    private String lastAnnotation = "";

    /**
     * Creates a reader at the current position of {@code source}.
     *
     * @param file the name to use in error messages
     * @param readAhead bytes already read from {@code source}, which are parsed first
     * @param offset the file offset of those bytes
     */
    public AofReader(String file, ByteSource source, byte[] readAhead, long offset, Memory memory) {
        this.file = file;
        this.source = source;
        this.memory = memory;
        base = offset;
        end = readAhead.length;
        buffer = new byte[Math.max(readAhead.length, Math.clamp(source.lengthBytes(), 64, BUFFER_BYTES))];
        System.arraycopy(readAhead, 0, buffer, 0, end);
    }

    /** Ignores the file from an offset on. Call this before the first command. */
    public AofReader endingAt(long offset) {
        endOffset = offset;
        return this;
    }

    /** Returns the file offset after the last command. */
    long offset() {
        return base + at;
    }

    /** Returns the file offset of the last command. */
    long startOffset() {
        return base + start;
    }

    /** Returns the annotation that ends the file, or empty if there is none. */
    String lastAnnotation() {
        return lastAnnotation;
    }

    /** Returns true if the file ended inside a command or annotation. */
    boolean isTruncated() {
        return truncated;
    }

    /**
     * Returns the next command, or null if no complete one remains. The result is valid until the next call.
     *
     * @throws CorruptAofException if the content is malformed
     */
    public @Nullable Args next() {
        start = at;
        int annotationStart = at;
        while (ensureBuffered(1) && buffer[at] == '#') {
            if (!skipLine()) {
                return markTruncated();
            }
            annotationStart = start;
            start = at;
        }
        if (at == end) {
            lastAnnotation = Bytes.text(buffer, annotationStart, at - annotationStart);
            return null;
        }
        long count = readNumber('*');
        if (count == TRUNCATED) {
            return markTruncated();
        }
        if (count < 1) {
            at = start;
            throw badFormat();
        }
        args.reset(buffer);
        for (long i = 0; i < count; i++) {
            long length = ensureBuffered(1) ? readNumber('$') : TRUNCATED;
            if (length == TRUNCATED || !ensureBuffered(length + 2)) {
                return markTruncated();
            }
            args.add(at, (int) length);
            at += (int) length;
            if (buffer[at] != '\r' || buffer[at + 1] != '\n') {
                throw badFormat();
            }
            at += 2;
        }
        return args;
    }

    private @Nullable Args markTruncated() {
        truncated = true;
        at = start;
        return null;
    }

    /** Returns true if {@link #next} has failed on the content, and not for lack of memory. */
    boolean isMalformed() {
        return malformed;
    }

    private CorruptAofException badFormat() {
        malformed = true;
        return new CorruptAofException(
                "Bad file format reading the append only file " + file + " at byte " + (base + at)
                        + ": make a backup of your AOF file, then use ./redis-check-aof --fix <filename.manifest>");
    }

    private boolean skipLine() {
        while (ensureBuffered(1)) {
            if (buffer[at++] == '\n') {
                return true;
            }
            if (at - start > MAX_LINE_BYTES) {
                throw badFormat();
            }
        }
        return false;
    }

    /** Parses a line of {@code mark} and a number. Returns {@link #TRUNCATED} if the file ends first. */
    private long readNumber(char mark) {
        if (buffer[at] != mark) {
            throw badFormat();
        }
        long value = 0;
        int digits = 0;
        for (int i = 1; ensureBuffered(i + 1L); i++) {
            int c = buffer[at + i];
            if (c == '\n' && digits > 0) {
                at += i + 1;
                return value;
            }
            if (c >= '0' && c <= '9' && i < MAX_NUMBER_BYTES && value < Integer.MAX_VALUE) {
                value = value * 10 + c - '0';
                digits++;
            } else if (c != '\r' || digits == 0) {
                throw badFormat();
            }
        }
        return TRUNCATED;
    }

    private long remainingBytes() {
        return Math.min(source.lengthBytes(), endOffset) - offset();
    }

    /** Buffers {@code count} more bytes. Returns false if the file is too short. */
    private boolean ensureBuffered(long count) {
        if (count <= end - at) {
            return true;
        }
        if (count > remainingBytes()) {
            return false;
        }
        ensureCapacity(count);
        while (end - at < count) {
            int more = source.read(buffer, end, (int) Math.min(buffer.length - end, endOffset - base - end));
            if (more <= 0) {
                return false; // the file is shorter than its reported length
            }
            end += more;
        }
        return true;
    }

    private void ensureCapacity(long count) {
        long needed = at - start + count;
        byte[] target = buffer;
        if (needed > buffer.length) {
            long length = Math.min(Disk.MAX_ARRAY_BYTES, Math.max(needed, 2L * buffer.length));
            if (needed > length || !memory.canAllocate(length)) {
                throw CorruptAofException.refusal("Unrecoverable error reading the append only file " + file
                        + " at byte " + (base + start) + ": out of memory reading a command of " + needed + " bytes");
            }
            target = new byte[(int) length];
        }
        if (start > 0 || target != buffer) {
            System.arraycopy(buffer, start, target, 0, end - start);
            args.rebase(target, -start);
            base += start;
            at -= start;
            end -= start;
            start = 0;
            buffer = target;
        }
    }
}
