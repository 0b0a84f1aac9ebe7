package io.clusterjar.lua;

import io.clusterjar.lua.value.JavaFunction;
import io.clusterjar.lua.value.LazyFunction;
import io.clusterjar.lua.value.LuaCall;
import io.clusterjar.lua.value.LuaError;
import io.clusterjar.lua.value.LuaFunction;
import io.clusterjar.lua.value.LuaNumbers;
import io.clusterjar.lua.value.LuaString;
import io.clusterjar.lua.value.LuaTable;
import io.clusterjar.lua.value.LuaType;
import java.util.Arrays;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The basic functions of the Lua manual, section 5.1 ({@code lbaselib.c}), without file access and function
 * environments.
 */
final class BaseLibrary implements LazyFunction.Library {
    private static final LuaString METATABLE = LuaString.of("__metatable");
    private static final LuaString TO_STRING = LuaString.of("__tostring");
    private static final LuaString COLLECT = LuaString.of("collect");
    private static final LuaString ASSERTION_FAILED = LuaString.of("assertion failed!");
    private static final LuaString LOAD_NAME = LuaString.of("=(load)");
    /** {@code LUAI_MAXCSTACK}, which includes the arguments. */
    private static final int MAX_UNPACKED = 8000;
    /** Estimated memory per unpacked value. */
    private static final long UNPACKED_BYTES = 16;

    private static final int MAX_RADIX = 36;

    private final LuaVm lua;

    // The interpreter recognises these functions by identity and has fast paths for them.
    final JavaFunction pcall = new LazyFunction(this, "pcall");
    final JavaFunction xpcall = new LazyFunction(this, "xpcall");
    final JavaFunction next = new LazyFunction(this, "next");

    BaseLibrary(LuaVm lua) {
        this.lua = lua;
    }

    LuaTable open() {
        LuaTable table = new LuaTable();
        LazyFunction.add(table, this, "assert collectgarbage error gcinfo getmetatable ipairs load loadstring");
        table.set("next", next);
        LazyFunction.add(table, this, "pairs");
        table.set("pcall", pcall);
        LazyFunction.add(table, this, "rawequal rawget rawset select setmetatable tonumber tostring type unpack");
        table.set("xpcall", xpcall);
        return table;
    }

    @Override
    public JavaFunction function(String name) {
        return switch (name) {
            case "assert" -> BaseLibrary::assertTrue;
            case "collectgarbage" -> BaseLibrary::collectGarbage;
            case "error" -> BaseLibrary::error;
            case "gcinfo" -> call -> call.returns((double) (usedBytes() >> 10));
            case "getmetatable" -> BaseLibrary::getMetatable;
            case "ipairs" -> {
                JavaFunction iterator = BaseLibrary::nextIndex;
                yield call -> call.returns(iterator, call.table(1), 0.0);
            }
            case "load" -> this::load;
            case "loadstring" -> this::loadString;
            case "next" -> BaseLibrary::next;
            case "pairs" -> call -> call.returns(next, call.table(1), null);
            case "pcall" -> this::pcall;
            case "rawequal" -> call -> call.returns(LuaOperations.rawEquals(call.any(1), call.any(2)));
            case "rawget" -> call -> call.returns(call.table(1).get(call.any(2)));
            case "rawset" -> BaseLibrary::rawSet;
            case "select" -> BaseLibrary::select;
            case "setmetatable" -> BaseLibrary::setMetatable;
            case "tonumber" -> BaseLibrary::toNumber;
            case "tostring" -> BaseLibrary::toText;
            case "type" -> call -> call.returns(LuaType.of(call.any(1)).text());
            case "unpack" -> BaseLibrary::unpack;
            case "xpcall" -> this::xpcall;
            default -> throw new IllegalArgumentException(name);
        };
    }

    private static void assertTrue(LuaCall call) {
        if (!LuaOperations.isTrue(call.any(1))) {
            throw call.error(
                    VariableName.truncateAtNul(call.string(2, ASSERTION_FAILED).toString()));
        }
        call.returns(arguments(call, 1));
    }

    private static void error(LuaCall call) {
        Object value = call.get(1);
        int level = (int) call.integer(2, 1);
        if (level > 0 && (value instanceof LuaString || value instanceof Double)) {
            value = join(call.where(level), call.string(1));
        }
        throw new LuaError(value);
    }

    static LuaString join(String where, LuaString message) {
        byte[] start = LuaString.of(where).bytes();
        byte[] all = Arrays.copyOf(start, start.length + message.length());
        System.arraycopy(message.bytes(), 0, all, start.length, message.length());
        return LuaString.of(all);
    }

