package io.clusterjar.engine.persistence.rdb;

import io.clusterjar.engine.store.Keyspace;
import io.clusterjar.engine.store.ModuleValue;
import io.clusterjar.engine.store.Value;
import java.util.Arrays;

/**
 * Passes the keys of a large database to an {@link RdbLoader} in batches, whose buckets are prefetched together.
 * Otherwise each key stalls on a cache miss. Call {@link #flush} at the end.
 */
public final class PrefetchingLoader implements RdbVisitor {
    private static final int BATCH_KEYS = 32;
    private static final int MAX_KEY_BYTES = 256;

    private final RdbLoader loader;
    private final Keyspace keyspace;
    private final byte[] names = new byte[BATCH_KEYS * MAX_KEY_BYTES];
    private final int[] offsets = new int[BATCH_KEYS + 1];
    private final int[] lengths = new int[BATCH_KEYS];
    private final byte[][] keys = new byte[BATCH_KEYS][];
    private final Value[] values = new Value[BATCH_KEYS];
    private final long[] expiries = new long[BATCH_KEYS];
    private final int[] idleTimes = new int[BATCH_KEYS];
    private final int[] frequencies = new int[BATCH_KEYS];
    private int selected;
    private int count;

    /** Wraps a loader that fills {@code keyspace}. */
    public PrefetchingLoader(RdbLoader loader, Keyspace keyspace) {
        this.loader = loader;
        this.keyspace = keyspace;
    }

    @Override
    public void function(byte[] source) {
        loader.function(source);
    }

    @Override
    public void moduleAuxiliary(ModuleValue value) {
        loader.moduleAuxiliary(value);
    }

    @Override
    public void database(int index, long keyCount, long expires) {
        loader.database(index, keyCount, expires);
    }

    @Override
    public void entry(int database, byte[] key, Value value, long expireAtMs, int idleSeconds, int frequency) {
        if (database != selected || count == BATCH_KEYS) {
            flush();
            selected = database;
        }
        if (database >= keyspace.count() || !keyspace.db(database).isLarge() || key.length > MAX_KEY_BYTES) {
            loader.entry(database, key, value, expireAtMs, idleSeconds, frequency);
            return;
        }
        System.arraycopy(key, 0, names, offsets[count], key.length);
        offsets[count + 1] = offsets[count] + key.length;
        lengths[count] = key.length;
        keys[count] = key;
        values[count] = value;
        expiries[count] = expireAtMs;
        idleTimes[count] = idleSeconds;
        frequencies[count++] = frequency;
    }

    /**
     * Loads the pending keys.
     *
     * @throws RdbRejectedException if one of them is a duplicate
     */
    public void flush() {
        int pending = count;
        if (pending == 0) {
            return;
        }
        count = 0;
        keyspace.db(selected).prefetch(names, offsets, lengths, pending);
        for (int i = 0; i < pending; i++) {
            loader.entry(selected, keys[i], values[i], expiries[i], idleTimes[i], frequencies[i]);
        }
        Arrays.fill(values, null);
    }
}
