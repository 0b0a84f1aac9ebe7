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
        switch (value) {
            case null -> out.nullBulk();
            case CharSequence text -> out.bulk(text.toString().getBytes(StandardCharsets.UTF_8));
            case byte[] bytes -> out.bulk(bytes);
            case Long _, Integer _, Short _ -> out.integer(((Number) value).longValue());
            case Double _, Float _ -> out.dbl(Numbers.formatDouble(((Number) value).doubleValue()));
            case Boolean bool -> out.bool(bool);
            case Map<?, ?> map -> {
                out.map(map.size());
                map.forEach((key, entryValue) -> {
                    write(out, key);
                    write(out, entryValue);
                });
            }
            case Set<?> set -> {
                out.set(set.size());
                set.forEach(element -> write(out, element));
            }
            case Collection<?> list -> {
                out.array(list.size());
                list.forEach(element -> write(out, element));
            }
            default ->
                throw new IllegalArgumentException("reply=" + value + " has the unsupported type "
                        + value.getClass().getName()
                        + ". Use strings, byte[], numbers, booleans, null, lists, sets or maps");
        }
    }
}
