package io.clusterjar.lua.library;

import io.clusterjar.lua.value.Latin1;
import io.clusterjar.lua.value.LuaError;
import io.clusterjar.lua.value.LuaFunction;
import io.clusterjar.lua.value.LuaPointer;
import io.clusterjar.lua.value.LuaString;
import io.clusterjar.lua.value.LuaTable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A sequence of calls to one library (a new instance for {@code cjson}). The calls run locally and are recorded as Lua
 * source for redis-server. Results are formatted without loss of precision.
 */
final class LibraryCallSequence {
    /** A function argument. Any function is equivalent on the server. */
    static final LuaFunction FUNCTION = new LuaFunction() {};

    /**
     * Runs each argument as the source of a call sequence and returns the results. {@code T} builds a table in
     * insertion order, and {@code D} builds a number from its bytes.
     */
    static final String SCRIPT = """
            local show
            local function digits(c) return string.format('%02x', c:byte()) end
            local function number(n) return (struct.pack('>d', n):gsub('.', digits)) end
            show = function(v)
                local t = type(v)
                if t == 'number' then return number(v)
                elseif t == 'string' then return #v .. ':' .. v
                elseif t == 'table' then
                    local parts, by_chance = {}, false
                    for k, w in pairs(v) do
                        parts[#parts + 1] = show(k) .. '=' .. show(w)
                        by_chance = by_chance or type(k) == 'table'
                    end
                    if by_chance then table.sort(parts) end
                    return '{' .. table.concat(parts, ' ') .. '}'
                else return t == 'boolean' and tostring(v) or t end
            end
            local function run(f, ...)
                local r = {pcall(f, ...)}
                if not r[1] then return 'error ' .. tostring(r[2]) .. ';' end
                local parts = {}
                for i = 2, table.maxn(r) do parts[i - 1] = show(r[i]) end
                return table.concat(parts, ' ') .. ';'
            end
            local function T(...)
                local t = {}
                for i = 1, select('#', ...), 2 do
                    local k, v = select(i, ...)
                    t[k] = v
                end
                return t
            end
            local function D(b) return (struct.unpack('>d', b)) end
            local results = {}
            for i, source in ipairs(ARGV) do
                local f, problem = loadstring('local run, T, D, F = ... ' .. source)
                results[i] = f and f(run, T, D, tostring) or problem
            end
            return results
            """;

    private final LuaTable functions;
    private final StringBuilder source = new StringBuilder();
    private final StringBuilder output = new StringBuilder();

    LibraryCallSequence(String library) {
        functions = open(library);
        source.append("local l = ").append(library).append(library.equals("cjson") ? ".new()" : "");
        source.append(" return ''");
    }

    static LuaTable open(String library) {
        return switch (library) {
            case "bit" -> BitLibrary.open();
            case "cjson" -> JsonLibrary.open();
            case "cmsgpack" -> MessagePackLibrary.open();
            case "struct" -> StructLibrary.open();
            default -> throw new IllegalArgumentException("library=" + library);
        };
    }

    /** Calls a function and returns its results, or null if it raised an error. */
    @Nullable
    Object @Nullable [] call(String name, @Nullable Object... values) {
        @Nullable
        Object[] arguments = Stream.of(values).map(LibraryCallSequence::copy).toArray();
        source.append(" .. run(l.").append(name);
        for (Object value : values) {
            source.append(", ");
            write(value);
        }
        source.append(')');
        try {
            Object[] results = DirectCall.call(functions.get(name), arguments);
            List<String> parts = new ArrayList<>();
            for (Object result : results) {
                parts.add(format(result));
            }
            while (!parts.isEmpty() && parts.get(parts.size() - 1).equals("nil")) {
                parts.remove(parts.size() - 1); // table.maxn ignores trailing nils
            }
            output.append(String.join(" ", parts)).append(';');
            return results;
        } catch (LuaError error) {
            output.append("error ").append(error.value()).append(';');
            return null;
        }
    }

    /** Copies a table in the server's insertion order, which determines the iteration order. */
    private static @Nullable Object copy(@Nullable Object value) {
        if (!(value instanceof LuaTable table)) {
            return value;
        }
        LuaTable copy = new LuaTable();
        for (Object key = table.next(null); key != null; key = table.next(key)) {
            copy.set(copy(key), copy(table.get(key)));
        }
        return copy;
    }

    /** Returns the calls as Lua source, in Latin-1. */
    String source() {
        return source.toString();
    }

    /** Returns the formatted results, in Latin-1. */
    String output() {
        return output.toString();
    }

    private String format(@Nullable Object value) {
        return switch (value) {
            case Double number -> hexadecimal(Double.doubleToRawLongBits(number));
            case LuaString text -> text.length() + ":" + text;
            case LuaTable table -> {
                List<String> parts = new ArrayList<>();
                boolean unordered = false;
                for (Object key = table.next(null); key != null; key = table.next(key)) {
                    parts.add(format(key) + "=" + format(table.get(key)));
                    unordered |= key instanceof LuaTable;
                }
                if (unordered) {
                    Collections.sort(parts); // the order of table keys depends on their addresses
                }
                yield "{" + String.join(" ", parts) + "}";
            }
            case LuaFunction _ -> "function";
            case LuaPointer _ -> "userdata";
            case null -> "nil";
            default -> value.toString();
        };
    }

    private static String hexadecimal(long bits) {
        String digits = Long.toHexString(bits);
        return "0".repeat(16 - digits.length()) + digits;
    }

    private void write(@Nullable Object value) {
        switch (value) {
            case Double number -> {
                byte[] bytes = new byte[Double.BYTES];
                long bits = Double.doubleToRawLongBits(number);
                for (int i = 0; i < bytes.length; i++) {
                    bytes[i] = (byte) (bits >>> 56 - 8 * i);
                }
                source.append("D");
                write(bytes);
            }
            case LuaString text -> write(text.bytes());
            case LuaTable table -> {
                source.append("T(");
                String separator = "";
                for (Object key = table.next(null); key != null; key = table.next(key)) {
                    source.append(separator);
                    write(key);
                    source.append(',');
                    write(table.get(key));
                    separator = ",";
                }
                source.append(')');
            }
            case LuaFunction _ -> source.append("F");
            case LuaPointer _ -> source.append("cjson.null");
            case null -> source.append("nil");
            default -> source.append(value);
        }
    }

    private void write(byte[] text) {
        source.append('"').append(printable(Latin1.text(text))).append('"');
    }

    /** Escapes Latin-1 text for a Lua string literal. */
    static String printable(String text) {
        StringBuilder printable = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c < ' ' || c == '"' || c == '\\' || c > '~') {
                printable.append('\\').append((char) ('0' + c / 100));
                printable.append((char) ('0' + c / 10 % 10)).append((char) ('0' + c % 10));
            } else {
                printable.append(c);
            }
        }
        return printable.toString();
    }
}
