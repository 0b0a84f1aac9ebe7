package io.clusterjar.engine.store;

import org.jspecify.annotations.Nullable;

/** How the deletion of a stream entry treats the consumer groups that refer to it. */
public enum StreamReferences {
    /** Deletes the entry and leaves it in the pending entries lists. */
    KEEPREF,
    /** Deletes the entry and removes it from all pending entries lists. */
    DELREF,
    /** Deletes the entry only if every group has read and acknowledged it. */
    ACKED;

    /** Applies this policy before an entry is deleted. Returns false if the entry must be kept. */
    public boolean release(StreamValue stream, StreamId id) {
        if (this == KEEPREF) {
            return true;
        }
        for (StreamGroup group : stream.groups().values()) {
            if (this == DELREF) {
                group.acknowledge(id);
            } else if (group.lastId().isBefore(id) || group.pending().containsKey(id)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Trims entry by entry under this policy, and returns the number of deleted entries.
     *
     * @param minId entries from this ID on are kept; null to trim by length only
     * @param limit trimming stops before a node whose entries could exceed this count; 0 for no limit
     */
    public long trim(StreamValue stream, long maxLength, @Nullable StreamId minId, long limit) {
        long before = stream.length();
        StreamNodes nodes = stream.nodes();
        boolean more = true;
        for (int index = 0; more && index < nodes.count(); ) {
            StreamNode node = nodes.get(index);
            if (limit != 0 && before - stream.length() + node.liveCount() > limit) {
                break;
            }
            boolean lastNode = minId == null && stream.length() - node.liveCount() < maxLength;
            long marked = 0;
            for (int at = node.firstEntry(); more && at != Listpack.NONE; at = node.nextEntry(at)) {
                StreamId id = node.idAt(at);
                more = minId == null ? stream.length() - marked > maxLength : id.isBefore(minId);
                if (more && !node.isDeleted(at) && release(stream, id)) {
                    node.markDeleted(at);
                    marked++;
                }
            }
            stream.countTrimmed(node, marked);
            if (node.liveCount() == 0 && (more || minId == null)) { // Redis keeps a node that reaches minId.
                nodes.remove(index);
            } else {
                index++;
            }
            more = more && !lastNode; // As in Redis, even if referenced entries leave the stream too long.
        }
        return stream.finishTrim(before);
    }
}
