package io.clusterjar.engine.persistence.offheap;

import io.clusterjar.engine.persistence.rdb.CorruptRdbException;
import io.clusterjar.engine.persistence.rdb.RdbInput;
import io.clusterjar.engine.persistence.rdb.RdbOutput;
import io.clusterjar.engine.persistence.rdb.RdbSink;
import io.clusterjar.engine.persistence.rdb.RdbValueReader;
import io.clusterjar.engine.port.disk.BlobStore;
import io.clusterjar.engine.port.disk.BlobStore.CorruptBlobStoreException;
import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.profile.RdbDialect;
import io.clusterjar.engine.store.EncodingLimits;
import io.clusterjar.engine.store.ModuleTypes;
import io.clusterjar.engine.store.ModuleValue;
import io.clusterjar.engine.store.OffHeapStore;
import io.clusterjar.engine.store.RdbType;
import io.clusterjar.engine.store.StringValue;
import io.clusterjar.engine.store.Value;
import io.clusterjar.engine.util.Bytes;
import java.util.Arrays;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.agrona.collections.LongArrayList;
import org.agrona.collections.LongHashSet;

/**
 * An off-heap store on top of a {@link BlobStore}. Strings are stored raw and other values in their RDB encoding, in as
 * many chunks as necessary.
 *
 * <p>A handle is the ID of the first blob, shifted left by one. The low bit is set if that blob is an index.
 *
 * <p>Values that the last checkpoint references are kept until the next checkpoint is durable, even if their keys have
 * changed, so that recovery finds them.
 */
public final class BlobValueStore implements OffHeapStore {
    /** A longer string is loaded in chunks, so that it can grow without being copied. */
    private static final int MAX_CONTIGUOUS_BYTES = 1 << 20;

    private final BlobStore blobs;
    private final Supplier<EncodingLimits> limits;
    private final RdbDialect dialect;
    private final ModuleTypes moduleTypes;
    private final Set<String> storedModuleTypes = new TreeSet<>();
    private final ChunkedBlobs chunks;
    /** Handles below this may be referenced by a checkpoint. */
    private long checkpointLimit;
    /** Removed values that are kept for a checkpoint, in order of removal. */
    private final LongArrayList deferredRemovals = new LongArrayList();

    /** The number of leading {@link #deferredRemovals} that the checkpoint in progress does not reference. */
    private int removableCount;

    private long size;

    /** Creates a store that writes {@code dialect}, and reads the types of that dialect. */
    public BlobValueStore(BlobStore blobs, Supplier<EncodingLimits> limits, RdbDialect dialect) {
        this(blobs, limits, dialect, ModuleTypes.NONE);
    }

    /** Creates a store that also reads the values of modules. */
    public BlobValueStore(
            BlobStore blobs, Supplier<EncodingLimits> limits, RdbDialect dialect, ModuleTypes moduleTypes) {
        this.moduleTypes = moduleTypes;
        this.dialect = dialect;
        this.blobs = blobs;
        this.limits = limits;
        chunks = new ChunkedBlobs(blobs);
    }

    @Override
    public long put(byte[] buffer, int offset, int length) {
        chunks.begin();
        chunks.write(RdbType.STRING);
        chunks.write(buffer, offset, length);
        return countIfStored(chunks.end());
    }

    @Override
    public long put(Value value) {
        if (value instanceof ModuleValue) {
            storedModuleTypes.add(value.typeName());
        }
        chunks.begin();
        encode(value, chunks);
        return countIfStored(chunks.end());
    }

    private long countIfStored(long handle) {
        size += handle == NONE ? 0 : 1;
        return handle;
    }

    private void encode(Value value, RdbSink sink) {
        if (value instanceof StringValue text) {
            sink.write(new byte[] {RdbType.STRING}, 0, 1);
            text.forEachPart(0, text.lengthBytes(), (buffer, offset, length) -> {
                sink.write(buffer, offset, length);
                return true;
            });
        } else {
            RdbOutput out = new RdbOutput(sink, false, _ -> false);
            out.value(value, dialect);
            out.flush();
        }
    }

    @Override
    public Value get(long handle) {
        byte[] first = chunks.first(handle);
        boolean single = ChunkedBlobs.isSingleChunk(handle);
        if (single && first[0] == RdbType.STRING) {
            return StringValue.text(first, 1, first.length - 1);
        }
        try (ByteSource source = single ? ByteSource.of(first) : chunks.open(first)) {
            RdbInput in = new RdbInput(source, _ -> {});
            in.dialect(dialect);
            in.moduleTypes(moduleTypes);
            int type = in.raw();
            if (type == RdbType.STRING) {
                return readString(in, Math.toIntExact(source.lengthBytes() - 1));
            }
            Value value = RdbValueReader.read(in, type, limitsFor(type));
            if (value == null) {
                throw new CorruptBlobStoreException("value " + handle + " is empty", null);
            }
            return value;
        } catch (CorruptRdbException e) {
            throw new CorruptBlobStoreException("value " + handle + ": " + e.getMessage(), e);
        }
    }

