package io.clusterjar.engine.scripting;

import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.Numbers;
import io.clusterjar.lua.value.LuaNumbers;
import io.clusterjar.lua.value.LuaString;
import io.clusterjar.lua.value.LuaTable;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Converts a script's result to a RESP reply. Uses an explicit stack, because tables can be nested arbitrarily deep.
 */
final class LuaToResp {
    // Not static: see ScriptRuntime.
    private final LuaString okField = LuaString.of("ok");
    private final LuaString doubleField = LuaString.of("double");
    private final LuaString mapField = LuaString.of("map");
    private final LuaString setField = LuaString.of("set");
    private final LuaString bigNumberField = LuaString.of("big_number");
    private final LuaString verbatimField = LuaString.of("verbatim_string");
    private final LuaString formatField = LuaString.of("format");
    private final LuaString stringField = LuaString.of("string");
    private static final int FORMAT_LENGTH = 3;
    /** Nesting depth at which Redis reaches the Lua stack limit. */
    private static final int MAX_DEPTH = 7995;

    private enum Kind {
        ARRAY,
        MAP,
        SET
    }

    /** A partly written table. */
    private static final class OpenTable {
        final Kind kind;
        final LuaTable table;
        int next;
        boolean keyWritten;

        OpenTable(Kind kind, LuaTable table) {
            this.kind = kind;
            this.table = table;
        }
    }

    private final Deque<OpenTable> stack = new ArrayDeque<>();
    private RespWriter out = new RespWriter();
    private boolean resp3;

    /**
     * Writes a value.
     *
     * @param scriptVersion the version selected by {@code redis.setresp}; RESP2 has no booleans
     */
    void write(@Nullable Object value, RespWriter to, int scriptVersion) {
        out = to;
        resp3 = scriptVersion >= 3;
        stack.clear(); // The previous write may have run out of memory.
        writeOne(value);
        while (!stack.isEmpty() && !to.isOverflowed()) { // A cyclic table stops at the output limit.
            OpenTable last = stack.getLast();
            switch (last.kind) {
                case ARRAY -> nextElement(last);
                case MAP -> nextKeyOrValue(last);
                case SET -> nextMember(last);
            }
        }
    }

    private void nextElement(OpenTable array) {
        Object element = array.table.get(++array.next);
        if (element == null) {
            stack.removeLast();
        } else {
            writeOne(element);
        }
    }

    private void nextKeyOrValue(OpenTable map) {
        if (map.keyWritten) {
            map.keyWritten = false;
            writeOne(map.table.valueAt(map.next++));
            return;
        }
        Object key = nextKey(map);
        if (key != null) {
            map.keyWritten = true;
            writeOne(key);
        }
    }

    private void nextMember(OpenTable set) {
        Object key = nextKey(set);
        if (key != null) {
            set.next++;
            writeOne(key);
        }
    }

    private @Nullable Object nextKey(OpenTable from) {
        while (from.next < from.table.slots()) {
            Object key = from.table.keyAt(from.next);
            if (key != null) {
                return key;
            }
            from.next++;
        }
        stack.removeLast();
        return null;
    }

    private void writeOne(@Nullable Object value) {
        if (stack.size() >= MAX_DEPTH) {
            out.error("ERR reached lua stack limit");
        } else if (value instanceof LuaString string) {
            out.bulk(string.bytes());
        } else if (value instanceof Double number) {
            out.integer(LuaNumbers.toLong(number));
        } else if (value instanceof LuaTable table) {
            writeTable(table);
        } else if (value instanceof Boolean bool) {
            if (resp3) {
                out.bool(bool);
            } else if (bool) {
                out.integer(1);
            } else {
                out.nullBulk();
            }
        } else {
            out.nullBulk();
        }
    }

    private void writeTable(LuaTable table) {
        if (table.get(ErrorTables.ERR) instanceof LuaString error) {
            out.error(ErrorTables.trimmed(error));
        } else if (table.get(okField) instanceof LuaString status) {
            out.status(line(ErrorTables.toCString(status)));
        } else if (table.get(doubleField) instanceof Double number) {
            out.dbl(Numbers.formatDouble(number));
        } else if (table.get(bigNumberField) instanceof LuaString digits) {
            out.bigNumber(line(Bytes.text(digits.bytes())));
        } else if (table.get(verbatimField) instanceof LuaTable verbatim
                && verbatim.get(stringField) instanceof LuaString text
                && verbatim.get(formatField) instanceof LuaString format) {
            String name = Bytes.text(format.bytes()) + "   ";
            out.verbatim(name.substring(0, FORMAT_LENGTH), text.bytes());
        } else if (table.get(mapField) instanceof LuaTable map) {
            out.map(count(map));
            stack.add(new OpenTable(Kind.MAP, map));
        } else if (table.get(setField) instanceof LuaTable set) {
            out.set(count(set));
            stack.add(new OpenTable(Kind.SET, set));
        } else {
            int count = 0;
            while (table.get(count + 1) != null) {
                count++;
            }
            out.array(count);
            stack.add(new OpenTable(Kind.ARRAY, table));
        }
    }

    private static int count(LuaTable table) {
        int count = 0;
        for (int slot = 0; slot < table.slots(); slot++) {
            count += table.keyAt(slot) == null ? 0 : 1;
        }
        return count;
    }

    /** Replaces line breaks, which would end a simple reply, with spaces. */
    private static String line(String text) {
        return text.replace('\r', ' ').replace('\n', ' ');
    }
}
