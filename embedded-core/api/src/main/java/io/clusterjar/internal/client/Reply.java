package io.clusterjar.internal.client;

import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.engine.util.Bytes;
import java.util.List;

/** A decoded reply, with accessors for the RESP2 types. Modules that cannot read the engine use these accessors. */
@SuppressWarnings("exports") // only this module uses the RespValue
public record Reply(RespValue value) {
    /** The RESP2 types. The types that only RESP3 has count as {@link #NIL}. */
    public enum Type {
        STATUS,
        ERROR,
        INTEGER,
        BULK,
        NIL,
        ARRAY
    }

    @SuppressWarnings("IfChainToSwitch") // A switch is slower, and this runs for each reply.
    public Type type() {
        if (value instanceof RespValue.Bulk) {
            return Type.BULK;
        } else if (value instanceof RespValue.Status) {
            return Type.STATUS;
        } else if (value instanceof RespValue.Int) {
            return Type.INTEGER;
        } else if (value instanceof RespValue.Array) {
            return Type.ARRAY;
        }
        return isError() ? Type.ERROR : Type.NIL;
    }

    public boolean isError() {
        return value instanceof RespValue.ErrorReply;
    }

    /** Returns true if this is an error whose first word is {@code code}. */
    public boolean isError(String code) {
        return value instanceof RespValue.ErrorReply error && error.code().equals(code);
    }

    /** Returns a scalar with one character per byte. An array or nil gives an empty string. */
    public String text() {
        Type type = type();
        return type == Type.ARRAY || type == Type.NIL ? "" : value.asText();
    }

    /** Returns a scalar for a message: decoded as UTF-8, if it is valid. */
    public String readableText() {
        return Bytes.readable(Bytes.latin1(text()));
    }

    /** Returns the elements of an array, or none. */
    public List<Reply> elements() {
        return value instanceof RespValue.Array array
                ? array.elements().stream().map(Reply::new).toList()
                : List.of();
    }

    /** Returns an element of an array, or nil if there is none. */
    public Reply at(int index) {
        return new Reply(
                value instanceof RespValue.Array array
                                && index < array.elements().size()
                        ? array.elements().get(index)
                        : new RespValue.Null(RespValue.Null.Kind.BULK));
    }
}
