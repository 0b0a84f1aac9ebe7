package io.clusterjar.engine.store;

import java.util.OptionalLong;

/** Derives the read counter and the lag of consumer groups from the counters of their stream. */
public final class StreamLag {
    private StreamLag() {}

    /** Returns the lag from the read counter alone, which trimming does not adjust. Empty if it is not known. */
    public static OptionalLong fromCounter(StreamValue stream, StreamGroup group) {
        if (stream.entriesAdded() == 0) {
            return OptionalLong.of(0);
        }
        boolean counted = group.entriesRead() != StreamGroup.UNKNOWN && !stream.hasTombstonesFrom(group.lastId());
        long read = counted ? group.entriesRead() : stream.estimateEntriesUpTo(group.lastId());
        return read == StreamGroup.UNKNOWN ? OptionalLong.empty() : OptionalLong.of(stream.entriesAdded() - read);
    }
}