    private void pcall(LuaCall call) {
        Object function = call.count() == 0 && lua.hasCustomPcall() ? (Object) true : call.any(1);
        protect(call, ErrorHandling.NO_HANDLER, function, arguments(call, 2));
    }

    private void xpcall(LuaCall call) {
        call.any(2);
        protect(call, call.get(2), call.get(1));
    }

    private void protect(
            LuaCall call, @Nullable Object handler, @Nullable Object function, @Nullable Object... arguments) {
        Coroutine thread = lua.running();
        Coroutine.ProtectedCall outer = thread.protectedCall;
        int javaCalls = thread.javaCalls;
        thread.protectedCall = new Coroutine.ProtectedCall(handler, thread.top);
        try {
            call.returns(prepend(true, call.invoke(function, arguments)));
        } catch (LuaError error) {
            call.returns(errorResults(thread, handler, error));
        } catch (OutOfMemoryError _) {
            call.returns(errorResults(thread, handler, LuaError.noMemory()));
        } finally {
            thread.javaCalls = javaCalls;
            thread.protectedCall = outer;
        }
    }

    private @Nullable Object[] errorResults(Coroutine thread, @Nullable Object handler, LuaError error) {
        thread.nested++; // the failed call still counts towards the nesting limit
        Object value = lua.errors().applyHandler(thread, error).value();
        thread.nested--;
        return handler == ErrorHandling.NO_HANDLER ? lua.pcallResults(value) : new Object[] {false, value};
    }

    static @Nullable Object[] arguments(LuaCall call, int from) {
        @Nullable Object[] values = new Object[Math.max(0, call.count() - from + 1)];
        for (int i = 0; i < values.length; i++) {
            values[i] = call.get(from + i);
        }
        return values;
    }

    static @Nullable Object[] prepend(Object first, @Nullable Object[] rest) {
        @Nullable Object[] all = new Object[rest.length + 1];
        all[0] = first;
        System.arraycopy(rest, 0, all, 1, rest.length);
        return all;
    }

    private static void next(LuaCall call) {
        LuaTable table = call.table(1);
        int slot = table.nextSlot(call.get(2));
        if (slot < 0) {
            call.returns((Object) null);
        } else {
            call.returns(table.keyAt(slot), table.valueAt(slot));
        }
    }

    private static void nextIndex(LuaCall call) {
        int index = (int) call.integer(2) + 1;
        Object value = call.table(1).get(index);
        if (value != null) {
            call.returns((double) index, value);
        }
    }

    private static LuaError readOnly() {
        return new LuaError("Attempt to modify a readonly table");
    }

    private static void rawSet(LuaCall call) {
        LuaTable table = call.table(1);
        Object key = call.any(2);
        Object value = call.any(3);
        if (table.isReadOnly()) {
            throw readOnly();
        }
        int before = table.slots();
        table.set(key, value);
        call.trackAllocation(table.grownBytes(before));
        call.returns(table);
    }

    private static @Nullable Object protectedMetatable(@Nullable LuaTable metatable) {
        return metatable == null ? null : metatable.get(METATABLE);
    }

    private static void getMetatable(LuaCall call) {
        LuaTable metatable = call.metatable(call.any(1));
        Object visible = protectedMetatable(metatable);
        call.returns(visible == null ? metatable : visible);
    }

    private static void setMetatable(LuaCall call) {
        LuaTable table = call.table(1);
        Object metatable = call.get(2);
        if (call.count() < 2 || metatable != null && !(metatable instanceof LuaTable)) {
            throw call.argumentError(2, "nil or table expected");
        }
        if (protectedMetatable(table.metatable()) != null) {
            throw call.error("cannot change a protected metatable");
        }
        if (table.isReadOnly()) {
            throw readOnly();
        }
        table.metatable((LuaTable) metatable);
        call.returns(table);
    }

    private static void unpack(LuaCall call) {
        LuaTable table = call.table(1);
        int from = (int) call.integer(2, 1);
        int to = call.has(3) ? (int) call.integer(3) : table.length();
        if (from > to) {
            return;
        }
        long count = (long) to - from + 1;
        if (count + call.count() > MAX_UNPACKED) {
            throw call.error("too many results to unpack");
        }
        call.trackAllocation(UNPACKED_BYTES * count);
        @Nullable Object[] values = new Object[(int) count];
        for (int i = 0; i < values.length; i++) {
            values[i] = table.get(from + i);
        }
        call.returns(values);
    }

