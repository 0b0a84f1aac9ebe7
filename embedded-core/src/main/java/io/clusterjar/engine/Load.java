package io.clusterjar.engine;

/**
 * Something long that a node loads before it takes part in anything, in pieces, between which it hears its clients. The
 * node's own thread only.
 */
public interface Load extends AutoCloseable {
    /** What clients hear meanwhile, whose commands need the data. */
    String REFUSAL = "LOADING Redis is loading the dataset in memory";

    /**
     * Loads on, some {@code bytes}.
     *
     * @return whether that was all; then it is closed
     * @throws RuntimeException when it cannot be loaded, as with damage; the message names file and byte
     */
    boolean load(long bytes);

    /** How many bytes there are in all. */
    long totalBytes();

    /** How many of them are loaded. */
    long loadedBytes();

    /** Returns the number of keys and AOF commands that were read, for {@code key-load-delay}. */
    default long entries() {
        return 0;
    }

    /** Gives it up. Closing twice is fine. */
    @Override
    void close();
}
