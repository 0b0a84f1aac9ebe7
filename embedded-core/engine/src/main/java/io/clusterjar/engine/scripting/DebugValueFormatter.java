package io.clusterjar.engine.scripting;

import io.clusterjar.engine.util.QuotedText;
import io.clusterjar.lua.value.LuaNumbers;
import io.clusterjar.lua.value.LuaString;
import io.clusterjar.lua.value.LuaTable;
import io.clusterjar.lua.value.LuaType;
import io.clusterjar.lua.value.PrintfNumbers;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Formats Lua values as Latin-1 text, like Redis' debugger. */
final class DebugValueFormatter {
    private static final int MAX_DEPTH = 10;
    /** Output limit. A table that contains itself several times would otherwise produce enormous output. */
    private static final int MAX_LENGTH = 1 << 24;

    private static final int PRECISION = 6;

    private final Function<Object, LuaString> toText;
    private final StringBuilder text;

    DebugValueFormatter(StringBuilder text, Function<Object, LuaString> toText) {
        this.text = text;
        this.toText = toText;
    }

    DebugValueFormatter add(@Nullable Object value) {
        add(value, 0);
        return this;
    }

    private void add(@Nullable Object value, int depth) {
        if (text.length() > MAX_LENGTH) {
            return;
        } else if (depth == MAX_DEPTH) {
            text.append("<max recursion level reached! Nested table?>");
        } else if (value instanceof LuaString string) {
            QuotedText.append(text, string.bytes(), 0, string.length());
        } else if (value instanceof Double number) {
            add(number.doubleValue());
        } else if (value instanceof LuaTable table) {
            text.append('{');
            add(table, depth + 1);
            text.append('}');
        } else if (value == null || value instanceof Boolean) {
            text.append(value == null ? "nil" : value);
        } else {
            String name = toText.apply(value).toString(); // For example "function: 0x1234".
            String type = LuaType.of(value).toString();
            text.append('"').append(type).append('@').append(name.substring(name.lastIndexOf(' ') + 1));
            text.append('"');
        }
    }

    /** Formats like C's {@code %g}. */
    private void add(double number) {
        if (Double.isNaN(number) || Double.isInfinite(number) || number == 0) {
            text.append(LuaNumbers.text(number));
            return;
        }
        byte[] digits = new byte[PrintfNumbers.MAX_LENGTH];
        int end = PrintfNumbers.general(Math.abs(number), PRECISION, false, digits, 0);
        text.append(number < 0 ? "-" : "").append(LuaString.copyOf(digits, 0, end));
    }

    private void add(LuaTable table, int depth) {
        boolean isArray = isArray(table);
        String separator = "";
        for (Object key = table.next(null); key != null && text.length() <= MAX_LENGTH; key = table.next(key)) {
            text.append(separator);
            if (!isArray) {
                text.append('[');
                add(key, depth);
                text.append("]=");
            }
            add(table.get(key), depth);
            separator = "; ";
        }
    }

    private static boolean isArray(LuaTable table) {
        double expected = 1;
        for (Object key = table.next(null); key != null; key = table.next(key)) {
            if (!(key instanceof Double index) || index != expected++) {
                return false;
            }
        }
        return true;
    }
}
