package io.clusterjar.json.value;

import io.clusterjar.engine.util.Bytes;
import java.util.List;
import java.util.Map;
import java.util.function.LongPredicate;

/** Writes values as JSON text. Only quotes, backslashes and control characters are escaped. */
public final class JsonWriter {
    /** The longest text, which is also the longest string that Redis accepts by default. */
    public static final int MAX_TEXT_BYTES = 512 * 1024 * 1024;

    /** The whitespace options of {@code JSON.GET}, each with one character for each byte. */
    public record Layout(String indent, String newline, String space) {
        public static final Layout COMPACT = new Layout("", "", "");
    }

    private final Layout layout;
    private final ByteOutput out;
    private int level;

    /** Creates a writer for one text. It throws a command error if the text exceeds the limit or the memory. */
    public JsonWriter(Layout layout, int maxBytes, LongPredicate hasMemoryFor) {
        this.layout = layout;
        this.out = new ByteOutput(maxBytes, hasMemoryFor);
    }

    public static byte[] toBytes(JsonValue value) {
        return compact().value(value).toBytes();
    }

    /** Writes the values as one array. */
    public static byte[] toBytes(List<? extends JsonValue> values) {
        return compact().array(values).toBytes();
    }

    private static JsonWriter compact() {
        return new JsonWriter(Layout.COMPACT, MAX_TEXT_BYTES, _ -> true);
    }

    public byte[] toBytes() {
        return out.toBytes();
    }

    @SuppressWarnings("IfChainToSwitch") // A switch is slower, and this runs for each node.
    public JsonWriter value(JsonValue value) {
        if (value instanceof JsonString string) {
            string(string.buffer, string.length());
        } else if (value instanceof JsonObject object) {
            open('{');
            for (int i = 0; i < object.size(); i++) {
                name(i, object.name(i));
                value(object.get(i));
            }
            close('}', object.size());
        } else if (value instanceof JsonArray array) {
            elements(array);
        } else if (value instanceof JsonNumber) {
            out.write(value.toString());
        } else {
            out.write(value == JsonNull.NULL ? "null" : value == JsonBoolean.TRUE ? "true" : "false");
        }
        return this;
    }

    /** Writes the values as one array. */
    public JsonWriter array(List<? extends JsonValue> values) {
        open('[');
        for (int i = 0; i < values.size(); i++) {
            separate(i);
            value(values.get(i));
        }
        close(']', values.size());
        return this;
    }

    /** Writes an object in the order of the map. Each member is the array of its values, or only the first value. */
    public JsonWriter object(Map<String, List<JsonValue>> members, boolean firstOnly) {
        open('{');
        int index = 0;
        for (Map.Entry<String, List<JsonValue>> member : members.entrySet()) {
            name(index++, member.getKey());
            if (firstOnly) {
                value(member.getValue().getFirst());
            } else {
                array(member.getValue());
            }
        }
        close('}', index);
        return this;
    }

    private void elements(JsonArray array) {
        ElementType type = array.elementType();
        open('[');
        for (int i = 0; i < array.size(); i++) {
            separate(i);
            if (type != null && type.isFloat()) {
                out.write(NumberText.format(array.doubleAt(i), type));
            } else {
                value(array.get(i));
            }
        }
        close(']', array.size());
    }

    private void open(char bracket) {
        out.write(bracket);
        level++;
    }

    private void close(char bracket, int children) {
        level--;
        if (children > 0) {
            startLine();
        }
        out.write(bracket);
    }

    private void separate(int index) {
        if (index > 0) {
            out.write(',');
        }
        startLine();
    }

    private void startLine() {
        out.write(layout.newline);
        for (int i = 0; i < level && !layout.indent.isEmpty(); i++) {
            out.write(layout.indent);
        }
    }

    private void name(int index, String name) {
        separate(index);
        string(Bytes.latin1(name), name.length());
        out.write(':');
        out.write(layout.space);
    }

    private void string(byte[] bytes, int length) {
        out.write('"');
        int from = 0;
        for (int i = 0; i < length; i++) {
            int c = bytes[i] & 0xff;
            if (c < ' ' || c == '"' || c == '\\') {
                out.write(bytes, from, i);
                escape(c);
                from = i + 1;
            }
        }
        out.write(bytes, from, length);
        out.write('"');
    }

    private void escape(int c) {
        out.write('\\');
        int known = "\"\\\b\f\n\r\t".indexOf(c);
        if (known >= 0) {
            out.write("\"\\bfnrt".charAt(known));
        } else {
            out.write("u00");
            out.write(Character.forDigit(c >> 4, 16));
            out.write(Character.forDigit(c & 0xf, 16));
        }
    }
}
