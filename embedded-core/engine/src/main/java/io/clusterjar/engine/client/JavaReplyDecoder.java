package io.clusterjar.engine.client;

import io.clusterjar.engine.protocol.RespReader;
import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.engine.util.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Converts a reply to Java values: {@code String} or {@code byte[]}, {@code Long}, {@code Double}, {@code Boolean},
 * {@code List}, {@code Map}, {@code Set} or null. The caller maps errors to exceptions. A top-level error is thrown; a
 * nested one, as in the reply to {@code EXEC}, becomes an element.
 */
public final class JavaReplyDecoder {
    private final Function<String, ? extends RuntimeException> errors;
    private final boolean text;

    private JavaReplyDecoder(Function<String, ? extends RuntimeException> errors, boolean text) {
        this.errors = errors;
        this.text = text;
    }

    /** Converts a reply, decoding bulk strings as UTF-8. */
    public static @Nullable Object of(RespValue reply, Function<String, ? extends RuntimeException> errors) {
        return new JavaReplyDecoder(errors, true).convertOrThrow(reply);
    }

    /** Converts a reply, keeping bulk strings as {@code byte[]}. */
    public static @Nullable Object ofBinary(RespValue reply, Function<String, ? extends RuntimeException> errors) {
        return new JavaReplyDecoder(errors, false).convertOrThrow(reply);
    }

    /** Parses one complete reply and converts it like {@link #of}. */
    public static @Nullable Object decode(byte[] reply, Function<String, ? extends RuntimeException> errors) {
        RespReader reader = new RespReader();
        reader.feed(reply, 0, reply.length);
        RespValue value = reader.next();
        if (value == null) {
            throw new IllegalStateException("Incomplete reply: " + Bytes.text(reply));
        }
        return of(value, errors);
    }

    private @Nullable Object convertOrThrow(RespValue reply) {
        if (reply instanceof RespValue.ErrorReply error) {
            throw errors.apply(Bytes.fromByteString(error.text()));
        }
        return convert(reply);
    }

    @SuppressWarnings("IfChainToSwitch") // Linking a switch would slow down every start.
    private @Nullable Object convert(RespValue value) {
        if (value instanceof RespValue.Bulk bulk) {
            return string(bulk.bytes());
        } else if (value instanceof RespValue.Int number) {
            return number.value();
        } else if (value instanceof RespValue.Status status) {
            return Bytes.fromByteString(status.text());
        } else if (value instanceof RespValue.Null) {
            return null;
        } else if (value instanceof RespValue.Array array) {
            return list(array.elements());
        } else if (value instanceof RespValue.Push push) {
            return list(push.elements());
        } else if (value instanceof RespValue.SetReply set) {
            return set(set.elements());
        } else if (value instanceof RespValue.MapReply map) {
            return map(map.keysAndValues());
        } else if (value instanceof RespValue.Dbl number) {
            return number.value();
        } else if (value instanceof RespValue.Bool bool) {
            return bool.value();
        } else if (value instanceof RespValue.BigNumber number) {
            return number.digits();
        } else if (value instanceof RespValue.Verbatim verbatim) {
            return string(verbatim.text());
        } else if (value instanceof RespValue.Attributed attributed) {
            return convert(attributed.value());
        } else if (value instanceof RespValue.ErrorReply error) {
            return errors.apply(Bytes.fromByteString(error.text()));
        }
        throw new IllegalStateException("value=" + value + " has an unknown RESP type");
    }

    private Object string(byte[] bytes) {
        return text ? new String(bytes, StandardCharsets.UTF_8) : bytes;
    }

    private List<@Nullable Object> list(List<RespValue> elements) {
        List<@Nullable Object> list = new ArrayList<>(elements.size());
        for (RespValue element : elements) {
            list.add(convert(element));
        }
        return list;
    }

    private Set<@Nullable Object> set(List<RespValue> elements) {
        return new LinkedHashSet<>(list(elements));
    }

    private Map<@Nullable Object, @Nullable Object> map(List<RespValue> keysAndValues) {
        Map<@Nullable Object, @Nullable Object> map = new LinkedHashMap<>();
        for (int i = 0; i + 1 < keysAndValues.size(); i += 2) {
            map.put(convert(keysAndValues.get(i)), convert(keysAndValues.get(i + 1)));
        }
        return map;
    }
}
