package io.clusterjar.engine.server;

import io.clusterjar.command.CommandError;
import io.clusterjar.persistence.Disk;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/** What commands about the server ask of the node around it. Each may be left out; the command then says so. */
public interface ServerHost {
    /** {@code DEBUG SEGFAULT}: the process dies at once, nothing is saved. */
    default void crash() {
        throw new CommandError("ERR this node does not support simulated crashes");
    }

    /**
     * {@code DEBUG SLEEP}: the node does nothing at all for {@code durationMs}. When this returns its clock says that
     * they have passed; the reply leaves when they have.
     */
    default void sleep(long durationMs) {
        throw new CommandError("ERR this node does not support DEBUG SLEEP");
    }

    /** The number of its process; 1 where it shares one with others. */
    default long processId() {
        return 1;
    }

    /** {@code DEBUG CHANGE-REPL-ID}. */
    default void changeReplicationId() {
        throw new CommandError("ERR this node has no replication id");
    }

    /**
     * {@code DEBUG RELOAD}: saves the data and loads them again.
     *
     * @param save whether they are saved first
     * @param flush whether they are removed before the file is loaded
     * @param merge whether the file's keys and functions may take the place of others
     */
    default void reload(boolean save, boolean flush, boolean merge) {
        throw new CommandError("ERR this node has no storage");
    }

    /** {@code DEBUG LOADAOF}: loads the append-only file in place of the data, which are gone if there is none. */
    default void loadLog() {
        throw new CommandError("ERR this node has no storage");
    }

    /**
     * {@code DEBUG DROP-CLUSTER-PACKET-FILTER}: packets of that type are lost from now on; of none when it is negative.
     */
    default void dropPackets(int type) {}

    /**
     * {@code DEBUG CLUSTERLINK KILL}: ends the link {@code to} that node, the one {@code from} it, or {@code all};
     * {@link CommandError} when there is no such node or no cluster.
     */
    default void killLinks(String nodeId, String direction) {
        throw new CommandError("ERR Debug option only available for cluster mode enabled setup!");
    }

    /**
     * Whether the node is a process of its own, started with files that somebody has written: one that is missing is a
     * mistake then.
     */
    default boolean isProcess() {
        return false;
    }

    /**
     * Reads a file of the node's directory, or elsewhere if {@link #isProcess()}; null when it does not exist.
     *
     * @throws UncheckedIOException when it cannot be read; the message ends with the system's reason
     */
    default byte @Nullable [] readFile(String name) {
        return null;
    }

    /**
     * Replaces such a file at once or not at all.
     *
     * @throws UncheckedIOException when that cannot be; the message ends with the system's reason
     */
    default void writeFile(String name, byte[] content) {
        throw Disk.failure("this node has no storage");
    }

    /** Removes a file that this deployment has written, and that nobody else can know of; without effect on others. */
    default void forgetFile(String name) {}
}
