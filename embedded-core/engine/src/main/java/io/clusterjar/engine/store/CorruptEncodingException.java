package io.clusterjar.engine.store;

/** Thrown when the bytes of an encoded value, such as a listpack or intset, are malformed. */
public final class CorruptEncodingException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public CorruptEncodingException(String reason, int offset) {
        super(reason + " at byte " + offset, null, false, false);
    }
}
