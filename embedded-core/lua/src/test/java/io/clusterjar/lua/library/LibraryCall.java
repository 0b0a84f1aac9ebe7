package io.clusterjar.lua.library;

import io.clusterjar.lua.value.JavaFunction;
import io.clusterjar.lua.value.LuaCall;
import io.clusterjar.lua.value.LuaError;
import io.clusterjar.lua.value.LuaString;
import io.clusterjar.lua.value.LuaTable;
import org.jspecify.annotations.Nullable;

/**
 * A library call without a VM that supports callbacks. As under {@code pcall}, the function has no name or source
 * position.
 */
final class LibraryCall extends LuaCall {
    /** The default limit on bytes and steps. */
    private static final long DEFAULT_LIMIT = 1L << 30;

    private final @Nullable Object[] arguments;
    private @Nullable Object[] results = {};
    long bytes = DEFAULT_LIMIT;
    long steps = DEFAULT_LIMIT;

    LibraryCall(@Nullable Object... arguments) {
        this.arguments = arguments;
    }

    /** Calls a function and returns its results. */
    static @Nullable Object[] results(@Nullable Object function, @Nullable Object... arguments) {
        return new LibraryCall().invoke(function, arguments);
    }

    @Override
    public int count() {
        return arguments.length;
    }

    @Override
    public @Nullable Object get(int index) {
        return index <= arguments.length ? arguments[index - 1] : null;
    }

    @Override
    public void returns(@Nullable Object... values) {
        results = values;
    }

    @Override
    public void returns(@Nullable Object value) {
        results = new Object[] {value};
    }

    @Override
    public void returns(double value) {
        results = new Object[] {value};
    }

    @Override
    public @Nullable Object[] invoke(@Nullable Object function, @Nullable Object... values) {
        LibraryCall call = new LibraryCall(values);
        call.bytes = bytes;
        call.steps = steps;
        ((JavaFunction) function).call(call);
        return call.results;
    }

    @Override
    public void trackAllocation(long count) {
        if (count > bytes) {
            throw new LuaError("not enough memory");
        }
    }

    @Override
    public void consumeSteps(int count) {
        steps -= count;
        if (steps < 0) {
            throw new LuaError("stopped");
        }
    }

    @Override
    public String where(int level) {
        return "";
    }

    @Override
    protected @Nullable String name() {
        return null;
    }

    @Override
    protected boolean isMethod() {
        return false;
    }

    @Override
    public @Nullable LuaTable metatable(@Nullable Object value) {
        return value instanceof LuaTable table ? table.metatable() : null;
    }

    @Override
    public LuaString text(@Nullable Object value) {
        return LuaString.of(String.valueOf(value));
    }
}
