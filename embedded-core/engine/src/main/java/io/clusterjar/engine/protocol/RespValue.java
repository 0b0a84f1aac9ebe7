package io.clusterjar.engine.protocol;

import java.nio.charset.StandardCharsets;
import java.util.List;

/** A decoded reply. */
public sealed interface RespValue {
    /** {@code +text}. */
    record Status(String text) implements RespValue {}

    /** {@code -text}. */
    record ErrorReply(String text) implements RespValue {
        /** Returns the error code, which is the first word. */
        public String code() {
            int blank = text.indexOf(' ');
            return blank < 0 ? text : text.substring(0, blank);
        }
    }

    /** {@code :value}. */
    record Int(long value) implements RespValue {}

    /** {@code $length bytes}. The array is not shared with the reader. */
    record Bulk(byte[] bytes) implements RespValue {
        /** Decodes as ISO 8859-1. */
        public String text() {
            return new String(bytes, StandardCharsets.ISO_8859_1);
        }
    }

    /** {@code _}, {@code $-1}, {@code *-1}. */
    record Null(Kind kind) implements RespValue {
        /** The wire form of the null. */
        public enum Kind {
            /** {@code $-1}. */
            BULK,
            /** {@code *-1}. */
            ARRAY,
            /** {@code _}. */
            RESP3
        }
    }

    /** {@code ,number}. */
    record Dbl(double value) implements RespValue {}

    /** {@code #t}, {@code #f}. */
    record Bool(boolean value) implements RespValue {}

    /** {@code (digits}. */
    record BigNumber(String digits) implements RespValue {}

    /** {@code =length format:text}. */
    record Verbatim(String format, byte[] text) implements RespValue {}

    /** {@code *count}. */
    record Array(List<RespValue> elements) implements RespValue {}

    /** {@code ~count}. */
    record SetReply(List<RespValue> elements) implements RespValue {}

    /** {@code >count}: an out-of-band message. */
    record Push(List<RespValue> elements) implements RespValue {}

    /** {@code %pairs}. Keys and values alternate, in wire order. */
    record MapReply(List<RespValue> keysAndValues) implements RespValue {}

    /** {@code |pairs}, followed by the value that the attributes describe. */
    record Attributed(List<RespValue> attributes, RespValue value) implements RespValue {}

    /** Returns a simple, bulk or verbatim string, an error or an integer as text, with one char per byte. */
    default String asText() {
        if (this instanceof Status status) {
            return status.text();
        }
        if (this instanceof ErrorReply error) {
            return error.text();
        }
        if (this instanceof Bulk bulk) {
            return bulk.text();
        }
        if (this instanceof Verbatim verbatim) {
            return new String(verbatim.text(), StandardCharsets.ISO_8859_1);
        }
        if (this instanceof Int number) {
            return Long.toString(number.value());
        }
        throw new IllegalStateException("value=" + this + " is not a string or an integer");
    }
}
