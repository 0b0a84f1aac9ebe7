package io.clusterjar.engine.core;

/**
 * An incremental load of the data set at start-up. The node answers clients between steps. Used on the node's thread
 * only.
 */
public interface DatasetLoader extends AutoCloseable {
    /** The reply to commands that need the data. */
    String LOADING_ERROR = "LOADING Redis is loading the dataset in memory";

    /**
     * Loads approximately the given number of bytes.
     *
     * @return true if the load is complete, in which case it is also closed
     * @throws RuntimeException if the data cannot be loaded; the message names the file and the offset
     */
    boolean load(long bytes);

    long totalBytes();

    long loadedBytes();

    /** Returns the number of keys and AOF commands that were read, for {@code key-load-delay}. */
    default long entries() {
        return 0;
    }

    /** Aborts the load. Idempotent. */
    @Override
    void close();
}
