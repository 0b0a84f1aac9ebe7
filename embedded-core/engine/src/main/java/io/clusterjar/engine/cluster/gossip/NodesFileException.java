package io.clusterjar.engine.cluster.gossip;

/** Thrown if {@code nodes.conf} is corrupt. The node does not start and leaves the file unchanged. */
public final class NodesFileException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    NodesFileException(String file, int line, int offsetBytes, String reason) {
        super("corrupted cluster config file " + file + ", line " + line + " at byte " + offsetBytes + ": " + reason);
    }
}
