package io.clusterjar.internal.timeline;

/** A minimal JSON writer for recordings. */
final class TimelineJsonWriter {
    private final StringBuilder out;
    private boolean first = true;

    TimelineJsonWriter(StringBuilder out) {
        this.out = out;
    }

    TimelineJsonWriter open() {
        out.append('{');
        first = true;
        return this;
    }

    TimelineJsonWriter close() {
        out.append('}');
        first = false;
        return this;
    }

    TimelineJsonWriter name(String name) {
        if (!first) {
            out.append(',');
        }
        first = false;
        string(name);
        out.append(':');
        return this;
    }

    TimelineJsonWriter field(String name, String value) {
        name(name);
        string(value);
        return this;
    }

    TimelineJsonWriter field(String name, long value) {
        name(name);
        out.append(value);
        return this;
    }

    TimelineJsonWriter fieldIfNotEmpty(String name, String value) {
        return value.isEmpty() ? this : field(name, value);
    }

    TimelineJsonWriter strings(String name, Iterable<String> values) {
        name(name);
        out.append('[');
        String comma = "";
        for (String value : values) {
            out.append(comma);
            string(value);
            comma = ",";
        }
        out.append(']');
        return this;
    }

    /** Writes a string. Angle brackets are escaped, so the output is safe inside an HTML script element. */
    void string(String value) {
        out.append('"');
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            switch (c) {
                case '"' -> out.append("\\\"");
                case '\\' -> out.append("\\\\");
                case '<' -> out.append("\\u003c");
                case '>' -> out.append("\\u003e");
                case '\n' -> out.append("\\n");
                case '\r' -> out.append("\\r");
                case '\t' -> out.append("\\t");
                default -> {
                    if (c < 0x20 || c == 0x2028 || c == 0x2029 || Character.isSurrogate(c)) {
                        out.append(String.format("\\u%04x", (int) c));
                    } else {
                        out.append(c);
                    }
                }
            }
        }
        out.append('"');
    }
}
