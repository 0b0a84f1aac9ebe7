package io.clusterjar.persistence;

/**
 * Thrown by a visitor that cannot load well-formed content. {@link RdbReader} converts it to a {@link CorruptRdb} with
 * the offset.
 */
final class RdbRefused extends RuntimeException {
    private static final long serialVersionUID = 1L;

    RdbRefused(String why) {
        super(why, null, false, false);
    }
}
