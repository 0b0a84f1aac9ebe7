package io.clusterjar.engine.site;

import io.clusterjar.engine.util.Bytes;

/**
 * The requests with which a caller backs up or restores an edge node. Each is one option of {@code REPLCONF}.
 *
 * <p>A node has at most one session, which belongs to a connection. The session ends with that connection, or after
 * {@link #IDLE_LIMIT_MS} without a request, so a caller that crashes leaves nothing paused.
 */
public enum TransferRequest {
    /** Returns the {@link NodeDescription}. It needs no session. */
    DESCRIBE,
    /** Begins the session. */
    OPEN,
    /** Makes writes wait until {@link #SNAPSHOT}, for at most {@link #PAUSE_LIMIT_MS}. */
    PAUSE,
    /** Rejects the clients' commands on keys until the session ends. */
    HOLD,
    /** Starts a snapshot, and ends the pause. In a site, it fails unless a pause or a hold is still in effect. */
    SNAPSHOT,
    /** Renews the session. Returns the length of the snapshot, or -1 if none is complete. */
    POLL,
    /** Returns the next chunk of the snapshot. */
    READ,
    /** Deletes the definitions and some of the keys, but no reserved key. Returns 1 once nothing is left, or else 0. */
    CLEAR,
    /** Executes the commands that a chunk completes, unless the memory is full. */
    WRITE,
    /** Like {@link #WRITE}, without the check of the memory. */
    FORCE,
    /** Ends the session. */
    CLOSE;

    public static final long PAUSE_LIMIT_MS = 2000;
    public static final long IDLE_LIMIT_MS = 30_000;

    /** The code of an error while another session, a snapshot or a script occupies the node. */
    public static final String OCCUPIED = "BUSY";

    static final String OPTION = "clusterjar-transfer";

    public byte[][] command() {
        return new byte[][] {Bytes.latin1("REPLCONF"), Bytes.latin1(OPTION), Bytes.latin1(name())};
    }

    /** Returns the command with a chunk, which has the format of {@link SlotExporter}. */
    public byte[][] command(byte[] chunk) {
        byte[][] head = command();
        return new byte[][] {head[0], head[1], head[2], Bytes.latin1("chunk"), chunk};
    }
}
