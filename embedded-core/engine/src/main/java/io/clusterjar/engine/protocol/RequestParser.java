package io.clusterjar.engine.protocol;

import io.clusterjar.engine.port.memory.Memory;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * An incremental parser for multibulk and inline requests.
 *
 * <p>A request that arrives in one chunk is a view on that chunk. Only an incomplete tail is copied to the parser's own
 * buffer, and parsing resumes where it stopped, so a large value is copied once.
 *
 * <pre>
 * parser.feed(bytes, offset, length);
 * for (Args args = parser.next(); args != null; args = parser.next()) { ... }
 * parser.retainUnread();
 * </pre>
 */
public final class RequestParser {
    /** Maximum bytes in an inline request or in the header of an array or bulk string. */
    public static final int LINE_LIMIT = 64 * 1024;
    /** Maximum arguments per request before authentication. */
    public static final int UNAUTHENTICATED_ARGS_LIMIT = 10;
    /** Maximum bytes per argument before authentication. */
    public static final int UNAUTHENTICATED_BULK_LIMIT = 16384;
    /** The default of {@code proto-max-bulk-len}. */
    public static final long DEFAULT_BULK_LIMIT = 512L * 1024 * 1024;

    private static final int MAX_RETAINED_BYTES = 64 * 1024;
    private static final int ARRAY_LIMIT = Integer.MAX_VALUE - 16;
    private static final byte[] EMPTY = new byte[0];

    /** Up to this size, buffer space for a bulk string is allocated from its declared length alone. */
    private static final int TRUSTED_BYTES = 1024 * 1024;

    private final Memory memory;
    private Args args = new Args();
    private byte[] ownBuffer = EMPTY;
    private byte[] buffer = EMPTY;
    /** Start of the current request. Earlier bytes are counted in {@code consumed}. */
    private int start;

    private int position;

    private int end;
    private int argsLeft;
    private int bulkLength = -1;
    private boolean inArray;
    private boolean sawEmptyRequest;
    private @Nullable BooleanSupplier unauthenticated;
    private boolean arraysOnly;
    private boolean strictLineEnds;
    private boolean joinsQuotes;
    private boolean inline;
    private long bulkLimit = DEFAULT_BULK_LIMIT;
    private long consumed;
    private boolean outOfMemory;

    public RequestParser() {
        this(Memory.UNLIMITED);
    }

    public RequestParser(Memory memory) {
        this.memory = memory;
    }

    /** Returns true if an allocation failed. The input was discarded and the parser is unusable. */
    public boolean isOutOfMemory() {
        return outOfMemory;
    }

    /**
     * Sets the check for whether the unauthenticated limits apply. It is evaluated only for requests that exceed them.
     */
    public void unauthenticated(BooleanSupplier unauthenticated) {
        this.unauthenticated = unauthenticated;
    }

    /** Sets whether inline requests and empty arrays are protocol errors. */
    public void arraysOnly(boolean arraysOnly) {
        this.arraysOnly = arraysOnly;
    }

    /** Sets whether a header or argument that does not end with CRLF is a protocol error. */
    public void strictLineEnds(boolean strictLineEnds) {
        this.strictLineEnds = strictLineEnds;
    }

    /** Sets whether an inline argument continues after a closing quote. */
    public void joinsQuotes(boolean joinsQuotes) {
        this.joinsQuotes = joinsQuotes;
    }

    public void bulkLimit(long bytes) {
        bulkLimit = bytes;
    }

    /** Adds input. The array must not change until {@link #retainUnread()} is called. */
    public void feed(byte[] bytes, int offset, int length) {
        if (start == end) {
            buffer = bytes;
            start = offset;
            position = offset;
            end = offset + length;
            return;
        }
        append(bytes, offset, length);
    }

    /**
     * Returns the next request, or null if more input is needed. The result is valid until the next call of this method
     * or {@link #retainUnread()}.
     *
     * @throws RespProtocolException if the input is malformed; the parser is then unusable
     */
    public @Nullable Args next() {
        try {
            return read();
        } catch (OutOfMemoryError _) {
            onOutOfMemory();
            return null;
        }
    }

    private @Nullable Args read() {
        if (!inArray) {
            consume();
        }
        while (position < end) {
            if (inArray) {
                if (!parseArgs()) {
                    return null;
                }
                inArray = false;
                inline = false;
                return args;
            }
            if (buffer[position] == '*') {
                if (!parseArrayHeader()) {
                    return null;
                }
            } else if (arraysOnly) {
                throw new RespProtocolException("expected '*', got '" + (char) (buffer[position] & 0xff) + "'");
            } else {
                if (!parseInline()) {
                    return null;
                }
                if (args.count() > 0) {
                    inline = true;
                    return args;
                }
            }
            if (!inArray) { // an empty request
                sawEmptyRequest = true;
                consume();
            }
        }
        return null;
    }

