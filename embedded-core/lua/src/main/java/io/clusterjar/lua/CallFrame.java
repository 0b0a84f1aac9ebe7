package io.clusterjar.lua;

import io.clusterjar.lua.compiler.Prototype;
import io.clusterjar.lua.value.LuaString;
import io.clusterjar.lua.value.LuaTable;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The activation record of a Lua function. Registers are two parallel arrays: if the entry in {@link #refs} is
 * {@link #NUMBER}, the value is in {@link #numbers}. Arithmetic therefore does not allocate.
 */
final class CallFrame {
    static final Object NUMBER = new Object();

    private static final LuaString N = LuaString.of("n");
    private static final @Nullable Object[] NO_VALUES = {};

    /** The origin of the call, which receives the results. */
    enum CallOrigin {
        /** An instruction of {@link #below}. */
        CODE,
        /** {@code pcall}, called by an instruction of {@link #below}. */
        PCALL,
        /** {@code xpcall} with {@link #handler}, called by an instruction of {@link #below}. */
        XPCALL,
        /** The VM, on behalf of an instruction of {@link #below}, as for metamethods. */
        VM,
        /** A Java function. */
        JAVA
    }

    final Closure closure;
    /** The calling frame in the same coroutine, or null. */
    final @Nullable CallFrame below;

    final CallOrigin origin;

    @Nullable
    Object[] refs;

    double[] numbers;
    int pc;
    /** The register after the last value of a variable-length result list. */
    int top;
    /** Arguments beyond the named parameters. */
    @Nullable
    Object[] varargs = NO_VALUES;
    /** The open upvalues, highest register first. */
    @Nullable
    Upvalue openUpvalues;
    /** The number of frames that tail calls have replaced. */
    int tailCalls;

    /** The number of Java functions between this frame and {@link #below}. */
    int javaCalls;

    @Nullable
    Object handler;
    /** {@link Coroutine#depth} and {@link Coroutine#nested} before the call. */
    int depth;

    int nested;

    CallFrame(Closure closure, @Nullable CallFrame below, CallOrigin origin) {
        this.closure = closure;
        this.below = below;
        this.origin = origin;
        javaCalls = origin == CallOrigin.CODE || origin == CallOrigin.VM ? 0 : 1;
        int registers = closure.code.frameSize;
        refs = new Object[registers];
        numbers = new double[registers];
    }

    static @Nullable Object get(@Nullable Object[] refs, double[] numbers, int at) {
        Object value = refs[at];
        return value == NUMBER ? (Object) numbers[at] : value;
    }

    static void put(@Nullable Object[] refs, double[] numbers, int at, @Nullable Object value) {
        if (value instanceof Double number) {
            numbers[at] = number;
            if (refs[at] != NUMBER) { // the read is cheaper than the GC write barrier
                refs[at] = NUMBER;
            }
        } else {
            refs[at] = value;
        }
    }

    @Nullable
    Object get(int register) {
        return get(refs, numbers, register);
    }

    void set(int register, @Nullable Object value) {
        put(refs, numbers, register, value);
    }

    /** Returns the value of an RK operand, which is a register or a constant. */
    @Nullable
    Object operand(int operand) {
        return operand < 256
                ? get(refs, numbers, operand)
                : get(closure.code.constants, closure.code.numbers, operand - 256);
    }

    /** Copies arguments from arrays in register layout. */
    void setArguments(@Nullable Object[] from, double[] fromNumbers, int at, int count) {
        Prototype prototype = closure.code.prototype;
        int named = Math.min(count, prototype.parameters());
        for (int i = 0; i < named; i++) {
            refs[i] = from[at + i];
            numbers[i] = fromNumbers[at + i];
        }
        if (!prototype.isVararg()) {
            return;
        }
        if (count > named) {
            varargs = new Object[count - named];
            for (int i = 0; i < varargs.length; i++) {
                varargs[i] = get(from, fromNumbers, at + named + i);
            }
        }
        if (prototype.needsArg()) {
            LuaTable arg = new LuaTable(varargs.length, 1);
            for (int i = 0; i < varargs.length; i++) {
                arg.set(i + 1, varargs[i]);
            }
            arg.set(N, (double) varargs.length);
            refs[prototype.parameters()] = arg;
        }
    }

    /** Grows the register arrays to at least {@code end} entries. */
    void reserve(int end) {
        if (end > refs.length) {
            int size = Math.max(end, refs.length * 2);
            refs = Arrays.copyOf(refs, size);
            numbers = Arrays.copyOf(numbers, size);
            for (Upvalue upvalue = openUpvalues; upvalue != null; upvalue = upvalue.next) {
                upvalue.refs = refs;
                upvalue.numbers = numbers;
            }
        }
    }

    /** Returns the open upvalue for a register, creating it if necessary ({@code luaF_findupval}). */
    Upvalue findUpvalue(int register) {
        Upvalue above = null;
        Upvalue upvalue = openUpvalues;
        while (upvalue != null && upvalue.at > register) {
            above = upvalue;
            upvalue = upvalue.next;
        }
        if (upvalue != null && upvalue.at == register) {
            return upvalue;
        }
        Upvalue created = new Upvalue(this, register, upvalue);
        if (above == null) {
            openUpvalues = created;
        } else {
            above.next = created;
        }
        return created;
    }

    /** Closes the upvalues of register {@code from} and above ({@code luaF_close}). */
    void closeUpvalues(int from) {
        while (openUpvalues != null && openUpvalues.at >= from) {
            Upvalue upvalue = openUpvalues;
            openUpvalues = upvalue.next;
            upvalue.close();
        }
    }

    int line() {
        return closure.code.prototype.lines()[Math.max(0, pc - 1)];
    }

    /** Returns the error message prefix {@code chunk:line: }. */
    String where() {
        return closure.code.prototype.chunk() + ":" + line() + ": ";
    }
}
