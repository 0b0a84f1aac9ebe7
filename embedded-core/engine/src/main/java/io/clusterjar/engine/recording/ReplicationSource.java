package io.clusterjar.engine.recording;

/** The replication state of a running node. */
public interface ReplicationSource {
    String replicationId();

    long offset();

    /** Returns the offset of a replica after the command from its master that is running. */
    long receivedOffset();

    boolean isReplica();

    boolean hasBacklog();
}
