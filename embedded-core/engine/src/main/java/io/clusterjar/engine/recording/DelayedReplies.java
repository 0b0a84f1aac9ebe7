package io.clusterjar.engine.recording;

import io.clusterjar.engine.protocol.Args;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/** The latest writes of a node whose replies a network fault delays. Confined to the node's thread. */
final class DelayedReplies {
    static final int MAX_WRITES = 64;

    private record Reply(ReplyProgress connection, long startBytes, long atNs) {}

    /** By the hash of the client and the command, oldest first. */
    private final SequencedMap<Long, Reply> replies = new LinkedHashMap<>();

    /**
     * Adds a write, and returns for how long its client has been missing the reply to the same command, or 0.
     *
     * @param startBytes the start of the reply in the connection's output
     */
    long add(ReplyProgress from, Args args, long startBytes, long nowNs) {
        long hash = from.client;
        for (int i = 0; i < Math.min(args.count(), RecordLog.MAX_ARGS); i++) {
            hash = 31 * hash + RecordLog.hash(args.buffer(), args.offset(i), args.length(i));
        }
        Reply earlier = replies.remove(hash);
        if (replies.size() == MAX_WRITES) {
            replies.pollFirstEntry();
        }
        replies.put(hash, new Reply(from, startBytes, nowNs));
        return earlier != null && earlier.connection.deliveredBytes() <= earlier.startBytes ? nowNs - earlier.atNs : 0;
    }

    void clear() {
        replies.clear();
    }
}