    private static StringValue readString(RdbInput in, int lengthBytes) {
        if (lengthBytes <= MAX_CONTIGUOUS_BYTES) {
            return StringValue.raw(in.raw(lengthBytes));
        }
        StringValue text = StringValue.zeros(lengthBytes);
        for (int at = 0; at < lengthBytes; ) {
            byte[] piece = in.raw(Math.min(BlobStore.MAX_BYTES, lengthBytes - at));
            text.overwrite(at, piece, 0, piece.length);
            at += piece.length;
        }
        return text;
    }

    @Override
    public boolean hasParts(long handle) {
        return !ChunkedBlobs.isSingleChunk(handle);
    }

    @Override
    public ByteSource open(long handle) {
        byte[] first = chunks.first(handle);
        return hasParts(handle) ? chunks.open(first) : ByteSource.of(first);
    }

    /** Keeps a table a table, however small it has become. A scan would otherwise return its elements again. */
    private EncodingLimits limitsFor(int type) {
        return switch (type) {
            case RdbType.SET, RdbType.ZSET_2, RdbType.HASH, RdbType.HASH_METADATA -> EncodingLimits.TABLES_ONLY;
            default -> limits.get();
        };
    }

    @Override
    public void remove(long handle) {
        size--;
        if (handle < checkpointLimit) {
            deferredRemovals.addLong(handle);
        } else {
            chunks.remove(handle);
        }
    }

    @Override
    public void clear() {
        blobs.clear();
        storedModuleTypes.clear();
        deferredRemovals.clear();
        removableCount = 0;
        checkpointLimit = 0;
        size = 0;
    }

    @Override
    public long size() {
        return size;
    }

    /** Returns the live set of the names of the module types that were stored since the store was last cleared. */
    Set<String> storedModuleTypes() {
        return storedModuleTypes;
    }

    /** Returns the number of blobs in use. */
    public long chunkCount() {
        return blobs.count();
    }

    /** Also compares with a re-encoded copy, because loading a table changes its iteration order. */
    @Override
    public boolean matches(long handle, Value value) {
        byte[] now = bytes(value);
        return Arrays.equals(now, chunks.readAll(handle)) || Arrays.equals(now, bytes(get(handle)));
    }

    private byte[] bytes(Value value) {
        byte[][] all = {Bytes.EMPTY};
        encode(value, (bytes, offset, length) -> {
            int before = all[0].length;
            all[0] = Arrays.copyOf(all[0], before + length);
            System.arraycopy(bytes, offset, all[0], before, length);
        });
        return all[0];
    }

    /** Protects all current values for a checkpoint that is being written. {@link #commitCheckpoint} completes it. */
    public void beginCheckpoint() {
        removableCount = deferredRemovals.size();
        checkpointLimit = blobs.lastId() + 1 << 1;
    }

    /** Removes the values that only the previous checkpoint referenced, once the new one is durable. */
    public void commitCheckpoint() {
        LongArrayList remaining = new LongArrayList();
        for (int i = 0; i < deferredRemovals.size(); i++) {
            if (i < removableCount) {
                chunks.remove(deferredRemovals.getLong(i));
            } else {
                remaining.addLong(deferredRemovals.getLong(i));
            }
        }
        deferredRemovals.clear();
        remaining.forEachOrderedLong(deferredRemovals::addLong);
        removableCount = 0;
    }

    /**
     * Resumes from a checkpoint.
     *
     * @param count the number of values that it references
     * @param handles visits their handles
     * @param cleanShutdown false to remove unreferenced blobs and verify that the others exist
     * @throws CorruptBlobStoreException if a blob is missing
     */
    public void resume(long count, Consumer<LongConsumer> handles, boolean cleanShutdown) {
        beginCheckpoint();
        size = count;
        if (!cleanShutdown) {
            LongHashSet referenced = new LongHashSet();
            handles.accept(handle -> chunks.forEach(handle, referenced::add));
            long found = blobs.retain(referenced::contains);
            if (found != referenced.size()) {
                throw new CorruptBlobStoreException(
                        referenced.size() - found + " off-heap value chunks are missing", null);
            }
        }
    }

    /** Performs the deferred removals and closes the store cleanly. */
    public void close() {
        deferredRemovals.forEachOrderedLong(chunks::remove);
        blobs.close();
    }
}
