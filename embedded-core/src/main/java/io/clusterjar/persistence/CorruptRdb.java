package io.clusterjar.persistence;

/** Thrown when an RDB or {@code DUMP} payload is malformed or uses an unsupported feature. */
public final class CorruptRdb extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final long offset;

    public CorruptRdb(String what, long offset) {
        super(what + " at byte " + offset);
        this.offset = offset;
    }

    private CorruptRdb(String message, CorruptRdb cause) {
        super(message, cause);
        offset = cause.offset;
    }

    /** Returns a copy whose message names the file. */
    public CorruptRdb in(String file) {
        return new CorruptRdb(file + ": " + getMessage(), this);
    }

    /** Returns the offset of the error within the file or payload. */
    public long offset() {
        return offset;
    }
}