    private void consume() {
        consumed += position - start;
        start = position;
    }

    /** Scans the current request and those after it for keys to prefetch. Returns false if no input follows it. */
    public boolean scanAhead(KeyLookahead lookahead) {
        if (position == end) {
            return false;
        }
        lookahead.scan(buffer, start, end);
        return true;
    }

    /** Returns true if an empty request has been skipped since the last call. */
    public boolean pollEmptyRequest() {
        boolean saw = sawEmptyRequest;
        sawEmptyRequest = false;
        return saw;
    }

    /** Returns true if the current request is an inline request. */
    public boolean wasInline() {
        return inline;
    }

    /** Returns the offset of the current request in {@link Args#buffer()}. Not valid for inline requests. */
    public int requestOffset() {
        return start;
    }

    /** Returns the encoded length of the current request. */
    public int requestBytes() {
        return position - start;
    }

    /** Copies the unparsed input, so that the caller can reuse its array. */
    public void retainUnread() {
        if (!inArray) {
            consume(); // consumes the request that next() returned last
        }
        int rest = end - start;
        if (rest == 0) {
            if (ownBuffer.length > MAX_RETAINED_BYTES) {
                ownBuffer = EMPTY;
            }
            buffer = ownBuffer;
            args.release(ownBuffer);
            start = 0;
            position = 0;
            end = 0;
            return;
        }
        if (buffer == ownBuffer && (start == 0 || rest > start)) {
            return; // compact only when no more bytes are moved than were consumed
        }
        byte[] target = buffer == ownBuffer || ownBuffer.length >= rest
                ? ownBuffer
                : allocate(Math.max(rest, 64)); // may compact in place
        if (outOfMemory) {
            return;
        }
        System.arraycopy(buffer, start, target, 0, rest);
        rebase(target);
    }

    /** Releases the buffer if it is empty. For idle connections. */
    public void shrink() {
        if (start == end && ownBuffer.length > 0) {
            ownBuffer = EMPTY;
            retainUnread();
        }
    }

    public int retainedBytes() {
        return end - start;
    }

    /** Returns the total argument length of the current request, which may be incomplete. */
    public int argsBytes() {
        int bytes = 0;
        for (int i = 0; position > start && i < args.count(); i++) {
            bytes += args.length(i);
        }
        return bytes;
    }

    /** Returns the bytes from the start of the current request, or the unparsed bytes if that request is incomplete. */
    public int pendingBytes() {
        return end - (inArray ? position : start);
    }

    public int bufferBytes() {
        return ownBuffer.length;
    }

    /** Returns the total length of all complete requests, including the current one. */
    public long consumedBytes() {
        return inArray ? consumed : consumed + (position - start);
    }

    private boolean parseArrayHeader() {
        int lineEnd = findHeaderEnd("too big mbulk count string");
        if (lineEnd < 0) {
            return false;
        }
        checkLineEnd(lineEnd);
        long count = HeaderLength.parse(buffer, position + 1, lineEnd);
        if (count == HeaderLength.INVALID || count > Integer.MAX_VALUE) {
            throw new RespProtocolException("invalid multibulk length");
        }
        if (count > UNAUTHENTICATED_ARGS_LIMIT && unauthenticated != null && unauthenticated.getAsBoolean()) {
            throw new RespProtocolException("unauthenticated multibulk length");
        }
        if (arraysOnly && count <= 0) {
            throw new RespProtocolException("invalid multibulk length");
        }
        position = lineEnd + 2;
        if (count > 0) {
            args.reset(buffer);
            argsLeft = (int) count;
            bulkLength = -1;
            inArray = true;
        }
        return true;
    }

    private boolean parseArgs() {
        while (argsLeft > 0) {
            if (bulkLength < 0 && !parseBulkHeader()) {
                return false;
            }
            if (end - position < bulkLength + 2L) {
                return false;
            }
            checkLineEnd(position + bulkLength);
            int growthBytes = args.growthBytes();
            if (growthBytes > Memory.SMALL_BYTES && !memory.canAllocate(growthBytes)) {
                onOutOfMemory();
                return false;
            }
            args.add(position, bulkLength);
            position += bulkLength + 2;
            bulkLength = -1;
            argsLeft--;
        }
        return true;
    }

