package io.clusterjar.engine.site.confirmation;

import io.clusterjar.engine.command.CommandFlag;
import io.clusterjar.engine.command.KeyFinder;
import io.clusterjar.engine.core.Command;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.util.MurmurHash;

/**
 * An upper bound for the offset of the last write of each key, on a machine without peers. A read there waits only for
 * the writes that it can observe, so it also succeeds while another write cannot be stored. Confined to the node's
 * thread.
 */
final class KeyOffsets {
    private static final int BUCKETS = 8192;

    private final long[] buckets = new long[BUCKETS];
    private final KeyFinder finder = new KeyFinder();
    /** The offset of the last write that may have changed any key. */
    private long anyKeyOffset;

    void onWrite(Command command, Args args, long offset) {
        if (!command.has(CommandFlag.WRITE) && !command.hasKeys()) { // such as MULTI
            return;
        }
        int count = findKeys(command, args);
        for (int i = 0; i < count; i++) {
            buckets[bucket(args, i)] = offset;
        }
        if (count == 0) {
            onAnyKeyWritten(offset);
        }
    }

    void onAnyKeyWritten(long offset) {
        anyKeyOffset = offset;
    }

    /** Returns the offset up to which writes can affect a read, given that of the last write. */
    long offsetFor(Command read, Args args, long lastWriteOffset) {
        int count = findKeys(read, args);
        long offset = count == 0 ? lastWriteOffset : anyKeyOffset;
        for (int i = 0; i < count; i++) {
            offset = Math.max(offset, buckets[bucket(args, i)]);
        }
        return offset;
    }

    /** Returns 0 for a command that can use keys which it does not name, as a compaction rule or a pattern does. */
    private int findKeys(Command command, Args args) {
        boolean usesOthers = command.spec().module() != null || command.name().equals("sort_ro");
        return usesOthers ? 0 : finder.findEffective(command.spec(), args);
    }

    private int bucket(Args args, int key) {
        int index = finder.argIndex(key);
        return MurmurHash.hash32(args.buffer(), args.offset(index), args.length(index), 0) & (BUCKETS - 1);
    }
}
