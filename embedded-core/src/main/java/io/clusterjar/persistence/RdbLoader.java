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

/** Loads the content of an RDB into a keyspace and its function libraries, which are normally empty. */
public final class RdbLoader implements RdbVisitor {
    /** Cap on the key count hint of a file. */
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
     * Creates a loader.
     *
     * @param keepExpired true to load expired keys too, as a replica does because its master deletes them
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

    /** Applies {@code rdbchecksum}, and selects LFU or LRU metadata according to {@code maxmemory-policy}. */
    public RdbLoader by(ServerConfig config) {
        byFrequency = config.usesFrequency();
        forgivesChecksum = !config.flag(ConfigKey.RDBCHECKSUM);
        return this;
    }

    /** Sets whether duplicate keys and libraries replace existing ones. Otherwise they are an error. */
    public RdbLoader replaces(boolean on) {
        replaces = on;
        return this;
    }

    public EncodingLimits limits() {
        return limits;
    }

    /** Returns the auxiliary fields in file order. */
    public Map<String, String> auxiliary() {
        return auxiliary;
    }

    /** Returns true if loading failed on a duplicate key. */
    public boolean conflicts() {
        return conflicts;
    }

    /** Returns the number of keys loaded. */
    public long loaded() {
        return loaded;
    }

    /** An expired key that was skipped. */
    public record Expired(int database, byte[] key) {}

    public List<Expired> expired() {
        return expired;
    }
}
