package io.clusterjar.persistence;

import io.clusterjar.base.Bytes;
import io.clusterjar.config.ConfigKey;
import io.clusterjar.config.ServerConfig;
import io.clusterjar.store.Database;
import io.clusterjar.store.EncodingLimits;
import io.clusterjar.store.Frequency;
import io.clusterjar.store.KeyEntry;
import io.clusterjar.store.Keyspace;
import io.clusterjar.store.Libraries;
import io.clusterjar.store.LibraryHeader;
import io.clusterjar.store.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Puts what an RDB holds into a key space and among libraries of functions, which should be empty. */
public final class RdbLoader implements RdbVisitor {
    /** Hints of a file's key counts are believed up to here. */
    private static final int MAX_EXPANSION = 1 << 20;

    private final Keyspace keyspace;
    private final Libraries libraries;
    private final EncodingLimits limits;
    private final long nowMs;
    private final boolean keepExpired;
    private final Map<String, String> auxiliary = new LinkedHashMap<>();
    private boolean byFrequency;
    private boolean forgivesChecksum;
    private boolean replaces;
    private boolean conflicts;
    private long loaded;
    private final List<Expired> expired = new ArrayList<>();

    /**
     * Loads into {@code keyspace} and {@code libraries}.
     *
     * @param limits the encodings of values
     * @param nowMs wall time, milliseconds
     * @param keepExpired whether keys whose time has come are loaded too, as a replica does, whose master deletes them
     */
    public RdbLoader(Keyspace keyspace, Libraries libraries, EncodingLimits limits, long nowMs, boolean keepExpired) {
        this.keyspace = keyspace;
        this.libraries = libraries;
        this.limits = limits;
        this.nowMs = nowMs;
        this.keepExpired = keepExpired;
    }

    @Override
    public void auxiliary(byte[] name, byte[] value) {
        auxiliary.put(Bytes.text(name), Bytes.text(value));
    }

    @Override
    public void function(byte[] source) {
        try {
            String name = LibraryHeader.of(source).name();
            if (!replaces && libraries.has(name)) {
                throw new RdbRefused("Library '" + name + "' already exists");
            }
            libraries.put(source);
        } catch (IllegalArgumentException e) {
            throw new RdbRefused(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public void database(int index, long keys, long expires) {
        if (index < keyspace.count()) {
            keyspace.db(index).expand((int) Math.min(MAX_EXPANSION, Math.max(0, keys)));
        }
    }

    @Override
    public boolean forgivesChecksum() {
        return forgivesChecksum;
    }

    @Override
    public void entry(int database, byte[] key, Value value, long expireAtMs, int idleSeconds, int frequency) {
        if (database >= keyspace.count()) {
            throw new RdbRefused("database " + database + " is out of range for databases=" + keyspace.count());
        }
        if (!keepExpired && expireAtMs != KeyEntry.NEVER && expireAtMs < nowMs) {
            expired.add(new Expired(database, key));
            return;
        }
        Database db = keyspace.db(database);
        if (db.find(key) != null) {
            if (!replaces) {
                conflicts = true;
                throw new RdbRefused("duplicate key '" + Bytes.text(key) + "'");
            }
            db.remove(key);
        }
        KeyEntry entry = db.put(key, value, false);
        if (expireAtMs != KeyEntry.NEVER) {
            db.setExpire(entry, expireAtMs);
        }
        if (byFrequency) {
            entry.access(Frequency.note(frequency == UNKNOWN ? Frequency.FIRST : frequency, nowMs));
        } else {
            entry.access((int) (nowMs / 1000 - (idleSeconds == UNKNOWN ? 0 : idleSeconds)));
        }
        keyspace.settle();
        loaded++;
    }

    /**
     * Loads as {@code config} says: whether the checksum matters, and whether it is noted of keys how often they are
     * used, as under an LFU policy, or when they were used last.
     */
    public RdbLoader by(ServerConfig config) {
        byFrequency = config.usesFrequency();
        forgivesChecksum = !config.flag(ConfigKey.RDBCHECKSUM);
        return this;
    }

    /** Says whether what is there already gives way; else that is a mistake of the file. */
    public RdbLoader replaces(boolean on) {
        replaces = on;
        return this;
    }

    /** The encodings of values. */
    public EncodingLimits limits() {
        return limits;
    }

    /** The auxiliary fields, in the file's order. */
    public Map<String, String> auxiliary() {
        return auxiliary;
    }

    /** Whether loading ended at a key that was there already. */
    public boolean conflicts() {
        return conflicts;
    }

    /** How many keys were loaded. */
    public long loaded() {
        return loaded;
    }

    /**
     * A key that was passed over.
     *
     * @param database its number
     * @param key its name
     */
    public record Expired(int database, byte[] key) {}

    /** The keys that were passed over, their time having come. */
    public List<Expired> expired() {
        return expired;
    }
}
