package io.clusterjar.engine.persistence.rdb;

/** Thrown when an RDB or {@code DUMP} payload is malformed or uses an unsupported feature. */
public final class CorruptRdbException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final long offset;

    public CorruptRdbException(String reason, long offset) {
        super(reason + " at byte " + offset);
        this.offset = offset;
    }

    private CorruptRdbException(String message, CorruptRdbException cause) {
        super(message, cause);
        offset = cause.offset;
    }

    /** Returns a copy whose message names the file. */
    public CorruptRdbException withFile(String file) {
        return new CorruptRdbException(file + ": " + getMessage(), this);
    }

    /** Returns the offset of the error within the file or payload. */
    public long offset() {
        return offset;
    }
}
