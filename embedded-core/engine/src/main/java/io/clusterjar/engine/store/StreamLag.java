package io.clusterjar.engine.store;

import java.util.OptionalLong;

/** Derives the read counter and the lag of consumer groups from the counters of their stream. */
public final class StreamLag {
    private StreamLag() {}

    /** Returns the lag as Valkey reports it, which is also unknown behind a deleted entry. */
    public static OptionalLong ignoringTrimming(StreamValue stream, StreamGroup group) {
        boolean behindDeleted = stream.length() > 0
                && !group.lastId().isZero()
                && group.lastId().isBefore(stream.maxDeletedId());
        return behindDeleted ? OptionalLong.empty() : fromCounter(stream, group);
    }

    /** Returns the lag from the read counter alone, which trimming does not adjust. Empty if it is not known. */
    static OptionalLong fromCounter(StreamValue stream, StreamGroup group) {
        if (stream.entriesAdded() == 0) {
            return OptionalLong.of(0);
        }
        boolean counted = group.entriesRead() != StreamGroup.UNKNOWN && !stream.hasTombstonesFrom(group.lastId());
        long read = counted ? group.entriesRead() : stream.estimateEntriesUpTo(group.lastId());
        return read == StreamGroup.UNKNOWN ? OptionalLong.empty() : OptionalLong.of(stream.entriesAdded() - read);
    }
}