    private static void select(LuaCall call) {
        int rest = call.count() - 1;
        if (call.get(1) instanceof LuaString selector && selector.length() > 0 && selector.byteAt(0) == '#') {
            call.returns((double) rest);
            return;
        }
        int from = (int) call.integer(1);
        if (from < 0) {
            from = call.count() + from;
        } else if (from > call.count()) {
            from = call.count();
        }
        if (from < 1) {
            throw call.argumentError(1, "index out of range");
        }
        call.returns(arguments(call, from + 1));
    }

    private static void toText(LuaCall call) {
        Object value = call.any(1);
        LuaTable metatable = call.metatable(value);
        Object handler = metatable == null ? null : metatable.get(TO_STRING);
        if (handler == null) {
            call.returns(call.text(value));
        } else {
            @Nullable Object[] results = call.invoke(handler, value);
            call.returns(results.length == 0 ? null : results[0]);
        }
    }

    private static void toNumber(LuaCall call) {
        int radix = (int) call.integer(2, 10);
        if (radix == 10) {
            call.returns(LuaOperations.number(call.any(1)));
            return;
        }
        LuaString text = call.string(1);
        if (radix < 2 || radix > MAX_RADIX) {
            throw call.argumentError(2, "base out of range");
        }
        call.returns(parse(text, radix));
    }

    private static boolean isSpace(int character) {
        return character == ' ' || character >= '\t' && character <= '\r';
    }

    /** Parses like {@code strtoul}: overflow saturates, and a minus sign negates modulo 2^64. */
    private static @Nullable Double parse(LuaString text, int radix) {
        byte[] bytes = Arrays.copyOf(text.bytes(), text.length() + 2); // NUL-terminated, as in C
        int at = 0;
        while (isSpace(bytes[at])) {
            at++;
        }
        boolean minus = bytes[at] == '-';
        if (minus || bytes[at] == '+') {
            at++;
        }
        if (radix == 16
                && bytes[at] == '0'
                && (bytes[at + 1] | 0x20) == 'x'
                && Character.digit(bytes[at + 2], radix) >= 0) {
            at += 2;
        }
        int start = at;
        long value = 0;
        boolean overflow = false;
        for (int digit = Character.digit(bytes[at], radix); digit >= 0; digit = Character.digit(bytes[at], radix)) {
            overflow |= Long.compareUnsigned(value, Long.divideUnsigned(-1 - digit, radix)) > 0;
            value = value * radix + digit;
            at++;
        }
        if (at == start) {
            return null;
        }
        while (isSpace(bytes[at])) {
            at++;
        }
        if (bytes[at] != 0) {
            return null;
        }
        return LuaNumbers.fromUnsigned(overflow ? -1 : minus ? -value : value);
    }

    private static long usedBytes() {
        return 1 << 15; // a constant that resembles a new VM; the JVM cannot measure a script's memory use
    }

    private static void collectGarbage(LuaCall call) {
        String option = call.string(1, COLLECT).toString();
        call.integer(2, 0);
        switch (option) {
            case "collect", "stop", "restart" -> call.returns(0.0);
            case "count" -> call.returns(usedBytes() / 1024.0);
            case "step" -> call.returns(true);
            case "setpause", "setstepmul" -> call.returns(200.0);
            default -> throw call.argumentError(1, "invalid option '" + option + "'");
        }
    }

    private void load(LuaCall call, Supplier<LuaFunction> compiler) {
        try {
            call.returns(compiler.get());
        } catch (LuaError e) {
            call.returns(null, lua.errors().applyHandler(lua.running(), e).value());
        }
    }

    private void loadString(LuaCall call) {
        LuaString source = call.string(1);
        LuaString name = call.string(2, source);
        load(call, () -> lua.load(name, source));
    }

    private void load(LuaCall call) {
        LuaString name = call.string(2, LOAD_NAME);
        LuaFunction reader = call.function(1);
        load(call, () -> lua.load(name, () -> readPiece(call, reader)));
    }

    private static LuaString readPiece(LuaCall call, LuaFunction reader) {
        @Nullable Object[] results = call.invoke(reader);
        Object piece = results.length == 0 ? LuaString.EMPTY : results[0];
        return switch (piece) {
            case LuaString text -> text;
            case Double number -> LuaNumbers.text(number);
            case null -> LuaString.EMPTY;
            default -> throw call.error("reader function must return a string");
        };
    }
}
