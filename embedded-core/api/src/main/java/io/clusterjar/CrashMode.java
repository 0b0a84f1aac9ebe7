package io.clusterjar;

/**
 * The way in which a node crashes.
 *
 * @since 0.1.0
 */
public enum CrashMode {
    /**
     * The process is killed, as by {@code kill -9}. Memory is lost, and written files are kept. Connections close
     * immediately, and new connections are refused. A connection is reset only if the node has left a request unread,
     * as during a pause; see {@link ServerNode#crash()}.
     *
     * <p>Data that the process had already passed to the kernel is still sent, even if a partition delays it by up to
     * 102 seconds of cluster time. A write can therefore reach a replica after its master has crashed.
     */
    PROCESS,
    /**
     * The machine loses power. Memory and all file data without an fsync are lost. Requires in-memory files.
     *
     * <p>Peers are not notified. Their writes are retransmitted and time out after 924.6 seconds of cluster time. New
     * connections time out too (on Windows they are refused). Data delayed by a partition is never sent. After a
     * restart, the machine resets the old connections when it receives data on them.
     */
    POWER_LOSS
}
