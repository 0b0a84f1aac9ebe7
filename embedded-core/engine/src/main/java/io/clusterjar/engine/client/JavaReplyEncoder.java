package io.clusterjar.engine.client;

import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.engine.util.Numbers;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Encodes Java values as replies; the inverse of {@link JavaReplyDecoder}. */
public final class JavaReplyEncoder {
    private JavaReplyEncoder() {}

    /**
     * Checks that a value can be encoded.
     *
     * @throws IllegalArgumentException if it contains an unsupported type
     */
    public static void check(@Nullable Object value) {
        write(new RespWriter(), value);
    }

    /** Writes a value in the writer's protocol version. */
    public static void write(RespWriter out, @Nullable Object value) {
        if (value == null) {
            out.nullBulk();
        } else if (value instanceof CharSequence text) {
            out.bulk(text.toString().getBytes(StandardCharsets.UTF_8));
        } else if (value instanceof byte[] bytes) {
            out.bulk(bytes);
        } else if (value instanceof Long || value instanceof Integer || value instanceof Short) {
            out.integer(((Number) value).longValue());
        } else if (value instanceof Double || value instanceof Float) {
            out.dbl(Numbers.formatDouble(((Number) value).doubleValue()));
        } else if (value instanceof Boolean bool) {
            out.bool(bool);
        } else if (value instanceof Map<?, ?> map) {
            out.map(map.size());
            map.forEach((key, entryValue) -> {
                write(out, key);
                write(out, entryValue);
            });
        } else if (value instanceof Set<?> set) {
            out.set(set.size());
            set.forEach(element -> write(out, element));
        } else if (value instanceof Collection<?> list) {
            out.array(list.size());
            list.forEach(element -> write(out, element));
        } else {
            throw new IllegalArgumentException("reply=" + value + " has the unsupported type "
                    + value.getClass().getName()
                    + ". Use strings, byte[], numbers, booleans, null, lists, sets or maps");
        }
    }
}
