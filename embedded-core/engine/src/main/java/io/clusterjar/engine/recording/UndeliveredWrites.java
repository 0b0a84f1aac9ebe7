package io.clusterjar.engine.recording;

import static io.clusterjar.engine.recording.RecordLog.CHAR;
import static io.clusterjar.engine.recording.RecordLog.INT;
import static io.clusterjar.engine.recording.RecordLog.LONG;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the recorded writes whose replies have not reached their clients. It reads only the headers that
 * {@link RecordLog} describes, and only on nodes that have such a reply. Used at a safepoint.
 */
final class UndeliveredWrites {
    /** A connection with an undelivered reply to a write. */
    private static final class Lagging {
        final long deliveredBytes;
        int nestedWrites;

        Lagging(long deliveredBytes) {
            this.deliveredBytes = deliveredBytes;
        }
    }

    private final Map<String, Map<Integer, Lagging>> byNode = new HashMap<>();

    void inspect(String node, ReplyProgress progress) {
        if (progress.lastWriteEndBytes > 0 && progress.deliveredBytes() < progress.lastWriteEndBytes) {
            byNode.computeIfAbsent(node, _ -> new HashMap<>())
                    .put(progress.connection, new Lagging(progress.deliveredBytes()));
        }
    }

    /** Moves these writes from acknowledged to unanswered, in tallies that are indexed by client. */
    void reclassify(List<ChunkPool.Chunk> chunks, List<WriteTally> tallies) {
        for (ChunkPool.Chunk chunk : chunks) {
            Map<Integer, Lagging> connections = byNode.get(chunk.node);
            for (int at = 0; connections != null && at < chunk.usedBytes; at += (char) CHAR.get(chunk.bytes, at)) {
                int flags = chunk.bytes[at + 2] & 0xFF;
                Lagging connection =
                        (flags & RecordLog.MOVE) != 0 ? null : connections.get((int) INT.get(chunk.bytes, at + 16));
                if (connection == null) {
                    continue;
                }
                if ((flags & (RecordLog.IN_TRANSACTION | RecordLog.IN_SCRIPT)) != 0) {
                    connection.nestedWrites++;
                    continue;
                }
                int writes = RecordLog.writeCount(flags, connection.nestedWrites);
                connection.nestedWrites = 0;
                if ((flags & (RecordLog.ERROR | RecordLog.MUTED)) == 0
                        && connection.deliveredBytes < (long) LONG.get(chunk.bytes, at + 32)) {
                    WriteTally tally = tallies.get((char) CHAR.get(chunk.bytes, at + 6));
                    tally.acknowledged -= writes;
                    tally.unanswered += writes;
                }
            }
        }
    }
}
