package io.clusterjar.engine.recording;

import static io.clusterjar.engine.recording.KeyChange.ABSENT;
import static io.clusterjar.engine.recording.KeyChange.PERSISTENT;

import io.clusterjar.engine.command.CommandSpec;
import io.clusterjar.engine.command.KeyFinder;
import io.clusterjar.engine.command.KeyFlag;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.store.HashValue;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.ValueType;
import java.util.Arrays;

/** The {@link KeyChange}s of the running write command. Reused for each command, on the node's thread. */
public final class WrittenKeys {
    /** Further keys of a command are not recorded. */
    static final int MAX_KEYS = 65_536;

    /** A larger hash counts as persistent even if all its fields have a TTL. */
    static final int MAX_FIELDS = 128;

    private final KeyFinder finder = new KeyFinder();
    private final KeyEntry entry;
    /** For each key, the TTL before and the TTL after. */
    private float[] ttlsMs = new float[8];

    private int count;
    private int database;

    /** Creates an empty list. {@code any} is a database of the node. */
    public WrittenKeys(Database any) {
        entry = new KeyEntry(any);
    }

    /** Looks up the keys of a command that is about to run. */
    public void before(CommandSpec spec, Args args, Database db, long nowMs) {
        count = spec.hasKeys() ? Math.min(finder.findEffective(spec, args), MAX_KEYS) : 0;
        database = db.index();
        if (ttlsMs.length < 2 * count) {
            ttlsMs = Arrays.copyOf(ttlsMs, 2 * count);
        }
        for (int i = 0; i < count; i++) {
            ttlsMs[2 * i] = ttlMs(i, args, db, nowMs);
        }
    }

    /** Looks up the keys again after the command has changed data. */
    public void after(Args args, Database db, long nowMs) {
        for (int i = 0; i < count; i++) {
            float ttlMs = ttlMs(i, args, db, nowMs);
            boolean taken = ttlMs == ABSENT && ttlBeforeMs(i) != ABSENT && (finder.flags(i) & KeyFlag.ACCESS) != 0;
            ttlsMs[2 * i + 1] = taken ? PERSISTENT : ttlMs;
        }
    }

    public void clear() {
        count = 0;
    }

    private float ttlMs(int key, Args args, Database db, long nowMs) {
        int index = finder.argIndex(key);
        if ((finder.flags(key) & KeyFlag.RO) != 0
                || db.find(args.buffer(), args.offset(index), args.length(index), entry) == null) {
            return ABSENT;
        }
        long endMs = entry.expireAtMs() == KeyEntry.NEVER ? Long.MAX_VALUE : entry.expireAtMs();
        if (db.hashesWithFieldTtls() > 0 && entry.type() == ValueType.HASH) {
            endMs = Math.min(endMs, lastFieldExpiryMs((HashValue) entry.value()));
        }
        entry.releaseKey();
        return endMs == Long.MAX_VALUE ? PERSISTENT : endMs < nowMs ? ABSENT : endMs - nowMs + 1;
    }

    private static long lastFieldExpiryMs(HashValue hash) {
        if (!hash.hasTtls() || hash.size() > MAX_FIELDS) {
            return Long.MAX_VALUE;
        }
        long[] lastMs = {0};
        hash.forEachWhile((field, _) -> {
            long atMs = hash.expiryMs(field);
            lastMs[0] = atMs == KeyEntry.NEVER ? Long.MAX_VALUE : Math.max(lastMs[0], atMs);
            return lastMs[0] != Long.MAX_VALUE;
        });
        return lastMs[0];
    }

    int count() {
        return count;
    }

    int database() {
        return database;
    }

    long hash(int key, Args args) {
        int index = finder.argIndex(key);
        return RecordLog.hash(args.buffer(), args.offset(index), args.length(index));
    }

    float ttlBeforeMs(int key) {
        return ttlsMs[2 * key];
    }

    float ttlAfterMs(int key) {
        return ttlsMs[2 * key + 1];
    }
}
