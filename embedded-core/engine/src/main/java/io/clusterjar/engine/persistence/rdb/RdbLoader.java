package io.clusterjar.engine.persistence.rdb;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.store.EncodingLimits;
import io.clusterjar.engine.store.FunctionLibraries;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.Keyspace;
import io.clusterjar.engine.store.LfuCounter;
import io.clusterjar.engine.store.LibraryHeader;
import io.clusterjar.engine.store.ModuleValue;
import io.clusterjar.engine.store.Value;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.NodeLog;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Loads the content of an RDB into a keyspace and its function libraries, which are normally empty. */
public final class RdbLoader implements RdbVisitor {
    /** Cap on the key count hint of a file. */
    private static final int MAX_SIZE_HINT = 1 << 20;

    private final Keyspace keyspace;
    private final FunctionLibraries libraries;
    private final EncodingLimits limits;
    private final long nowMs;
    private final boolean keepExpired;
    private final Map<String, String> auxiliary = new LinkedHashMap<>();
    private RdbCompatibility compatibility = RdbCompatibility.DEFAULT;
    private @Nullable NodeLog log;
    private boolean lfu;
    private boolean ignoresChecksum;
    private boolean replaceExisting;
    private boolean discardsKeys;
    private boolean duplicateKey;
    private boolean unsupported;
    private long loaded;
    private final List<ExpiredKey> expired = new ArrayList<>();

    /**
     * Creates a loader.
     *
     * @param keepExpired true to load expired keys too, as a replica does because its master deletes them
     */
    public RdbLoader(
            Keyspace keyspace, FunctionLibraries libraries, EncodingLimits limits, long nowMs, boolean keepExpired) {
        this.keyspace = keyspace;
        this.libraries = libraries;
        this.limits = limits;
        this.nowMs = nowMs;
        this.keepExpired = keepExpired;
    }

    @Override
    public RdbCompatibility compatibility() {
        return compatibility;
    }

    @Override
    public void onUnsupported() {
        unsupported = true;
    }

    @Override
    public void onSkipped(String warning) {
        if (log != null) {
            log.warning(warning);
        }
    }

    @Override
    public void auxiliary(byte[] name, byte[] value) {
        auxiliary.put(Bytes.text(name), Bytes.text(value));
    }

    @Override
    public void function(byte[] source) {
        try {
            String name = LibraryHeader.of(source).name();
            if (!replaceExisting && libraries.contains(name)) {
                throw new RdbRejectedException("Library '" + name + "' already exists");
            }
            libraries.put(source);
        } catch (IllegalArgumentException e) {
            throw new RdbRejectedException(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public void moduleAuxiliary(ModuleValue value) {
        ModuleValue existing = keyspace.auxiliary(value.moduleType());
        keyspace.setAuxiliary(existing == null ? value : existing.merge(value));
    }

    @Override
    public void database(int index, long keys, long expires) {
        if (index < keyspace.count() && !discardsKeys) {
            keyspace.db(index).expand(Math.clamp(keys, 0, MAX_SIZE_HINT));
        }
    }

    @Override
    public boolean ignoresChecksum() {
        return ignoresChecksum;
    }

    /** Throws an {@link RdbRejectedException} if the keyspace lacks this database. */
    public void checkDatabase(int database) {
        if (database >= keyspace.count()) {
            throw new RdbRejectedException(
                    "database " + database + " is out of range for databases=" + keyspace.count());
        }
    }

    @Override
    public void entry(int database, byte[] key, Value value, long expireAtMs, int idleSeconds, int frequency) {
        checkDatabase(database);
        if (discardsKeys) {
            return;
        }
        if (!keepExpired && expireAtMs != KeyEntry.NEVER && expireAtMs < nowMs) {
            expired.add(new ExpiredKey(database, key));
            return;
        }
        Database db = keyspace.db(database);
        if (db.find(key) != null) {
            if (!replaceExisting) {
                duplicateKey = true;
                throw new RdbRejectedException("duplicate key '" + Bytes.text(key) + "'");
            }
            db.remove(key);
        }
        KeyEntry entry = db.load(key, value);
        if (expireAtMs != KeyEntry.NEVER) {
            db.setExpire(entry, expireAtMs);
        }
        if (lfu) {
            entry.access(LfuCounter.encode(frequency == UNKNOWN ? LfuCounter.INITIAL : frequency, nowMs));
        } else {
            entry.access((int) (nowMs / 1000 - (idleSeconds == UNKNOWN ? 0 : idleSeconds)));
        }
        keyspace.inlineValues();
        loaded++;
    }

    /** Applies the profile, {@code rdbchecksum}, and the LFU or LRU metadata of {@code maxmemory-policy}. */
    public RdbLoader configure(ServerConfig config) {
        compatibility = RdbCompatibility.of(config);
        lfu = config.isLfu();
        ignoresChecksum = !config.flag(ConfigKey.RDBCHECKSUM);
        return this;
    }

    /** Sets the log for warnings about skipped data. */
    public RdbLoader log(NodeLog newLog) {
        log = newLog;
        return this;
    }

    /** Replaces the rules that {@link #configure} has set. */
    public RdbLoader compatibility(RdbCompatibility rules) {
        compatibility = rules;
        return this;
    }

    /** Sets whether duplicate keys and libraries replace existing ones. Otherwise they are an error. */
    public RdbLoader replaceExisting(boolean on) {
        replaceExisting = on;
        return this;
    }

    /** Sets whether keys are only decoded and checked, so that they take no memory. */
    public RdbLoader discardKeys(boolean on) {
        discardsKeys = on;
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
    public boolean hasDuplicateKey() {
        return duplicateKey;
    }

    /** Returns true if loading failed on a version or type that the profile does not read. */
    public boolean isUnsupported() {
        return unsupported;
    }

    /** Returns the number of keys loaded. */
    public long loaded() {
        return loaded;
    }

    /** An expired key that was skipped. */
    public record ExpiredKey(int database, byte[] key) {}

    public List<ExpiredKey> expired() {
        return expired;
    }
}
