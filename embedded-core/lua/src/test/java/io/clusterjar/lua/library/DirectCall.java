package io.clusterjar.lua.library;

import io.clusterjar.lua.value.JavaFunction;
import io.clusterjar.lua.value.LuaCall;
import io.clusterjar.lua.value.LuaString;
import io.clusterjar.lua.value.LuaTable;
import org.jspecify.annotations.Nullable;

/**
 * A library call without a VM, with a cumulative memory budget. As under {@code pcall}, the function has no name or
 * source position.
 */
final class DirectCall extends LuaCall {
    private final @Nullable Object[] arguments;
    private final long budgetBytes;
    private @Nullable Object[] results = new Object[0];
    private long claimedBytes;
    private long steps;

    DirectCall(long budgetBytes, @Nullable Object... arguments) {
        this.arguments = arguments;
        this.budgetBytes = budgetBytes;
    }

    /** Calls a function and returns its results. */
    static @Nullable Object[] call(Object function, @Nullable Object... arguments) {
        return new DirectCall(Long.MAX_VALUE, arguments).run(function);
    }

    @Nullable
    Object[] run(Object function) {
        ((JavaFunction) function).call(this);
        return results;
    }

    long steps() {
        return steps;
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
    public void trackAllocation(long bytes) {
        claimedBytes += bytes;
        if (claimedBytes > budgetBytes) {
            throw error("not enough memory");
        }
    }

    @Override
    public void consumeSteps(int more) {
        if (more < 0) {
            throw new IllegalArgumentException("steps=" + more);
        }
        steps += more;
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
    public @Nullable Object[] invoke(@Nullable Object function, @Nullable Object... arguments) {
        throw new UnsupportedOperationException("a library calls no function");
    }

    @Override
    public @Nullable LuaTable metatable(@Nullable Object value) {
        throw new UnsupportedOperationException("a library asks for no metatable");
    }

    @Override
    public LuaString text(@Nullable Object value) {
        throw new UnsupportedOperationException("a library shows no value");
    }
}
