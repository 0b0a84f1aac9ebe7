package io.clusterjar.engine.persistence.rdb;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.profile.PersistenceFeature;
import io.clusterjar.engine.profile.RdbDialect;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.LfuCounter;
import io.clusterjar.engine.store.ModuleValue;
import io.clusterjar.engine.store.RdbType;
import io.clusterjar.engine.store.TypeOps;
import io.clusterjar.engine.store.Value;
import io.clusterjar.engine.util.Bytes;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.function.LongPredicate;

/**
 * Writes an RDB to a sink in chunks of about 16 KiB. Call {@link #begin}, then
 * write the functions and each database with its entries, then call {@link #end}. Not thread-safe.
 *
 * <p>RDB files of cluster nodes have no per-slot size hints (opcode 0xF4, {@code slot-info}) and no
 * {@code cluster-asm-task} field. Nodes skip them when reading, 0xF4 also as {@code VALKEY_8_1}.
 */
public final class RdbWriter implements KeyspaceWriter {
    private static final String LRU_SUFFIX = "-lru";
    private static final long SECOND_MS = 1000;
    /** A table of short elements takes about this multiple of its encoding on the heap. */
    private static final int DECODED_SIZE_FACTOR = 4;

    private final RdbOutput out;
    private final boolean checksum;
    private final boolean idleTimes;
    private final boolean frequencies;
    private final int decayMinutes;
    private final long nowMs;
    private final RdbDialect dialect;
    private final boolean ownDialect;
    private final boolean valkeyNames;
    /** True if a value that the dialect cannot fully represent fails the snapshot. */
    private final boolean refusesLoss;

    private int selected;

    /**
     * Creates a writer. The configuration selects compression, the checksum, and LRU or LFU metadata according to
     * {@code maxmemory-policy}.
     *
     * @param memory limits the buffers for compression
     * @param atMs the current time in Unix milliseconds
     */
    public RdbWriter(RdbSink sink, RdbDialect dialect, ServerConfig config, Memory memory, long atMs) {
        out = new RdbOutput(sink, config.flag(ConfigKey.RDBCOMPRESSION), new LongPredicate() {
            @Override
            public boolean test(long bytes) {
                return memory.canAllocate(bytes);
            }
        });
        checksum = config.flag(ConfigKey.RDBCHECKSUM);
        idleTimes = config.text(ConfigKey.MAXMEMORY_POLICY).endsWith(LRU_SUFFIX);
        frequencies = config.isLfu();
        decayMinutes = config.integer(ConfigKey.LFU_DECAY_TIME);
        nowMs = atMs;
        this.dialect = dialect;
        ServerProfile profile = config.profile();
        valkeyNames = profile.has(PersistenceFeature.VALKEY_NAMES);
        ownDialect = dialect == profile.rdbDialect();
        refusesLoss = !ownDialect && profile.has(PersistenceFeature.RDB_11_FOR_OLDER_REPLICAS);
    }

    /** Writes the file header and the auxiliary fields, in map order. */
    public void begin(Map<String, String> auxiliary) {
        byte[] magic = Bytes.latin1(dialect.magic());
        out.raw(magic, 0, magic.length);
        for (Map.Entry<String, String> field : auxiliary.entrySet()) {
            String name = field.getKey();
            out.raw(RdbFormat.OPCODE_AUX);
            out.string(Bytes.latin1(valkeyNames && name.equals(RdbInfo.REDIS_VERSION) ? RdbInfo.VALKEY_VERSION : name));
            out.string(Bytes.latin1(field.getValue()));
        }
    }

    /** Writes the source of a function library, including its shebang line. */
    public void function(byte[] source) {
        out.raw(RdbFormat.OPCODE_FUNCTION2);
        out.string(source);
    }

    /** Writes the auxiliary data of a module. It must precede the keys. */
    public void moduleAuxiliary(ModuleValue value) {
        out.raw(RdbFormat.OPCODE_MODULE_AUX);
        RdbModuleData.writeAuxiliary(value, out);
    }

    @Override
    public void database(int index, long keys, long expires) {
        select(index);
        out.raw(RdbFormat.OPCODE_RESIZEDB);
        out.length(keys);
        out.length(expires);
    }

    @Override
    public void select(int index) {
        selected = index;
        out.raw(RdbFormat.OPCODE_SELECTDB);
        out.length(index);
    }

    @Override
    public void entry(KeyEntry entry) {
        writeExpiry(entry.expireAtMs());
        if (idleTimes) {
            out.raw(RdbFormat.OPCODE_IDLE);
            out.length(Math.max(0, nowMs / SECOND_MS - Integer.toUnsignedLong(entry.access())));
        } else if (frequencies) {
            out.raw(RdbFormat.OPCODE_FREQ);
            out.raw(LfuCounter.counter(entry.access(), nowMs, decayMinutes));
        }
        if (!entry.writeIfInline(dialect, out)
                && !(ownDialect && entry.isStoredInParts() && copyIfHeapIsShort(entry))) {
            Value value = entry.value();
            if (refusesLoss) {
                requireStorable(entry.key(), value);
            }
            TypeOps<Value> ops = TypeOps.of(value);
            out.raw(ops.rdbType(value, dialect));
            entry.writeKey(out);
            ops.writeRdb(value, dialect, out);
        }
    }

    /** Writes an off-heap value as it is stored, and returns true, unless there is room to decode and compress it. */
    private boolean copyIfHeapIsShort(KeyEntry entry) {
        try (ByteSource stored = entry.openStored()) {
            if (out.canAllocate(DECODED_SIZE_FACTOR * stored.lengthBytes())) {
                return false;
            }
            byte[] piece = new byte[Memory.SMALL_BYTES];
            out.raw(piece, 0, stored.read(piece, 0, 1));
            out.string(entry.key());
            if (piece[0] == RdbType.STRING) {
                out.length(stored.lengthBytes() - 1);
            }
            for (int count; (count = stored.read(piece, 0, piece.length)) > 0; ) {
                out.raw(piece, 0, count);
            }
            return true;
        }
    }

    /** Writes a key without LRU or LFU metadata. */
    public void entry(byte[] key, Value value, long expireAtMs) {
        writeExpiry(expireAtMs);
        if (refusesLoss) {
            requireStorable(key, value);
        }
        TypeOps<Value> ops = TypeOps.of(value);
        out.raw(ops.rdbType(value, dialect));
        out.string(key);
        ops.writeRdb(value, dialect, out);
    }

    /** Writes a key of another RDB without decoding it. The value must be valid in this writer's dialect. */
    public void copy(UnreadEntry entry) {
        writeExpiry(entry.expireAtMs());
        out.raw(entry.type());
        out.string(entry.key());
        entry.in().copy(entry::skip, out::raw);
    }

    private void writeExpiry(long expireAtMs) {
        if (expireAtMs != KeyEntry.NEVER) {
            out.raw(RdbFormat.OPCODE_EXPIRETIME_MS);
            out.longLe(expireAtMs);
        }
    }

    private void requireStorable(byte[] key, Value value) {
        if (TypeOps.of(value).losesData(value, dialect)) {
            UnstorableKeyException cause = new UnstorableKeyException(Bytes.text(key), selected, dialect);
            throw new UncheckedIOException(cause.getMessage(), cause);
        }
    }

    @Override
    public void end() {
        out.raw(RdbFormat.OPCODE_EOF);
        out.longLe(checksum ? out.crc() : 0);
        out.flush();
    }

    @Override
    public long lengthBytes() {
        return out.lengthBytes();
    }
}
