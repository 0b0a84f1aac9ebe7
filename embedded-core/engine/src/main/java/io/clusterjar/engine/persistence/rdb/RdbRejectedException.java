package io.clusterjar.engine.persistence.rdb;

/**
 * Thrown by a visitor that cannot load well-formed content. {@link RdbReader} converts it to a
 * {@link CorruptRdbException} with the offset.
 */
public final class RdbRejectedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public RdbRejectedException(String reason) {
        super(reason, null, false, false);
    }
}
