package io.clusterjar.search.expression;

import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.InvalidNumberException;
import io.clusterjar.engine.util.Numbers;
import io.clusterjar.json.value.JsonBoolean;
import io.clusterjar.json.value.JsonNull;
import io.clusterjar.json.value.JsonNumber;
import io.clusterjar.json.value.JsonString;
import io.clusterjar.json.value.JsonValue;
import io.clusterjar.json.value.JsonWriter;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.stream.Collectors;

/** An immutable value of a field or an expression. Text has one character for each byte. */
public sealed interface Datum {
    /** The null value. An absent value is a Java null instead. */
    Datum NULL = new Null();

    /** Returns a number. */
    static Datum of(double value) {
        return new Num(value);
    }

    /** Returns a text. */
    static Datum of(String value) {
        return new Text(value);
    }

    /** Returns the number 1 or 0. */
    static Datum of(boolean value) {
        return new Num(value ? 1 : 0);
    }

    /** Converts a JSON value. An array or an object becomes its JSON text. */
    @SuppressWarnings("IfChainToSwitch") // A switch is slower, and this runs for each document.
    static Datum ofJson(JsonValue value) {
        if (value instanceof JsonString string) {
            return of(string.byteString());
        } else if (value instanceof JsonNumber number) {
            return of(number.doubleValue());
        } else if (value instanceof JsonBoolean flag) {
            return of(flag.value());
        }
        return value == JsonNull.NULL ? NULL : of(Bytes.text(JsonWriter.toBytes(value)));
    }

    /** Formats a number as an integer if it is one, and otherwise with 12 significant digits. */
    static String format(double value) {
        if (Double.isNaN(value)) {
            return Double.doubleToRawLongBits(value) < 0 ? "-nan" : "nan";
        }
        long integer = (long) value;
        boolean isInteger = (double) integer == value && integer != Long.MAX_VALUE;
        return isInteger ? Long.toString(integer) : Numbers.formatGeneral(value, 12);
    }

    /** Returns the value as a reply shows it. */
    String text();

    /** Returns false for null, zero, an empty text and an empty list. */
    boolean isTrue();

    /** Returns the value as a number, if it is one or spells one. */
    default OptionalDouble number() {
        return OptionalDouble.empty();
    }

    /** Returns the value that expressions, groups and sorting use, which is never {@link Matches}. */
    default Datum plain() {
        return this;
    }

    /** Returns an estimate of the heap that the value occupies. */
    default long sizeBytes() {
        return 24;
    }

    /** The type of {@link #NULL}. */
    final class Null implements Datum {
        private Null() {}

        @Override
        public String text() {
            return "";
        }

        @Override
        public boolean isTrue() {
            return false;
        }
    }

    /** A number. */
    record Num(double value) implements Datum {
        @Override
        public String text() {
            return format(value);
        }

        @Override
        public boolean isTrue() {
            return value != 0;
        }

        @Override
        public OptionalDouble number() {
            return OptionalDouble.of(value);
        }
    }

    /** A string of bytes. */
    record Text(String value) implements Datum {
        @Override
        public String text() {
            return value;
        }

        @Override
        public boolean isTrue() {
            return !value.isEmpty();
        }

        @Override
        public OptionalDouble number() {
            byte[] bytes = Bytes.latin1(value);
            try {
                return OptionalDouble.of(Numbers.parseDouble(bytes, 0, bytes.length));
            } catch (InvalidNumberException notANumber) {
                return OptionalDouble.empty();
            }
        }

        @Override
        public long sizeBytes() {
            return 56L + value.length();
        }
    }

    /** A list, such as the result of {@code split}. */
    record Items(List<Datum> values) implements Datum {
        /** Copies the list. */
        public Items {
            values = List.copyOf(values);
        }

        @Override
        public String text() {
            return values.stream().map(Datum::text).collect(Collectors.joining(",", "[", "]"));
        }

        @Override
        public boolean isTrue() {
            return !values.isEmpty();
        }

        @Override
        public long sizeBytes() {
            long bytes = 48;
            for (Datum value : values) {
                bytes += value.sizeBytes();
            }
            return bytes;
        }
    }

    /** Named values in a fixed order: one entry in the result of COLLECT. */
    record Fields(Map<String, Datum> values) implements Datum {
        /** Copies the map. */
        public Fields {
            values = Collections.unmodifiableMap(new LinkedHashMap<>(values));
        }

        @Override
        public String text() {
            return values.entrySet().stream()
                    .map(field -> field.getKey() + ":" + field.getValue().text())
                    .collect(Collectors.joining(",", "{", "}"));
        }

        @Override
        public boolean isTrue() {
            return !values.isEmpty();
        }

        @Override
        public long sizeBytes() {
            long bytes = 160;
            for (Map.Entry<String, Datum> field : values.entrySet()) {
                bytes += 48 + field.getKey().length() + field.getValue().sizeBytes();
            }
            return bytes;
        }
    }

    /** The matches of a JSON path from dialect 3 on. A reply shows all as JSON, but computations use the first. */
    record Matches(Datum first, String json) implements Datum {
        @Override
        public String text() {
            return json;
        }

        @Override
        public boolean isTrue() {
            return first.isTrue();
        }

        @Override
        public OptionalDouble number() {
            return first.number();
        }

        @Override
        public Datum plain() {
            return first.plain();
        }

        @Override
        public long sizeBytes() {
            return first.sizeBytes() + 56 + json.length();
        }
    }
}
