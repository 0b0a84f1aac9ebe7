package io.clusterjar.engine.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/** The operations that a node can perform on its own process, real or simulated. */
public interface ProcessControl {
    /** Terminates the node immediately. */
    void crash();

    /** Terminates the node cleanly after the current iteration. */
    void exit();

    /** Called when a shutdown fails or is aborted. */
    default void onShutdownAborted() {}

    /**
     * Blocks the node for {@code durationMs}. The rest of the iteration sees the advanced time, and the node then
     * pauses until that time is reached.
     */
    void sleep(long durationMs);

    /** Returns the process ID, or 1 if the node shares its process. */
    default long processId() {
        return 1;
    }

    /** Returns true if the node has its own process, and so resolves file names on the host file system. */
    default boolean isProcess() {
        return false;
    }

    /**
     * Reads a configuration or ACL file. Returns null if it does not exist.
     *
     * @throws java.io.UncheckedIOException on failure; the message ends with the operating system's error
     */
    default byte @Nullable [] readFile(String path) {
        return null;
    }

    /**
     * Atomically replaces a configuration or ACL file.
     *
     * @throws java.io.UncheckedIOException on failure; the message ends with the operating system's error
     */
    default void writeFile(String path, byte[] content) {
        throw new UncheckedIOException(new IOException("Permission denied"));
    }
}
