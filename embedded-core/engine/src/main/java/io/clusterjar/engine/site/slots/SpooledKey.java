package io.clusterjar.engine.site.slots;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.persistence.rdb.LargeValue;
import io.clusterjar.engine.persistence.rdb.RdbCompatibility;
import io.clusterjar.engine.persistence.rdb.RdbSpool;
import io.clusterjar.engine.persistence.rdb.ValueCommands;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.ModuleValue;
import io.clusterjar.engine.store.TypeOps;
import io.clusterjar.engine.store.Value;
import io.clusterjar.engine.util.Bytes;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/**
 * A large key that is being exported. Its commands come from a copy on disk, because expiry and eviction still change a
 * frozen slot. Confined to the node's thread.
 */
final class SpooledKey implements AutoCloseable {
    /** Has the prefix of the files of a full resync, which a node deletes at its start. */
    private static final String FILE_NAME = "temp-sync-move.rdb";

    private final NodeEnvironment env;
    private final byte[] key;
    private final RdbSpool spool;
    private final ValueCommands commands;
    private long expireAtMs;

    /** Copies a value, or throws a {@link CommandError}. */
    SpooledKey(NodeEnvironment env, Disk disk, byte[] key, Value value, long expireAtMs) {
        this.env = env;
        this.key = key;
        this.expireAtMs = expireAtMs;
        spool = new RdbSpool(disk, FILE_NAME);
        try {
            commands = LargeValue.spool(value, RdbCompatibility.of(env.config()), spool, disk)
                    .commands(key, env.memory());
        } catch (UncheckedIOException e) {
            closeSpool();
            throw new CommandError("ERR Cannot store a copy of a large key in the node's directory: " + Disk.reason(e));
        }
    }

    static boolean isLarge(Value value) {
        return !(value instanceof ModuleValue)
                && TypeOps.of(value).memoryUsage(value, Long.MAX_VALUE) >= LargeValue.MIN_BYTES;
    }

    /** Returns the next command, or null at the end. The last one sets the TTL. */
    byte @Nullable [][] next() {
        byte[][] command = commands.next();
        if (command != null || expireAtMs == KeyEntry.NEVER) {
            return command;
        }
        long ttlMs = Math.max(1, expireAtMs - env.nowMs());
        expireAtMs = KeyEntry.NEVER;
        return new byte[][] {Bytes.latin1("PEXPIRE"), key, Bytes.decimal(ttlMs)};
    }

    @Override
    public void close() {
        commands.close();
        closeSpool();
    }

    private void closeSpool() {
        try {
            spool.close();
        } catch (UncheckedIOException e) {
            env.log().warning("Cannot delete the temporary file of a slot move: " + e.getMessage());
        }
    }
}
