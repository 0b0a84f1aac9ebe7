package io.clusterjar.engine.site.backup;

import io.clusterjar.engine.site.slots.SlotExporter;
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
    /** Returns the size of the node's volume, or 0 if it is unknown. */
    VOLUME,
    /** Returns the free space on that volume, or -1 if it is unknown. It needs no session. */
    FREE,
    /** Drops the snapshot, and fails unless the volume has some bytes to spare. Each {@link #WRITE} then does too. */
    RESERVE,
    /** Discards the progress of {@link #CLEAR} and an incomplete command, and keeps the hold. */
    REWIND,
    /** Deletes the definitions and some of the keys, but no reserved key. Returns 1 once nothing is left, or else 0. */
    CLEAR,
    /** Executes the commands that a chunk completes, unless the memory or the disk is full. */
    WRITE,
    /** Like {@link #WRITE}, without the checks of the memory and the disk. */
    FORCE,
    /** Ends the session. */
    CLOSE;

    public static final long PAUSE_LIMIT_MS = 2000;
    public static final long IDLE_LIMIT_MS = 30_000;

    /** The code of an error while another session, a snapshot or a script occupies the node. */
    public static final String OCCUPIED = "BUSY";

    /** The start of the error for a {@link #WRITE} that has had no effect, and can be repeated. */
    public static final String HEAP_FULL = "OOM The data does not fit into the Java heap";

    static final String OPTION = "clusterjar-transfer";

    public byte[][] command() {
        return new byte[][] {Bytes.latin1("REPLCONF"), Bytes.latin1(OPTION), Bytes.latin1(name())};
    }

    /** Returns the command with a chunk, which has the format of {@link SlotExporter}. */
    public byte[][] command(byte[] chunk) {
        byte[][] head = command();
        return new byte[][] {head[0], head[1], head[2], Bytes.latin1("chunk"), chunk};
    }

    /** Returns the command with a number of bytes. */
    public byte[][] command(long bytes) {
        byte[][] head = command();
        return new byte[][] {head[0], head[1], head[2], Bytes.latin1("bytes"), Bytes.decimal(bytes)};
    }
}
