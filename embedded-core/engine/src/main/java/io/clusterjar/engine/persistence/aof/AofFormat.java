package io.clusterjar.engine.persistence.aof;

import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.engine.util.Bytes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a node adds to the commands in its AOF, and how it responds to a disk error. The defaults are those of Redis.
 * Confined to the node's thread.
 */
public interface AofFormat {
    AofFormat PLAIN = new AofFormat() {};

    /** Checks the incremental files before they are loaded. */
    interface Verifier extends AutoCloseable {
        /**
         * Checks about {@code bytes} more bytes. Returns true when all files are valid.
         *
         * @throws CorruptAofException if a file is damaged
         */
        boolean verify(long bytes);

        /** Returns the number of bytes that were cut off. */
        long cutBytes();

        @Override
        void close();
    }

    // ---- content

    /** Returns true if the files have checksums. Only the last one may then have bytes without an fsync. */
    default boolean hasChecksums() {
        return false;
    }

    /** Returns true if the files store the position of the data, by which other nodes judge this copy. */
    default boolean hasPosition() {
        return false;
    }

    /** Returns null if the files need no check. The first of {@code parts} is loaded from {@code startOffset}. */
    default @Nullable Verifier newVerifier(AofFiles files, List<AofManifest.Part> parts, long startOffset) {
        return null;
    }

    /** Returns the start of a new incremental file. It has no stamp if that would include commands that are in no file. */
    default byte[] firstBytes(boolean withStamp) {
        return Bytes.EMPTY;
    }

    /** Returns the annotation with the current stamp, or an empty string. */
    default String stampLine() {
        return "";
    }

    default void beforeCommand(RespWriter buffer) {}

    default void beforeAnnotation(RespWriter buffer) {}

    /** Completes the buffer for a write. The file has {@code unsyncedBytes} at its end that lack an fsync. */
    default void endBatch(RespWriter buffer, long unsyncedBytes) {}

    /** Returns a command as a batch of its own. */
    default byte[] batchOf(byte[] command) {
        return command;
    }

    /** Called when the files are deleted. */
    default void reset() {}

    // ---- padding

    /** Returns true if the open file is extended ahead of the writes. */
    default boolean hasPadding() {
        return false;
    }

    /** Makes space for the file to grow to a length. Returns null, or the reason why it cannot. */
    default @Nullable String reserve(Disk.Appender file, long lengthBytes) {
        return null;
    }

    /** Returns the annotation that a write must add if it would end at this offset, or an empty string. */
    default String fillerAt(long endBytes) {
        return "";
    }

    default void onSynced(long lengthBytes) {}

    /** Called when the open file has been truncated or replaced. */
    default void onPaddingRemoved() {}

    // ---- disk errors

    /**
     * Returns true if replies wait for their writes, and no other node can take over. The node then serves reads after
     * a write error, whatever {@code appendfsync} is.
     */
    default boolean servesAlone() {
        return false;
    }

    /** Called after a failed fsync that Redis would repeat. It can throw to stop the node. */
    default void onFsyncFailed(Throwable failure) {}

    /** Called after each failed write, with the time since the first. It can throw to stop the node. */
    default void onWriteFailed(Throwable failure, long failingMs) {}

    /** Throws an {@link UncheckedIOException} if nothing may follow the bytes that the start has found. */
    default void beforeAppend() {}

    /** Prepares the fsync after a failed one, which should have stored the file from {@code fromBytes} on. */
    default void beforeFsyncRetry(AofFiles files, AofManifest.Part file, long fromBytes, long toBytes) {}
}
