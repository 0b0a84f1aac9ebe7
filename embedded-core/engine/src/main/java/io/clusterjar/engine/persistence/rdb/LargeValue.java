package io.clusterjar.engine.persistence.rdb;

import io.clusterjar.engine.persistence.rdb.RdbValueScanner.Extent;
import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.profile.RdbDialect;
import io.clusterjar.engine.store.EncodingLimits;
import io.clusterjar.engine.store.ModuleTypes;
import io.clusterjar.engine.store.Value;
import io.clusterjar.engine.util.Bytes;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A value that stays in its file, so that a transfer needs no second copy of it in memory. Immutable. */
public final class LargeValue {
    /** Smaller values are decoded. */
    public static final int MIN_BYTES = 1 << 20;

    /** Receives an RDB without the large values being decoded. */
    public interface Visitor extends RdbVisitor {
        /** Receives a key in place of {@link #entry}. Only the structure of its value has been checked. */
        void largeEntry(int database, byte[] key, LargeValue value, long expireAtMs);
    }

    private final Supplier<ByteSource> file;
    private final RdbDialect dialect;
    private final ModuleTypes moduleTypes;
    private final int type;
    private final RdbLayout layout;
    private final Extent extent;

    /** Measures and consumes the next value of {@code in}, which reads {@code file}. */
    private LargeValue(Supplier<ByteSource> file, RdbInput in, int type) {
        this.file = file;
        this.type = type;
        dialect = in.dialect();
        moduleTypes = in.moduleTypes();
        layout = RdbLayout.of(in, type);
        extent = RdbValueScanner.scan(in, type);
    }

    /**
     * Reads an RDB, and returns its length. Throws as {@link RdbReader#read()} does.
     *
     * @param file opens the file at its start, any number of times
     */
    public static long readAll(Supplier<ByteSource> file, Visitor visitor, EncodingLimits limits) {
        try (ByteSource source = file.get();
                ByteSource second = file.get()) {
            RdbReader reader = new RdbReader(source, visitor, limits);
            divert(
                    reader,
                    file,
                    second,
                    (entry, value) -> visitor.largeEntry(entry.database(), entry.key(), value, entry.expireAtMs()));
            return reader.read();
        }
    }

    /** Makes a reader of {@code file} pass large values to a handler. It looks ahead in {@code second}, the same file. */
    public static void divert(
            RdbReader reader,
            Supplier<ByteSource> file,
            ByteSource second,
            BiConsumer<UnreadEntry, LargeValue> handler) {
        reader.intercept(diverter(file, second, handler));
    }

    /** Returns the interceptor that {@link #divert} installs. */
    public static Predicate<UnreadEntry> diverter(
            Supplier<ByteSource> file, ByteSource second, BiConsumer<UnreadEntry, LargeValue> handler) {
        RdbInput ahead = new RdbInput(second, _ -> {});
        return entry -> {
            RdbInput in = entry.in();
            ahead.dialect(in.dialect());
            ahead.moduleTypes(in.moduleTypes());
            ahead.seek(in.offset());
            LargeValue value = new LargeValue(file, ahead, entry.type());
            if (value.extent.sizeBytes() < MIN_BYTES) {
                return false;
            }
            in.skip(ahead.offset() - in.offset());
            handler.accept(entry, value);
            return true;
        };
    }

    /** Writes a value to an empty spool on that disk, which must stay open while the result is used. */
    public static LargeValue spool(Value value, RdbCompatibility node, RdbSpool spool, Disk disk) {
        RdbDialect dialect = node.profile().rdbDialect();
        RdbOutput out =
                new RdbOutput(new BackupSpace(spool, disk::volume, RdbSpool.MAX_IN_MEMORY_BYTES), false, _ -> false);
        out.value(value, dialect);
        out.flush();
        try (ByteSource source = spool.open()) {
            RdbInput in = new RdbInput(source, _ -> {});
            in.dialect(dialect);
            in.moduleTypes(node.moduleTypes());
            return new LargeValue(spool::open, in, in.raw());
        }
    }

    /**
     * Returns the size of the largest part that one command must carry: an element, the consumer groups of a stream,
     * or all of a module's value.
     */
    public long wholeBytes() {
        return extent.wholeBytes();
    }

    /** Returns the commands that create the value under a key that does not exist. */
    public ValueCommands commands(byte[] key, Memory memory) {
        return new ValueCommands(this, key, memory);
    }

    /**
     * Decodes the value part by part, or throws a {@link CorruptRdbException}. It leaves out the consumer groups of a
     * stream if they are large, because they take many times their size as objects.
     *
     * @param onWhole receives a module's value, a packed collection, or a stream without its entries
     */
    public void verify(EncodingLimits limits, Consumer<Value> onWhole) {
        boolean decodes = extent.endOffset() - extent.tailOffset() < MIN_BYTES;
        try (ValueCommands commands = commands(Bytes.EMPTY, Memory.UNLIMITED)) {
            for (byte[][] command = commands.next(); command != null; command = commands.next()) {
                Value whole = decodes && Bytes.text(command[0]).equals("RESTORE") ? decode(command[3], limits) : null;
                if (whole != null) {
                    onWhole.accept(whole);
                }
            }
        }
    }

    @Nullable
    Value decode(byte[] payload, EncodingLimits limits) {
        return DumpPayload.decode(dialect, moduleTypes, payload, limits, _ -> {});
    }

    ByteSource openFile() {
        return file.get();
    }

    RdbDialect dialect() {
        return dialect;
    }

    int type() {
        return type;
    }

    RdbLayout layout() {
        return layout;
    }

    Extent extent() {
        return extent;
    }
}
