package io.clusterjar.engine.persistence.rdb;

import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.profile.RdbDialect;
import io.clusterjar.engine.store.EncodingLimits;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.RdbType;
import io.clusterjar.engine.store.Value;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.ChunkedBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A streaming parser for the RDB versions that {@link RdbVisitor#compatibility} accepts. Another version, or a type that
 * the profile lacks, is refused with a {@link VersionAdvice}. Not thread-safe.
 */
public final class RdbReader {
    /** Minimum size of a type, key and value. */
    private static final int MIN_ENTRY_BYTES = 3;

    private final RdbVisitor visitor;
    private final EncodingLimits limits;
    private final RdbInput in;
    private long entryAt; // offset of the current record
    private @Nullable RdbHeader header;
    /** The name of the first auxiliary field, which identifies the writer. */
    private byte @Nullable [] writerField;

    private byte[] writerVersion = Bytes.EMPTY;
    private boolean finished;

    private int database;
    private boolean databaseKnown;
    private long expireAtMs = KeyEntry.NEVER;
    private int idleSeconds = RdbVisitor.UNKNOWN;
    private int frequency = RdbVisitor.UNKNOWN;

    /** Creates a reader without a memory limit. It does not close the source. */
    public RdbReader(ByteSource source, RdbVisitor visitor, EncodingLimits limits) {
        this(new RdbInput(source, bytes -> {}), visitor, limits);
    }

    /**
     * Creates a reader whose {@link #read} throws {@link java.io.UncheckedIOException} if {@code memory} is exhausted.
     */
    public RdbReader(ByteSource source, RdbVisitor visitor, EncodingLimits limits, Memory memory) {
        this(new RdbInput(source, bytes -> claim(memory, bytes)), visitor, limits);
    }

    private static void claim(Memory memory, long bytes) {
        if (!memory.canAllocate(bytes)) {
            throw ChunkedBuffer.outOfMemory();
        }
    }

    private RdbReader(RdbInput in, RdbVisitor visitor, EncodingLimits limits) {
        this.in = in;
        this.visitor = visitor;
        this.limits = limits;
    }

    /** Reads an in-memory file and returns the length of its RDB part, which AOF commands may follow. */
    public static int readAll(byte[] file, RdbVisitor visitor, EncodingLimits limits) {
        return (int) new RdbReader(new RdbInput(file, file.length, bytes -> {}), visitor, limits).read();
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
        RdbHeader read = RdbHeader.parse(in.raw(RdbFormat.HEADER_BYTES));
        if (read == null) {
            throw new CorruptRdbException("not an RDB file: wrong signature", 0);
        }
        if (!visitor.compatibility().acceptsFile(read)) {
            readWriterOfRefusedFile();
            throw refusal(
                    read,
                    new CorruptRdbException("Can't handle RDB format version " + read.digits(), read.versionOffset()));
        }
        in.dialect(visitor.compatibility().valueDialect(read.version()));
        return read;
    }

    /** Reads the first auxiliary field, in which all known versions name their writer. */
    private void readWriterOfRefusedFile() {
        try {
            if (in.raw() == RdbFormat.OPCODE_AUX) {
                noteWriter(in.string(), in.string());
            }
        } catch (CorruptRdbException e) {
            writerField = null; // the version is the error to report
        }
    }

    private void noteWriter(byte[] name, byte[] value) {
        if (writerField == null) {
            writerField = name;
            writerVersion = value;
        }
    }

    private CorruptRdbException refusal(RdbHeader refused, CorruptRdbException cause) {
        visitor.onUnsupported();
        String writer =
                writerField == null ? null : VersionAdvice.writer(Bytes.text(writerField), Bytes.text(writerVersion));
        return cause.withAdvice(
                VersionAdvice.of(refused, writer, visitor.compatibility().profile()));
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
            }
            case RdbFormat.OPCODE_FUNCTION2 -> readFunction();
            case RdbFormat.OPCODE_FUNCTION_PRE_GA ->
                throw unsupported("function format of a Redis 7.0 release candidate");
            case RdbFormat.OPCODE_MODULE_AUX -> skipModuleData();
            case RdbFormat.OPCODE_SLOT_INFO -> { // hints only: slot, key count and TTL count
                in.length();
                in.length();
                in.length();
            }
            case RdbFormat.OPCODE_EOF -> readEnd(read.version());
            default -> readEntry(read, opcode);
        }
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
        @Nullable Value value = readValue(read, type);
        if (!databaseKnown) {
            visitor.database(database, 0, 0);
            databaseKnown = true;
        }
        if (value != null) { // skip an empty collection, as Redis does
            try {
                visitor.entry(database, key, value, expireAtMs, idleSeconds, frequency);
            } catch (RdbRejectedException rejected) {
                throw new CorruptRdbException(String.valueOf(rejected.getMessage()), entryAt);
            }
        }
        expireAtMs = KeyEntry.NEVER;
        idleSeconds = RdbVisitor.UNKNOWN;
        frequency = RdbVisitor.UNKNOWN;
    }

    private @Nullable Value readValue(RdbHeader read, int type) {
        long valueAt = in.offset();
        try {
            return RdbValueReader.read(in, type, limits);
        } catch (CorruptRdbException e) {
            if (type == RdbType.MODULE_2 || type == RdbType.MODULE_PRE_GA) {
                visitor.onUnsupported();
            }
            boolean unknownType = type > RdbType.STREAM_LISTPACKS_3 && in.offset() == valueAt;
            throw unknownType && read.version() > RdbDialect.REDIS_7_2.version() ? refusal(read, e) : e;
        }
    }

    /** Skips auxiliary module data, because modules are not supported. */
    private void skipModuleData() {
        in.length(); // module ID
        if (in.length() != RdbFormat.MODULE_OPCODE_UINT) {
            throw in.corrupt("module auxiliary data has an invalid 'when' opcode");
        }
        in.length();
        for (long opcode = in.length(); opcode != RdbFormat.MODULE_OPCODE_EOF; opcode = in.length()) {
            switch ((int) Math.max(Math.min(opcode, 99), -1)) {
                case RdbFormat.MODULE_OPCODE_SINT, RdbFormat.MODULE_OPCODE_UINT -> in.length();
                case RdbFormat.MODULE_OPCODE_FLOAT -> in.skip(4);
                case RdbFormat.MODULE_OPCODE_DOUBLE -> in.skip(8);
                case RdbFormat.MODULE_OPCODE_STRING -> in.string();
                default -> throw in.corrupt("unknown module data opcode");
            }
        }
    }

    private void readEnd(int version) {
        if (version >= RdbFormat.FIRST_VERSION_WITH_CHECKSUM) {
            long computed = in.crc();
            long at = in.offset();
            long stored = in.longLe();
            if (stored != 0 && stored != computed && !visitor.ignoresChecksum()) {
                throw new CorruptRdbException("wrong checksum", at);
            }
        }
        finished = true;
    }

    private CorruptRdbException unsupported(String feature) {
        return new CorruptRdbException("unsupported " + feature, in.offset() - 1);
    }
}
