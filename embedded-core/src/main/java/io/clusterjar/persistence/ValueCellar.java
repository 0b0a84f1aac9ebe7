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
 * A cellar for values in a {@link BlobStore}: a string as it is, any other value as an RDB has it, in as many pieces as
 * it takes.
 *
 * <p>A ticket is the number of the first piece, doubled; one is added when that piece only names the others.
 *
 * <p>Values that the last checkpoint knows of stay until there is another, though their keys have others by then: whoever
 * goes back to it finds them.
 */
public final class ValueCellar implements Cellar {
    private final BlobStore blobs;
    private final Supplier<EncodingLimits> limits;
    private final Pieces pieces;
    /** Tickets below are known to the last checkpoint. */
    private long kept;
    /** What would be gone but for it, in the order in which it went. */
    private final LongArrayList leaving = new LongArrayList();

    /** How many of these the checkpoint does not know of that is being written. */
    private int begun;

    private long size;

    /** Keeps values in {@code blobs}. */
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

    /** How many pieces its values are in. */
    public long pieces() {
        return blobs.count();
    }

    /** What it takes on the disk, in bytes. */
    public long diskBytes() {
        return blobs.diskBytes();
    }

    /** What was only copied is as it was written, what came back as it is read: tables differ in their order. */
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

    // ---- checkpoints

    /** A checkpoint is being written that knows of all values that are here now. {@link #keep} says that it is good. */
    public void begin() {
        begun = leaving.size();
        kept = blobs.last() + 1 << 1;
    }

    /** The checkpoint that was begun last is good, and the one before is no more. */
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
     * Goes on with what a checkpoint knows of.
     *
     * @param count how many values that are
     * @param tickets visits them
     * @param inOrder whether there is nothing else; if not, the rest is removed, and looked whether all is there
     * @throws CorruptBlobs when something is missing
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

    /** Lets go of everything, so that it can be opened again. */
    public void close() {
        leaving.forEachOrderedLong(pieces::remove);
        blobs.close();
    }
}