    private boolean parseBulkHeader() {
        int at = position;
        if (end - at >= 4 && buffer[at] == '$' && buffer[at + 2] == '\r') { // fast path for one-digit lengths
            int digit = buffer[at + 1] - '0';
            if (digit >= 0 && digit <= 9) {
                checkLineEnd(at + 2);
                bulkLength = digit;
                position = at + 4;
                return true;
            }
        }
        int lineEnd = findHeaderEnd("too big bulk count string");
        if (lineEnd < 0) {
            return false;
        }
        if (buffer[position] != '$') {
            throw new RespProtocolException("expected '$', got '" + (char) (buffer[position] & 0xff) + "'");
        }
        checkLineEnd(lineEnd);
        long length = HeaderLength.parse(buffer, position + 1, lineEnd);
        if (length == HeaderLength.INVALID || length < 0 || length > bulkLimit || length > ARRAY_LIMIT) {
            throw new RespProtocolException("invalid bulk length");
        }
        if (length > UNAUTHENTICATED_BULK_LIMIT && unauthenticated != null && unauthenticated.getAsBoolean()) {
            throw new RespProtocolException("unauthenticated bulk length");
        }
        position = lineEnd + 2;
        bulkLength = (int) length;
        return true;
    }

    private void checkLineEnd(int at) {
        if (strictLineEnds && (buffer[at] != '\r' || buffer[at + 1] != '\n')) {
            throw new RespProtocolException("invalid CRLF in request");
        }
    }

    /** Returns the end of the line that starts at {@link #position}, or -1 if the line is incomplete. */
    private int findHeaderEnd(String error) {
        for (int at = position; at < end; at++) {
            if (buffer[at] == '\r') {
                return at + 1 < end ? at : -1;
            }
        }
        if (end - position > LINE_LIMIT) {
            throw new RespProtocolException(error);
        }
        return -1;
    }

    private boolean parseInline() {
        int newline = position;
        while (newline < end && buffer[newline] != '\n') {
            newline++;
        }
        if (newline == end) {
            if (end - position > LINE_LIMIT) {
                throw new RespProtocolException("too big inline request");
            }
            return false;
        }
        int lineEnd = newline > position && buffer[newline - 1] == '\r' ? newline - 1 : newline;
        InlineArgs.split(buffer, position, lineEnd, args, joinsQuotes);
        position = newline + 1;
        return true;
    }

    private void append(byte[] bytes, int offset, int length) {
        long required = (long) (end - start) + length;
        if (required > ARRAY_LIMIT) {
            throw new RespProtocolException("too big request");
        }
        int rest = end - start;
        if (buffer != ownBuffer || ownBuffer.length - end < length) {
            byte[] target = ownBuffer;
            if (ownBuffer.length < required || buffer != ownBuffer) {
                target = allocate(capacityFor(required));
                if (outOfMemory) {
                    return;
                }
            }
            System.arraycopy(buffer, start, target, 0, rest);
            rebase(target);
        }
        System.arraycopy(bytes, offset, ownBuffer, end, length);
        end += length;
    }

    /** Allocates a buffer. On failure, discards all input. */
    private byte[] allocate(int lengthBytes) {
        if (lengthBytes <= Memory.SMALL_BYTES || memory.canAllocate(lengthBytes)) {
            try {
                return new byte[lengthBytes];
            } catch (OutOfMemoryError _) {
                onOutOfMemory();
                return EMPTY;
            }
        }
        onOutOfMemory();
        return EMPTY;
    }

    private void onOutOfMemory() {
        outOfMemory = true;
        args = new Args();
        ownBuffer = EMPTY;
        buffer = ownBuffer;
        start = 0;
        position = 0;
        end = 0;
        inArray = false;
        bulkLength = -1;
    }

    /**
     * Returns the next buffer size. It doubles, but the last step covers only the current bulk string. The buffer for a
     * large string grows as data arrives, because the declared length is untrusted.
     */
    private int capacityFor(long required) {
        long doubled = Math.max(required, Math.min(2L * ownBuffer.length, ARRAY_LIMIT));
        if (inArray && bulkLength > MAX_RETAINED_BYTES) {
            long complete = (long) (position - start) + bulkLength + 2 + 64;
            if (complete >= required && (complete < doubled || complete <= TRUSTED_BYTES)) {
                return (int) Math.min(complete, ARRAY_LIMIT);
            }
        }
        return (int) Math.max(doubled, 1024);
    }

    private void rebase(byte[] target) {
        if (inArray) {
            args.rebase(target, -start);
        }
        end -= start;
        position -= start;
        start = 0;
        ownBuffer = target;
        buffer = target;
    }
}
