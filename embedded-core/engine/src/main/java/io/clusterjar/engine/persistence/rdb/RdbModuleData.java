package io.clusterjar.engine.persistence.rdb;

import io.clusterjar.engine.profile.LaterRelease;
import io.clusterjar.engine.store.ModuleInput;
import io.clusterjar.engine.store.ModuleOps;
import io.clusterjar.engine.store.ModuleType;
import io.clusterjar.engine.store.ModuleTypes;
import io.clusterjar.engine.store.ModuleValue;
import java.util.Optional;

/** Reads or skips the tagged fields that modules store in an RDB: values, auxiliary data and key metadata. */
public final class RdbModuleData implements ModuleInput {
    private static final int CLASS_BYTES = 4;
    private static final int MAX_CLASSES = 7;
    /** A tag and one byte. */
    private static final int MIN_FIELD_BYTES = 2;

    /** The position of auxiliary data in the file. */
    private static final int BEFORE_KEYS = 1;

    private final RdbInput in;
    private final ModuleType type;

    private RdbModuleData(RdbInput in, ModuleType type) {
        this.in = in;
        this.type = type;
    }

    /** Reads the value of a key, starting at the ID of its type. */
    static ModuleValue readValue(RdbInput in) {
        long id = in.length();
        return readFields(in, valueType(in, id), id);
    }

    /** Returns the type of a key's value, or throws if no loaded module has it. */
    static ModuleType valueType(RdbInput in, long id) {
        ModuleType type = in.moduleTypes().find(ModuleType.nameOf(id));
        if (type == null) {
            throw ModuleAdvice.missingType(ModuleType.nameOf(id), in.offset());
        }
        if (type.isAuxiliary()) {
            throw in.corrupt("a key has a value of the auxiliary type " + type);
        }
        if (id != type.id()) {
            Optional<String> later = LaterRelease.describeModuleValue(type.name(), ModuleType.encodingVersionOf(id));
            if (later.isPresent()) {
                throw new CorruptRdbException("unsupported value of the module type " + type, in.offset())
                        .withAdvice(later.get());
            }
        }
        return type;
    }

    /** Writes a record of auxiliary data, without its opcode. */
    static void writeAuxiliary(ModuleValue value, RdbOutput out) {
        out.length(value.moduleType().id());
        out.length(ModuleOps.TAG_UNSIGNED);
        out.length(BEFORE_KEYS);
        ModuleOps.writeFields(value, out);
    }

    /** Encodes auxiliary data as in an RDB, for a checkpoint. */
    public static byte[] encodeAuxiliary(ModuleValue value) {
        RdbOutput out = new RdbOutput(null, false, _ -> true);
        writeAuxiliary(value, out);
        return out.toBytes();
    }

    /** Decodes the result of {@link #encodeAuxiliary}. */
    public static ModuleValue decodeAuxiliary(byte[] encoded, ModuleTypes types) {
        RdbInput in = new RdbInput(encoded, encoded.length, _ -> {});
        long id = readAuxiliaryHeader(in);
        ModuleType type = types.find(ModuleType.nameOf(id));
        if (type == null) {
            throw ModuleAdvice.missingType(ModuleType.nameOf(id), 0);
        }
        return readFields(in, type, id);
    }

    /** Reads the ID of a record of auxiliary data, and the field that places it before or after the keys. */
    static long readAuxiliaryHeader(RdbInput in) {
        long id = in.length();
        if (in.length() != ModuleOps.TAG_UNSIGNED) {
            throw in.corrupt("module auxiliary data has an invalid 'when' opcode");
        }
        in.length();
        return id;
    }

    static ModuleValue readFields(RdbInput in, ModuleType type, long id) {
        RdbModuleData fields = new RdbModuleData(in, type);
        ModuleValue value = type.load(fields, ModuleType.encodingVersionOf(id));
        fields.expect(ModuleOps.TAG_END, "the end of the value");
        return value;
    }

    /** Skips the metadata that modules have attached to the next key. */
    static void skipKeyMetadata(RdbInput in) {
        int classes = in.count();
        if (classes > MAX_CLASSES) {
            throw in.corrupt("key metadata of " + classes + " classes");
        }
        for (int i = 0; i < classes; i++) {
            in.skip(CLASS_BYTES);
            skipFields(in);
        }
    }

    static void skipFields(RdbInput in) {
        skipFields(in, in::string);
    }

    static void skipFields(RdbInput in, Runnable stringReader) {
        for (long tag = in.length(); tag != ModuleOps.TAG_END; tag = in.length()) {
            switch (Math.clamp(tag, -1, 99)) {
                case ModuleOps.TAG_SIGNED, ModuleOps.TAG_UNSIGNED -> in.length();
                case ModuleOps.TAG_FLOAT -> in.skip(Float.BYTES);
                case ModuleOps.TAG_DOUBLE -> in.skip(Double.BYTES);
                case ModuleOps.TAG_STRING -> stringReader.run();
                default -> throw in.corrupt("unknown module data opcode");
            }
        }
    }

    private void expect(int tag, String field) {
        long found = in.length();
        if (found != tag && !(tag == ModuleOps.TAG_UNSIGNED && found == ModuleOps.TAG_SIGNED)) {
            throw corrupt("expected " + field + ", found the tag " + Long.toUnsignedString(found));
        }
    }

    @Override
    public long unsigned() {
        expect(ModuleOps.TAG_UNSIGNED, "an integer");
        return in.length();
    }

    @Override
    public int count() {
        long count = unsigned();
        if (count > Integer.MAX_VALUE || in.clampCount(count, MIN_FIELD_BYTES) != count) {
            throw corrupt("count " + Long.toUnsignedString(count) + " exceeds the remaining input");
        }
        return (int) count;
    }

    @Override
    public float float32() {
        expect(ModuleOps.TAG_FLOAT, "a float");
        return Float.intBitsToFloat(in.intLe());
    }

    @Override
    public double float64() {
        expect(ModuleOps.TAG_DOUBLE, "a double");
        return in.doubleLe();
    }

    @Override
    public byte[] string() {
        expect(ModuleOps.TAG_STRING, "a string");
        return in.string();
    }

    @Override
    public void reserveMemory(long bytes) {
        in.claim(bytes);
    }

    @Override
    public CorruptRdbException corrupt(String reason) {
        return in.corrupt("invalid data of the module type " + type + ": " + reason);
    }
}
