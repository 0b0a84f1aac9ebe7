package io.clusterjar.engine.port.disk;

/** The permission for one temporary file to grow. Used by one thread. */
public interface TemporarySpace {
    TemporarySpace UNLIMITED = new TemporarySpace() {};

    /** Throws an {@link java.io.UncheckedIOException} if the file must not grow by this much. */
    default void take(int bytes) {}

    /** Called once the file has been deleted, or has replaced others. */
    default void release() {}
}
