package io.clusterjar.engine.port.disk;

import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Port for a library that stores byte arrays (blobs) outside the heap, each under a unique ID. The content survives a
 * restart if the store was closed cleanly or can be recovered.
 *
 * <p>Used by the node's thread only.
 */
public interface BlobStore extends AutoCloseable {
    long NONE = 0;
    int MAX_BYTES = 32 * 1024;

    /**
     * Stores a blob of up to {@link #MAX_BYTES}.
     *
     * @return an ID greater than all earlier ones, or {@link #NONE} if the store is full
     */
    long put(byte[] bytes, int offset, int length);

    /** Returns a copy of a blob, or null if it does not exist. */
    byte @Nullable [] get(long id);

    /** Returns an upper bound of the IDs assigned so far. Later IDs are greater. */
    long lastId();

    /** Removes a blob if it exists. */
    void remove(long id);

    /** Removes all blobs. Their IDs are not reused. */
    void clear();

    /** Removes all blobs that {@code keep} rejects, and returns the number left. Used after a crash. */
    long retain(LongPredicate keep);

    long count();

    /** Flushes the store to disk and closes it. Idempotent. */
    @Override
    void close();

    /** Opens the store of one node. */
    interface Opener extends AutoCloseable {
        /**
         * Opens the existing store, or an empty one. After a clean shutdown, either exception may be deferred until the
         * first access.
         *
         * @param cleanShutdown false to run recovery first, which is slow
         * @throws CorruptBlobStoreException if the content cannot be trusted
         * @throws java.io.UncheckedIOException if the files cannot be accessed
         */
        BlobStore open(boolean cleanShutdown);

        /** Creates an empty store and discards any existing content. */
        BlobStore create();

        /**
         * Releases the store that was opened last without a clean close, if it is still open because its node was
         * killed.
         */
        @Override
        void close();
    }

    /** Thrown when the content of a store cannot be trusted and must be reloaded from another source. */
    final class CorruptBlobStoreException extends RuntimeException {
        private static final long serialVersionUID = 1;

        public CorruptBlobStoreException(String message, @Nullable Throwable cause) {
            super(message, cause);
        }
    }
}
