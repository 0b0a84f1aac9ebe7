package io.clusterjar.engine.persistence.rdb;

/** Thrown when an RDB or {@code DUMP} payload is malformed or uses an unsupported feature. */
public final class CorruptRdbException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String reason;
    private final long offset;

    public CorruptRdbException(String reason, long offset) {
        super(reason + " at byte " + offset);
        this.reason = reason;
        this.offset = offset;
    }

    private CorruptRdbException(String reason, CorruptRdbException cause) {
        super(reason + " at byte " + cause.offset, cause);
        this.reason = reason;
        offset = cause.offset;
    }

    /** Returns a copy whose message names the file. */
    public CorruptRdbException withFile(String file) {
        return new CorruptRdbException(file + ": " + reason, this);
    }

    /** Returns a copy whose message includes a {@link VersionAdvice}. */
    public CorruptRdbException withAdvice(String advice) {
        return new CorruptRdbException(reason + " (" + advice + ")", this);
    }

    /** Returns the offset of the error within the file or payload. */
    public long offset() {
        return offset;
    }
}
