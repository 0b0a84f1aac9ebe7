package io.clusterjar.engine.store;

/** Thrown when the bytes of an encoded value, such as a listpack or intset, are malformed. */
public final class CorruptEncodingException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int offset;

    public CorruptEncodingException(String reason, int offset) {
        super(reason + " at byte " + offset, null, false, false);
        this.offset = offset;
    }

    /** Returns the offset of the error within the encoded value. */
    public int offset() {
        return offset;
    }
}
