package io.clusterjar.engine.store;

import io.clusterjar.engine.profile.RdbDialect;
import io.clusterjar.engine.util.Bytes;
import java.util.Arrays;

/**
 * The operations of all module types. In an RDB, a value is the {@linkplain ModuleType#id ID of its type} and its
 * fields. Each field starts with a tag, and {@link #TAG_END} follows the last one.
 */
public final class ModuleOps implements TypeOps<ModuleValue> {
    public static final int TAG_END = 0;
    public static final int TAG_SIGNED = 1;
    public static final int TAG_UNSIGNED = 2;
    public static final int TAG_FLOAT = 3;
    public static final int TAG_DOUBLE = 4;
    public static final int TAG_STRING = 5;

    static final ModuleOps INSTANCE = new ModuleOps();

    private static final int REDIS_TYPE_NUMBER = 5;

    private ModuleOps() {}

    /** Writes the fields of a value and the tag that ends them. */
    public static void writeFields(ModuleValue value, RdbEncoder out) {
        value.save(new TaggedFields(out));
        out.length(TAG_END);
    }

    @Override
    public int rdbType(ModuleValue value, RdbDialect dialect) {
        return RdbType.MODULE_2;
    }

    @Override
    public void writeRdb(ModuleValue value, RdbDialect dialect, RdbEncoder out) {
        out.length(value.savedType().id());
        writeFields(value, out);
    }

    @Override
    public void rewriteAof(ModuleValue value, byte[] key, CommandSink out) {
        value.rewriteAof(key, out);
    }

    @Override
    public void digest(ModuleValue value, Digest digest) {
        digest.mix(REDIS_TYPE_NUMBER);
        digest.mix(Bytes.latin1(value.typeName()));
        value.digest(new DigestedFields(digest));
    }

    @Override
    public long memoryUsage(ModuleValue value, long samples) {
        return value.memoryUsage();
    }

    @Override
    public long freeEffort(ModuleValue value) {
        return value.freeEffort();
    }

    private record TaggedFields(RdbEncoder out) implements ModuleOutput {
        @Override
        public void unsigned(long value) {
            out.length(TAG_UNSIGNED);
            out.length(value);
        }

        @Override
        public void float32(float value) {
            byte[] bytes = new byte[Float.BYTES];
            Bytes.putIntLe(bytes, 0, Float.floatToRawIntBits(value));
            out.length(TAG_FLOAT);
            out.raw(bytes, 0, bytes.length);
        }

        @Override
        public void float64(double value) {
            out.length(TAG_DOUBLE);
            out.longLe(Double.doubleToRawLongBits(value));
        }

        @Override
        public void string(byte[] bytes, int offset, int length) {
            out.length(TAG_STRING);
            out.string(bytes, offset, length);
        }
    }

    private record DigestedFields(Digest digest) implements ModuleOutput {
        @Override
        public void unsigned(long value) {
            digest.mix(Bytes.decimal(value));
        }

        @Override
        public void float32(float value) {
            float64(value);
        }

        @Override
        public void float64(double value) {
            unsigned(Double.doubleToLongBits(value));
        }

        @Override
        public void string(byte[] bytes, int offset, int length) {
            digest.mix(length == bytes.length ? bytes : Arrays.copyOfRange(bytes, offset, offset + length));
        }
    }
}
