package io.clusterjar.persistence;

import io.clusterjar.base.Bytes;
import io.clusterjar.persistence.BlobStore.CorruptBlobs;
import io.clusterjar.store.Cellar;
import io.clusterjar.store.EncodingLimits;
import io.clusterjar.store.StringValue;
import io.clusterjar.store.Value;
import java.util.Arrays;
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
public final class ValueCellar implements Cellar {
    private final BlobStore blobs;
    private final Supplier<EncodingLimits> limits;
    private final Pieces pieces;
    /** Handles below this may be referenced by a checkpoint. */
    private long kept;
    /** Removed values that are kept for a checkpoint, in order of removal. */
    private final LongArrayList leaving = new LongArrayList();

    /** The number of leading {@link #leaving} that the checkpoint in progress does not reference. */
    private int begun;

    private long size;

    public ValueCellar(BlobStore blobs, Supplier<EncodingLimits> limits) {
        this.blobs = blobs;
        this.limits = limits;
        pieces = new Pieces(blobs);
    }

    @Override
    public long put(byte[] buffer, int offset, int length) {
        pieces.begin();
        pieces.write(RdbFormat.TYPE_STRING);
        pieces.write(buffer, offset, length);
        return counted(pieces.end());
    }

    @Override
    public long put(Value value) {
        pieces.begin();
        encode(value, pieces);
        return counted(pieces.end());
    }

    private long counted(long ticket) {
        size += ticket == NONE ? 0 : 1;
        return ticket;
    }

    private static void encode(Value value, RdbSink sink) {
        if (value instanceof StringValue text) {
            sink.write(new byte[] {RdbFormat.TYPE_STRING}, 0, 1);
            text.forEachPart(0, text.lengthBytes(), (buffer, offset, length) -> {
                sink.write(buffer, offset, length);
                return true;
            });
        } else {
            RdbOut out = new RdbOut(sink, false, bytes -> false);
            out.raw(RdbValueWriter.type(value, false));
            RdbValueWriter.write(out, value, false);
            out.flush();
        }
    }

    @Override
    public Value get(long ticket) {
        byte[] first = pieces.first(ticket);
        boolean whole = Pieces.isWhole(ticket);
        if (whole && first[0] == RdbFormat.TYPE_STRING) {
            return StringValue.text(first, 1, first.length - 1);
        }
        try (Source source = whole ? Source.of(first) : pieces.open(first)) {
            RdbIn in = new RdbIn(source, bytes -> {});
            int type = in.raw();
            if (type == RdbFormat.TYPE_STRING) {
                return StringValue.raw(in.raw(Math.toIntExact(source.lengthBytes() - 1)));
            }
            Value value = RdbValueReader.read(in, type, limits.get());
            if (value == null) {
                throw new CorruptBlobs("value " + ticket + " is empty", null);
            }
            return value;
        } catch (CorruptRdb e) {
            throw new CorruptBlobs("value " + ticket + ": " + e.getMessage(), e);
        }
    }

    @Override
    public void remove(long ticket) {
        size--;
        if (ticket < kept) {
            leaving.addLong(ticket);
        } else {
            pieces.remove(ticket);
        }
    }

    @Override
    public void clear() {
        blobs.clear();
        leaving.clear();
        begun = 0;
        kept = 0;
        size = 0;
    }

    @Override
    public long size() {
        return size;
    }

    /** Returns the number of blobs in use. */
    public long pieces() {
        return blobs.count();
    }

    public long diskBytes() {
        return blobs.diskBytes();
    }

    /** Also compares with a re-encoded copy, because loading a table changes its iteration order. */
    @Override
    public boolean holds(long ticket, Value value) {
        byte[] now = bytes(value);
        return Arrays.equals(now, pieces.all(ticket)) || Arrays.equals(now, bytes(get(ticket)));
    }

    private static byte[] bytes(Value value) {
        byte[][] all = {Bytes.EMPTY};
        encode(value, (bytes, offset, length) -> {
            int before = all[0].length;
            all[0] = Arrays.copyOf(all[0], before + length);
            System.arraycopy(bytes, offset, all[0], before, length);
        });
        return all[0];
    }


    /** Protects all current values for a checkpoint that is being written. {@link #keep} completes it. */
    public void begin() {
        begun = leaving.size();
        kept = blobs.last() + 1 << 1;
    }

    /** Removes the values that only the previous checkpoint referenced, once the new one is durable. */
    public void keep() {
        LongArrayList since = new LongArrayList();
        for (int i = 0; i < leaving.size(); i++) {
            if (i < begun) {
                pieces.remove(leaving.getLong(i));
            } else {
                since.addLong(leaving.getLong(i));
            }
        }
        leaving.clear();
        leaving.addAll(since);
        begun = 0;
    }

    /**
     * Resumes from a checkpoint.
     *
     * @param count the number of values that it references
     * @param tickets visits their handles
     * @param inOrder false to remove unreferenced blobs and verify that the others exist
     * @throws CorruptBlobs if a blob is missing
     */
    public void resume(long count, Consumer<LongConsumer> tickets, boolean inOrder) {
        begin();
        size = count;
        if (!inOrder) {
            LongHashSet wanted = new LongHashSet();
            tickets.accept(ticket -> pieces.forEach(ticket, wanted::add));
            long found = blobs.retain(wanted::contains);
            if (found != wanted.size()) {
                throw new CorruptBlobs(wanted.size() - found + " off-heap value chunks are missing", null);
            }
        }
    }

    /** Performs the deferred removals and closes the store cleanly. */
    public void close() {
        leaving.forEachOrderedLong(pieces::remove);
        blobs.close();
    }
}
