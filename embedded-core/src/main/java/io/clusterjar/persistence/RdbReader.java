package io.clusterjar.persistence;

import io.clusterjar.base.Bytes;
import io.clusterjar.base.Memory;
import io.clusterjar.store.EncodingLimits;
import io.clusterjar.store.KeyEntry;
import io.clusterjar.store.Value;
import org.jspecify.annotations.Nullable;

/**
 * Reads an RDB of version 1 to 12, in pieces, however long it is. Version 12 is that of Redis 7.4 and 8.0: what it has
 * beyond 11, such as fields that expire, is refused by its name. One thread at a time.
 */
public final class RdbReader {
    /** Type, key and value take no less. */
    private static final int MIN_ENTRY_BYTES = 3;

    private final RdbVisitor visitor;
    private final EncodingLimits limits;
    private final RdbIn in;
    private long entryAt; // offset of what is being read
    private int version;
    private boolean finished;

    private int database;
    private boolean databaseKnown;
    private long expireAtMs = KeyEntry.NEVER;
    private int idleSeconds = RdbVisitor.UNKNOWN;
    private int frequency = RdbVisitor.UNKNOWN;

    /**
     * Reads {@code source}, which is not closed, and tells {@code visitor}; values are encoded within {@code limits}.
     */
    public RdbReader(Source source, RdbVisitor visitor, EncodingLimits limits) {
        this(new RdbIn(source, bytes -> {}), visitor, limits);
    }

    /**
     * Reads on only as long as {@code memory} lends what the data need; else {@link #read} throws
     * {@link java.io.UncheckedIOException}.
     */
    public RdbReader(Source source, RdbVisitor visitor, EncodingLimits limits, Memory memory) {
        this(new RdbIn(source, bytes -> claim(memory, bytes)), visitor, limits);
    }

    private static void claim(Memory memory, long bytes) {
        if (!memory.lends(bytes)) {
            throw Chunks.full();
        }
    }

    private RdbReader(RdbIn in, RdbVisitor visitor, EncodingLimits limits) {
        this.in = in;
        this.visitor = visitor;
        this.limits = limits;
    }

    /** Reads a whole file that is in memory; returns how many bytes of it the RDB was, for an AOF may follow. */
    public static int readAll(byte[] file, RdbVisitor visitor, EncodingLimits limits) {
        return (int) new RdbReader(new RdbIn(file, file.length, bytes -> {}), visitor, limits).read();
    }

    /**
     * Reads to the end of the RDB, its checksum included.
     *
     * @return how many bytes it was: fewer than the source has when something follows
     * @throws CorruptRdb when it is none, or not complete
     * @throws java.io.UncheckedIOException when the source cannot be read
     */
    public long read() {
        read(Long.MAX_VALUE);
        return in.offset();
    }

    /**
     * Reads on, some {@code bytes} of the RDB; as {@link #read()}.
     *
     * @return whether that was its end
     */
    public boolean read(long bytes) {
        if (version == 0) {
            readHeader();
        }
        long from = in.offset();
        while (!finished && in.offset() - from < bytes) {
            entryAt = in.offset();
            readNext();
        }
        return finished;
    }

    /** How many bytes were read. */
    public long offset() {
        return in.offset();
    }

    /** What was taken from the source and follows the RDB: with it, who reads on has to begin. */
    public byte[] ahead() {
        return in.ahead();
    }

    private void readHeader() {
        byte[] magic = in.raw(RdbFormat.HEADER_BYTES);
        if (!Bytes.text(magic, 0, 5).equals("REDIS")) {
            throw new CorruptRdb("not an RDB file: wrong signature", 0);
        }
        String digits = Bytes.text(magic, 5, 4);
        int number = 0;
        for (int i = 0; i < 4; i++) {
            int digit = digits.charAt(i) - '0';
            number = digit < 0 || digit > 9 ? Integer.MIN_VALUE / 10 : number * 10 + digit;
        }
        if (number < 1 || number > RdbFormat.NEWEST_VERSION) {
            throw new CorruptRdb("Can't handle RDB format version " + digits, 5);
        }
        version = number;
    }

    /** Reads one thing: an opcode with what belongs to it, or a key. */
    private void readNext() {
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
                long keys = in.plausible(in.length(), MIN_ENTRY_BYTES);
                long expires = in.plausible(in.length(), MIN_ENTRY_BYTES);
                visitor.database(database, keys, expires);
                databaseKnown = true;
            }
            case RdbFormat.OPCODE_AUX -> {
                byte[] name = in.string();
                byte[] value = in.string();
                visitor.auxiliary(name, value);
            }
            case RdbFormat.OPCODE_FUNCTION2 -> readFunction();
            case RdbFormat.OPCODE_FUNCTION_PRE_GA -> throw refused("function format of a Redis 7.0 release candidate");
            case RdbFormat.OPCODE_MODULE_AUX -> skipModuleData();
            case RdbFormat.OPCODE_SLOT_INFO -> { // hints as well: a slot, its keys, and how many of them expire
                in.length();
                in.length();
                in.length();
            }
            case RdbFormat.OPCODE_EOF -> readEnd();
            default -> readEntry(opcode);
        }
    }

    private void readFunction() {
        byte[] source = in.string();
        try {
            visitor.function(source);
        } catch (RdbRefused refused) {
            throw new CorruptRdb(String.valueOf(refused.getMessage()), entryAt);
        }
    }

    private void readEntry(int type) {
        byte[] key = in.string();
        @Nullable Value value = RdbValueReader.read(in, type, limits);
        if (!databaseKnown) {
            visitor.database(database, 0, 0);
            databaseKnown = true;
        }
        if (value != null) { // an empty collection is passed over, as in Redis
            try {
                visitor.entry(database, key, value, expireAtMs, idleSeconds, frequency);
            } catch (RdbRefused refused) {
                throw new CorruptRdb(String.valueOf(refused.getMessage()), entryAt);
            }
        }
        expireAtMs = KeyEntry.NEVER;
        idleSeconds = RdbVisitor.UNKNOWN;
        frequency = RdbVisitor.UNKNOWN;
    }

    /** Passes over data of a module that is saved beside the keys; there are no modules here. */
    private void skipModuleData() {
        in.length(); // the module's id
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

    private void readEnd() {
        if (version >= RdbFormat.FIRST_VERSION_WITH_CHECKSUM) {
            long reckoned = in.crc();
            long at = in.offset();
            long said = in.longLe();
            if (said != 0 && said != reckoned && !visitor.forgivesChecksum()) {
                throw new CorruptRdb("wrong checksum", at);
            }
        }
        finished = true;
    }

    private CorruptRdb refused(String what) {
        return new CorruptRdb("unsupported " + what, in.offset() - 1);
    }
}
