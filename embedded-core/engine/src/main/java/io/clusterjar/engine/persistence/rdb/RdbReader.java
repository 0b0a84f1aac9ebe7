package io.clusterjar.engine.persistence.rdb;

import io.clusterjar.engine.config.KnownModule;
import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.profile.LaterRelease;
import io.clusterjar.engine.profile.RdbDialect;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.slot.SlotSet;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.engine.store.EncodingLimits;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.ModuleType;
import io.clusterjar.engine.store.RdbType;
import io.clusterjar.engine.store.Value;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.ChunkedBuffer;
import java.util.Objects;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A streaming parser for the RDB versions that {@link RdbVisitor#compatibility} accepts. Another version, or a type that
 * the profile lacks, is refused with a {@link VersionAdvice}. Not thread-safe.
 */
public final class RdbReader {
    /** Minimum size of a type, key and value. */
    private static final int MIN_ENTRY_BYTES = 3;
    /** The value of a longer string key is loaded in chunks. */
    private static final int MAX_CONTIGUOUS_BYTES = 4 << 20;

    private final RdbVisitor visitor;
    private final EncodingLimits limits;
    private final RdbInput in;
    private long entryAt; // offset of the current record
    private @Nullable RdbHeader header;
    /** The name of the first auxiliary field, which identifies the writer. */
    private byte @Nullable [] writerField;

    private byte[] writerVersion = Bytes.EMPTY;
    /** True if a release after the emulated one wrote the file. */
    private boolean isLater;

    private boolean finished;
    private @Nullable Predicate<ServerProfile> isAdvisable;
    private @Nullable Predicate<UnreadEntry> interceptor;
    private @Nullable SkippedRecords skipped;
    /** The slots whose keys are skipped, or null for none. */
    private @Nullable SlotSet importingSlots;

    private int database;
    private boolean databaseKnown;
    private long expireAtMs = KeyEntry.NEVER;
    private int idleSeconds = RdbVisitor.UNKNOWN;
    private int frequency = RdbVisitor.UNKNOWN;

    /** Creates a reader without a memory limit. It does not close the source. */
    public RdbReader(ByteSource source, RdbVisitor visitor, EncodingLimits limits) {
        this(new RdbInput(source, _ -> {}), visitor, limits);
    }

    /**
     * Creates a reader whose {@link #read} throws {@link java.io.UncheckedIOException} if {@code memory} is exhausted.
     */
    public RdbReader(ByteSource source, RdbVisitor visitor, EncodingLimits limits, Memory memory) {
        this(new RdbInput(source, new MemoryClaim(memory)), visitor, limits);
    }

    record MemoryClaim(Memory memory) implements LongConsumer {
        @Override
        public void accept(long bytes) {
            if (!memory.canAllocate(bytes)) {
                throw ChunkedBuffer.outOfMemory();
            }
        }
    }

    private RdbReader(RdbInput in, RdbVisitor visitor, EncodingLimits limits) {
        this.in = in;
        this.visitor = visitor;
        this.limits = limits;
    }

    /** Restricts the versions that an error recommends. The test runs only when the file is refused. */
    public void adviseOnly(Predicate<ServerProfile> versions) {
        isAdvisable = versions;
    }

    /**
     * Offers each key to a handler before its value is decoded. If the handler returns true, the visitor does not get
     * the key, and the value must be consumed before this reader reads the next record.
     */
    public void intercept(Predicate<UnreadEntry> handler) {
        interceptor = handler;
    }

    /** Reads an in-memory file and returns the length of its RDB part, which AOF commands may follow. */
    public static int readAll(byte[] file, RdbVisitor visitor, EncodingLimits limits) {
        return (int) new RdbReader(new RdbInput(file, file.length, _ -> {}), visitor, limits).read();
    }

    /**
     * Reads to the end of the RDB, including the checksum.
     *
     * @return the length of the RDB, which is less than that of the source if other data follows
     * @throws CorruptRdbException if the RDB is malformed or truncated
     * @throws java.io.UncheckedIOException if the source cannot be read
     */
    public long read() {
        read(Long.MAX_VALUE);
        return in.offset();
    }

    /** Reads about {@code bytes} more, and returns true at the end of the RDB. Throws as {@link #read()} does. */
    public boolean read(long bytes) {
        RdbHeader read = header == null ? readHeader() : header;
        header = read;
        long from = in.offset();
        while (!finished && in.offset() - from < bytes) {
            entryAt = in.offset();
            readNext(read);
        }
        return finished;
    }

    /** Returns the number of bytes consumed. */
    public long offset() {
        return in.offset();
    }

    /**
     * Returns the bytes after the RDB that were already read from the source. A subsequent reader must start with them.
     */
    public byte[] unconsumed() {
        return in.unconsumed();
    }

    private RdbHeader readHeader() {
        byte[] start = in.raw(RdbFormat.HEADER_BYTES);
        if (RdbHeader.isCompressed(start)) {
            visitor.onUnsupported();
            throw new CorruptRdbException("Can't handle a compressed RDB", 0)
                    .withAdvice("written by Valkey 9.2 or later; set rdbcompression to yes there, and save it again");
        }
        RdbHeader read = RdbHeader.parse(start);
        if (read == null) {
            throw new CorruptRdbException("not an RDB file: wrong signature", 0);
        }
        if (!visitor.compatibility().acceptsFile(read)) {
            readWriterOfRefusedFile();
            throw refusal(
                    read,
                    RdbType.STRING,
                    new CorruptRdbException("Can't handle RDB format version " + read.digits(), read.versionOffset()));
        }
        isLater = visitor.compatibility().isLater(read.version());
        in.dialect(visitor.compatibility().valueDialect(read.version()));
        in.moduleTypes(visitor.compatibility().moduleTypes());
        return read;
    }

    /** Reads the first auxiliary field, in which all known versions name their writer. */
    private void readWriterOfRefusedFile() {
        try {
            if (in.raw() == RdbFormat.OPCODE_AUX) {
                noteWriter(in.string(), in.string());
            }
        } catch (CorruptRdbException _) {
            writerField = null; // the version is the error to report
        }
    }

    private void noteWriter(byte[] name, byte[] value) {
        if (writerField == null) {
            writerField = name;
            writerVersion = value;
        }
    }

    private CorruptRdbException refusal(RdbHeader refused, int type, CorruptRdbException cause) {
        visitor.onUnsupported();
        return cause.withAdvice(VersionAdvice.of(
                refused,
                type,
                writer(),
                visitor.compatibility().profile(),
                isAdvisable == null ? _ -> true : isAdvisable));
    }

    private @Nullable String writer() {
        return writerField == null ? null : VersionAdvice.writer(Bytes.text(writerField), Bytes.text(writerVersion));
    }

    private String writtenBy() {
        return "written by " + Objects.requireNonNullElse(writer(), "a later release");
    }

    /** Refuses a record of a later release. Its layout is unknown, so nothing after its first byte can be read. */
    private CorruptRdbException laterRecord(RdbHeader read, int number) {
        visitor.onUnsupported();
        String feature = LaterRelease.describeRecord(read.valkey(), number)
                .orElse("an unknown feature. Use only those of "
                        + visitor.compatibility().profile().id());
        return new CorruptRdbException("unsupported record of type " + number, entryAt)
                .withAdvice(writtenBy() + " for " + feature);
    }

    /** Reads one record: an opcode with its operands, or a key. */
    private void readNext(RdbHeader read) {
        int opcode = in.raw();
        switch (opcode) {
            case RdbFormat.OPCODE_EXPIRETIME -> expireAtMs = in.intLe() * 1000L;
            case RdbFormat.OPCODE_EXPIRETIME_MS -> expireAtMs = in.longLe();
            case RdbFormat.OPCODE_FREQ -> frequency = in.raw();
            case RdbFormat.OPCODE_IDLE -> idleSeconds = (int) Math.min(Integer.MAX_VALUE, in.length());
            case RdbFormat.OPCODE_SELECTDB -> {
                database = in.count();
                databaseKnown = false;
            }
            case RdbFormat.OPCODE_RESIZEDB -> {
                long keys = in.clampCount(in.length(), MIN_ENTRY_BYTES);
                long expires = in.clampCount(in.length(), MIN_ENTRY_BYTES);
                visitor.database(database, keys, expires);
                databaseKnown = true;
            }
            case RdbFormat.OPCODE_AUX -> {
                byte[] name = in.string();
                byte[] value = in.string();
                noteWriter(name, value);
                visitor.auxiliary(name, value);
                if (Bytes.text(name).equals("lua")) { // written before Redis 7.0, which ignores it too
                    skip("a cached Lua script");
                }
            }
            case RdbFormat.OPCODE_FUNCTION2 -> readFunction();
            case RdbFormat.OPCODE_FUNCTION_PRE_GA ->
                throw unsupported("function format of a Redis 7.0 release candidate");
            case RdbFormat.OPCODE_MODULE_AUX -> readModuleAuxiliary();
            case RdbFormat.OPCODE_SLOT_INFO -> { // hints only: slot, key count and TTL count
                in.length();
                in.length();
                in.length();
            }
            case RdbFormat.OPCODE_EOF -> readEnd(read);
            default -> {
                if (opcode == RdbFormat.OPCODE_SLOT_IMPORT && in.dialect().hasSlotImports()) {
                    readSlotImport();
                } else if (opcode == RdbFormat.OPCODE_KEY_META && in.dialect().hasKeyMetadata()) {
                    RdbModuleData.skipKeyMetadata(in);
                    skip("the module metadata of a key");
                } else if (isLater && !RdbValueReader.hasType(in.dialect(), opcode)) {
                    throw laterRecord(read, opcode);
                } else {
                    readEntry(read, opcode);
                }
            }
        }
    }

    private void readModuleAuxiliary() {
        long id = RdbModuleData.readAuxiliaryHeader(in);
        String name = ModuleType.nameOf(id);
        ModuleType type = in.moduleTypes().find(name);
        if (type != null && type.isAuxiliary()) {
            visitor.moduleAuxiliary(RdbModuleData.readFields(in, type, id));
        } else if (name.startsWith(ModuleType.OWN_PREFIX)) {
            visitor.onUnsupported();
            throw ModuleAdvice.missingType(name, entryAt);
        } else { // Redis 8 writes such records even if its modules were never used
            RdbModuleData.skipFields(in);
            skip(KnownModule.describeSkippedData(name));
        }
    }

    private void skip(String kind) {
        if (skipped == null) {
            skipped = new SkippedRecords();
        }
        skipped.add(kind, entryAt);
    }

    /** Reads the name and the slot ranges of a migration. */
    private void readSlotImport() {
        in.string();
        SlotSet slots = importingSlots == null ? new SlotSet() : importingSlots;
        for (int ranges = in.count(); ranges > 0; ranges--) {
            int first = in.count();
            int last = in.count();
            if (first > last || last >= Slots.COUNT) {
                throw in.corrupt("invalid slot range " + first + "-" + last);
            }
            slots.set(first, last);
        }
        importingSlots = visitor.skipsImportingKeys() ? slots : null;
        skip("the state of an unfinished slot import");
    }

    private void readFunction() {
        byte[] source = in.string();
        try {
            visitor.function(source);
        } catch (RdbRejectedException rejected) {
            throw new CorruptRdbException(String.valueOf(rejected.getMessage()), entryAt);
        }
    }

    private void readEntry(RdbHeader read, int type) {
        byte[] key = in.string();
        try {
            if (!isIntercepted(key, type)) {
                visitEntry(key, readValue(read, type));
            }
        } catch (RdbRejectedException rejected) {
            throw new CorruptRdbException(String.valueOf(rejected.getMessage()), entryAt);
        }
        expireAtMs = KeyEntry.NEVER;
        idleSeconds = RdbVisitor.UNKNOWN;
        frequency = RdbVisitor.UNKNOWN;
    }

    private boolean isIntercepted(byte[] key, int type) {
        try {
            return interceptor != null
                    && RdbValueReader.hasType(in.dialect(), type)
                    && type != RdbType.MODULE_PRE_GA
                    && interceptor.test(new UnreadEntry(in, database, key, type, expireAtMs));
        } catch (CorruptRdbException e) {
            throw isLater && type == RdbType.MODULE_2 ? e.withAdvice(writtenBy()) : e;
        }
    }

    private void visitEntry(byte[] key, @Nullable Value value) {
        if (!databaseKnown) {
            visitor.database(database, 0, 0);
            databaseKnown = true;
        }
        if (value == null) {
            skip("a key with an empty collection");
        } else if (importingSlots != null && importingSlots.get(Slots.slotOf(key))) {
            skip("a key of an unfinished slot import");
        } else {
            visitor.entry(database, key, value, expireAtMs, idleSeconds, frequency);
        }
    }

    private @Nullable Value readValue(RdbHeader read, int type) {
        try {
            return type == RdbType.STRING && in.hasStringAbove(MAX_CONTIGUOUS_BYTES)
                    ? RdbStringReader.readValue(in)
                    : RdbValueReader.read(in, type, limits);
        } catch (CorruptRdbException e) {
            if (type == RdbType.MODULE_2 || type == RdbType.MODULE_PRE_GA) {
                visitor.onUnsupported();
                throw isLater ? e.withAdvice(writtenBy()) : e;
            }
            boolean unknownType = !RdbValueReader.hasType(in.dialect(), type);
            throw unknownType && read.version() > RdbDialect.REDIS_7_2.version() ? refusal(read, type, e) : e;
        }
    }

    private void readEnd(RdbHeader read) {
        if (read.version() >= RdbFormat.FIRST_VERSION_WITH_CHECKSUM) {
            long computed = in.crc();
            long at = in.offset();
            long stored = in.longLe();
            if (stored != 0 && stored != computed && !visitor.ignoresChecksum()) {
                throw new CorruptRdbException("wrong checksum", at);
            }
        }
        finished = true;
        if (isLater && read.version() > LaterRelease.newestRdbVersion(read.valkey())) {
            visitor.onSkipped("The RDB, " + writtenBy() + ", has the unknown format version " + read.version()
                    + ". It has only known types of record, and was read as "
                    + visitor.compatibility().profile().id() + " reads them");
        }
        if (skipped != null) {
            skipped.report(visitor::onSkipped);
        }
    }

    private CorruptRdbException unsupported(String feature) {
        return new CorruptRdbException("unsupported " + feature, in.offset() - 1);
    }
}
