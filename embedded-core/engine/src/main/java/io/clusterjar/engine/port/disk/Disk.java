package io.clusterjar.engine.port.disk;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The disk port: a node's working directory. Names are plain file names, with {@code /} for one level of subdirectory.
 * Files may have any length, and large ones are streamed.
 *
 * <p>A failure throws an {@link UncheckedIOException} whose message ends with the operating system's error text.
 */
public interface Disk extends AutoCloseable {
    /** The maximum file length for {@link #read}. */
    int MAX_ARRAY_BYTES = Integer.MAX_VALUE - 16;

    /**
     * Opens a file for reading, or returns null if it does not exist. The current content can be read while more is
     * appended. Some operating systems cannot delete or replace an open file.
     */
    @Nullable
    ByteSource open(String name);

    /** Returns the content of a small file, or null if it does not exist. */
    default byte @Nullable [] read(String name) {
        try (ByteSource source = open(name)) {
            if (source == null) {
                return null;
            }
            if (source.lengthBytes() > MAX_ARRAY_BYTES) {
                throw failure("reading " + name + ": " + source.lengthBytes() + " bytes exceed the maximum array size");
            }
            byte[] all = new byte[(int) source.lengthBytes()];
            int at = 0;
            for (int count; at < all.length && (count = source.read(all, at, all.length - at)) > 0; ) {
                at += count;
            }
            return all;
        }
    }

    /** Replaces a small file atomically: temporary file, fsync, rename. */
    default void replace(String name, byte[] content) {
        replace(name, content, true);
    }

    /** Replaces a small file atomically. Without {@code sync}, a power loss may restore the old content. */
    void replace(String name, byte[] content, boolean sync);

    /** Creates or truncates a file and opens it for writing. */
    Appender create(String name);

    /** Like {@link #create}, for a file that only its owner can read, if the file system has POSIX permissions. */
    default Appender createPrivate(String name) {
        return create(name);
    }

    /** Opens a file for appending, and creates it if it is missing. */
    Appender append(String name);

    /**
     * Writes a file again from an offset on, with the content that it has now, so that the next fsync stores those bytes.
     * After a failed fsync, Linux keeps the pages in its cache, but no longer writes them.
     */
    default void writeAgain(String name, long fromBytes) {}

    /** Renames a file durably, replacing the target. Only synced content is guaranteed to survive a power loss. */
    void rename(String from, String to);

    /**
     * Like {@link #rename}, but defers the slow part.
     *
     * @return a task that makes the rename durable and frees the replaced file; run it once, on any thread
     */
    default Runnable startRename(String from, String to) {
        rename(from, to);
        return () -> {};
    }

    /**
     * Like {@link #rename}, but makes the rename durable in the background. The new name is visible on return.
     *
     * @param onDone receives null or the failure on the node's thread, immediately or later, unless the node has
     *     stopped
     */
    default void renameAsync(String from, String to, Consumer<@Nullable Throwable> onDone) {
        rename(from, to);
        onDone.accept(null);
    }

    /** Deletes a file if it exists. */
    void delete(String name);

    /**
     * Deletes a temporary file if it exists. A node's disk only logs a failure: the node works with the file in place,
     * and deletes it at its next start.
     */
    default void deleteTemporary(String name) {
        delete(name);
    }

    /**
     * Like {@link #delete}, but defers the slow part.
     *
     * @return a task that makes the deletion durable and frees the space; run it once, on any thread
     */
    default Runnable startDelete(String name) {
        delete(name);
        return () -> {};
    }

    /**
     * Like {@link #delete}, but makes the deletion durable and frees the space in the background. The name is gone on
     * return.
     */
    default void deleteAsync(String name) {
        delete(name);
    }

    /**
     * Returns the sorted names of all files. A symbolic link to a file counts as a file. A linked subdirectory is
     * omitted, because it can hold foreign files, and callers delete or move what is listed.
     */
    List<String> list();

    /**
     * Like {@link #list()}, but includes the names that start with {@code ownPrefix} even if their subdirectory is a
     * symbolic link.
     *
     * @param ownPrefix a subdirectory, {@code /} and the start of a file name
     * @throws UncheckedIOException if that subdirectory or such a file is a link without a reachable target
     */
    default List<String> list(String ownPrefix) {
        return list();
    }

    /** Returns the directory as {@code CONFIG GET dir} reports it. */
    String path();

    /** Returns the space on the directory's file system. */
    default Volume volume() {
        return Volume.UNKNOWN;
    }

    /** Returns the space on the file system of a subdirectory, which can be a link to another one. */
    default Volume volume(String subdirectory) {
        return volume();
    }

    /** Returns the off-heap value storage, or null if there is none. */
    default @Nullable OffHeapConfig offHeapConfig() {
        return null;
    }

    /** Returns true for an in-memory disk, whose operations never block and which can simulate a power loss. */
    default boolean isInMemory() {
        return false;
    }

    /**
     * Simulates a power loss by reverting every file to its synced content.
     *
     * @throws IllegalStateException if the disk is not {@link #isInMemory in memory}
     */
    default void losePower() {
        throw new IllegalStateException(
                "Cannot simulate a power loss in the real directory " + path() + "; use in-memory storage");
    }

    /** Releases the directory. Idempotent. */
    @Override
    default void close() {
        // no resources to release
    }

    static UncheckedIOException failure(String message) {
        return new UncheckedIOException(message, new IOException(message));
    }

    /** Extracts the operating system's error text from a failure. */
    static String reason(Throwable failure) {
        String message = String.valueOf(failure.getMessage());
        int colon = message.lastIndexOf(": ");
        return colon < 0 ? message : message.substring(colon + 2);
    }

    /** A file that is open for appending. */
    interface Appender extends AutoCloseable {
        /** Appends bytes. The caller may reuse the array. */
        void write(byte[] bytes, int offset, int length);

        /**
         * Extends the file to {@code endBytes} with padding, which later writes overwrite. {@link #lengthBytes} does
         * not count it, and {@link #truncate} removes it. After a failure, the file is unchanged. A disk in memory
         * does nothing.
         *
         * @param pattern the padding, as if it were repeated from the start of the file
         */
        default void preallocate(long endBytes, byte[] pattern) {}

        /** Makes the written bytes durable (fsync). */
        void sync();

        /**
         * Like {@link #sync}, but runs in the background where possible. Writing may continue meanwhile.
         *
         * @param onDone receives null or the failure on the node's thread, immediately or later, unless the node has
         *     stopped
         */
        default void syncAsync(Consumer<@Nullable Throwable> onDone) {
            UncheckedIOException failure = null;
            try {
                sync();
            } catch (UncheckedIOException e) {
                failure = e;
            }
            onDone.accept(failure);
        }

        /** Simulates a failed fsync of Linux on a disk in memory: no later one stores the bytes that are unsynced now. */
        default void loseUnsynced() {}

        long lengthBytes();

        void truncate(long lengthBytes);

        /** Closes the file. Idempotent. */
        @Override
        void close();
    }
}
