package io.clusterjar.persistence;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A node's directory: the disk port. Names are plain file names, with {@code /} for one level of sub-directory. A file
 * may have any length; what is long is read and written in pieces.
 *
 * <p>A failure throws {@link UncheckedIOException} whose message ends with the operating system's words.
 */
public interface Disk extends AutoCloseable {
    /** The longest file that {@link #read} gives as one array. */
    int MAX_ARRAY_BYTES = Integer.MAX_VALUE - 16;

    /**
     * Opens a file for reading, or gives null when there is none. What is there now can be read to its end while more
     * is written; not every operating system lets it be deleted or replaced meanwhile.
     */
    @Nullable
    Source open(String name);

    /** The whole content of a small file, or null when there is none. */
    default byte @Nullable [] read(String name) {
        try (Source source = open(name)) {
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

    /**
     * Replaces a small file as a whole: temporary file, fsync, rename. After a crash either the old or the new content
     * is there.
     */
    default void replace(String name, byte[] content) {
        replace(name, content, true);
    }

    /**
     * Replaces a small file as a whole: temporary file, fsync if {@code sync}, rename. Without fsync the old content
     * may come back after a loss of power.
     */
    void replace(String name, byte[] content, boolean sync);

    /** Makes an empty file, in place of one of that name, and opens it for writing. */
    Appender create(String name);

    /** Opens a file for appending; it is created when missing. */
    Appender append(String name);

    /**
     * Gives a file another name, in place of the file that has had it; a loss of power does not undo it. Only what was
     * synced of the content is sure to last.
     */
    void rename(String from, String to);

    /**
     * As {@link #rename}, but not yet to last.
     *
     * @return what makes it last, and lets go of the file that had the name: it may take long, and any thread may run it,
     *     once
     */
    default Runnable renameNow(String from, String to) {
        rename(from, to);
        return () -> {};
    }

    /**
     * As {@link #rename}, but the node need not stand still until it lasts. The file has its name when this returns.
     *
     * @param whenDone is called on the node's thread, at once or later, with null or with why it does not last; not when
     *     the node has ended
     */
    default void renameLater(String from, String to, Consumer<@Nullable Throwable> whenDone) {
        rename(from, to);
        whenDone.accept(null);
    }

    /** Removes a file; without effect when there is none. */
    void delete(String name);

    /**
     * As {@link #delete}, but not yet to last.
     *
     * @return what makes it last, and gives back the file's room: it may take long, and any thread may run it, once
     */
    default Runnable deleteNow(String name) {
        delete(name);
        return () -> {};
    }

    /**
     * As {@link #delete}, but the node need not stand still until it lasts, nor until the room of a long file is free. There
     * is no file of that name when this returns.
     */
    default void deleteLater(String name) {
        delete(name);
    }

    /** The names of all files, sorted. */
    List<String> list();

    /** The directory as {@code CONFIG GET dir} shows it. */
    String path();

    /** Room beside the files for values that the heap has none for; null where there is no such thing. */
    default @Nullable Annex annex() {
        return null;
    }

    /** Whether it is in memory: nothing that is done with it takes time of its own, and its power can be lost. */
    default boolean isInMemory() {
        return false;
    }

    /**
     * Takes every file back to what was synced, as a loss of power may do.
     *
     * @throws IllegalStateException when it is not {@link #isInMemory in memory}
     */
    default void losePower() {
        throw new IllegalStateException(
                "Cannot simulate a power loss in the real directory " + path() + "; use in-memory storage");
    }

    /** Gives the directory back. Closing twice is fine. */
    @Override
    default void close() {
        // nothing is held open
    }

    /** A failure of that message. */
    static UncheckedIOException failure(String message) {
        return new UncheckedIOException(message, new IOException(message));
    }

    /** The operating system's words for a failure. */
    static String reason(UncheckedIOException failure) {
        String message = String.valueOf(failure.getMessage());
        int colon = message.lastIndexOf(": ");
        return colon < 0 ? message : message.substring(colon + 2);
    }

    /** A file open for writing at its end. */
    interface Appender extends AutoCloseable {
        /** Adds bytes at the end; the array may be used again. */
        void write(byte[] bytes, int offset, int length);

        /** Makes what was written survive a loss of power. */
        void sync();

        /**
         * {@link #sync}, but the node need not stand still for it: it is done away from its thread where that is
         * possible, and more may be written meanwhile.
         *
         * @param whenDone is called on the node's thread, at once or later, with null or with why it failed; not when
         *     the node has ended
         */
        default void syncLater(Consumer<@Nullable Throwable> whenDone) {
            UncheckedIOException failure = null;
            try {
                sync();
            } catch (UncheckedIOException e) {
                failure = e;
            }
            whenDone.accept(failure);
        }

        /** Length in bytes. */
        long lengthBytes();

        /** Cuts the file to {@code lengthBytes}. */
        void truncate(long lengthBytes);

        /** Closes the file. Closing twice is fine. */
        @Override
        void close();
    }
}
