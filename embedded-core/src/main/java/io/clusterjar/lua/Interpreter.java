package io.clusterjar.lua;

import static io.clusterjar.lua.Frame.NUMBER;

import io.clusterjar.lua.compiler.Opcode;
import io.clusterjar.lua.value.JavaFunction;
import io.clusterjar.lua.value.LuaError;
import io.clusterjar.lua.value.LuaString;
import io.clusterjar.lua.value.LuaTable;
import org.jspecify.annotations.Nullable;

/**
 * The bytecode interpreter ({@code lvm.c}). {@link #execute} is one loop over all frames of a coroutine, so calls
 * between Lua functions, including {@code pcall}, do not use the Java stack. Slow paths are in {@link Operations}.
 */
final class Interpreter {
    /** Results of {@link #execute}. */
    private static final int ENDED = 0;

    private static final int YIELDED = 1;
    private static final int PAUSED = 2;

    private final Lua lua;
    private final Operations operations;

    Interpreter(Lua lua) {
        this.lua = lua;
        operations = lua.operations();
    }

    // ---- entry points

    /** Calls a value on behalf of a Java function. The call cannot pause. */
    @Nullable
    Object[] call(Coroutine on, @Nullable Object function, @Nullable Object[] arguments) {
        if (function instanceof JavaFunction java) {
            return lua.invokeJava(java, arguments);
        }
        if (!(function instanceof Closure closure)) {
            Object handler = operations.callHandler(function, Operations.NOWHERE);
            @Nullable Object[] withSelf = new Object[arguments.length + 1];
            withSelf[0] = function;
            System.arraycopy(arguments, 0, withSelf, 1, arguments.length);
            return call(on, handler, withSelf);
        }
        int javaCalls = on.javaCalls;
        on.javaCalls = 0;
        lua.enter();
        Frame below = on.top;
        int depth = on.depth;
        try {
            Frame frame = push(on, closure, javaCalls > 0 ? Frame.Caller.JAVA : Frame.Caller.MACHINE);
            frame.javaCalls = javaCalls;
            pass(frame, arguments);
            int how = run(on, frame);
            assert how == ENDED;
            return on.results;
        } catch (OutOfMemoryError full) { // recovery did not run; restore the frame for whichever caller catches this
            on.top = below;
            on.depth = depth;
            throw full;
        } finally {
            lua.leave();
            on.javaCalls = javaCalls;
        }
    }

    private static void pass(Frame frame, @Nullable Object[] arguments) {
        @Nullable Object[] refs = new Object[arguments.length];
        double[] numbers = new double[arguments.length];
        for (int i = 0; i < arguments.length; i++) {
            Frame.put(refs, numbers, i, arguments[i]);
        }
        frame.arguments(refs, numbers, 0, arguments.length);
    }

    /** Starts a call that can pause. Returns true if it has ended. */
    boolean begin(Coroutine on, Object function, @Nullable Object[] arguments) {
        if (!(function instanceof Closure closure)) {
            on.results = call(on, function, arguments);
            return true;
        }
        pass(push(on, closure, Frame.Caller.JAVA), arguments);
        return goOn(on);
    }

    /** Continues a paused call. Returns true if it has ended. */
    boolean goOn(Coroutine on) {
        lua.enter();
        try {
            return run(on, null) == ENDED;
        } finally {
            lua.leave();
        }
    }

    /** Runs a coroutine until it yields or ends. Returns true if it has ended. */
    boolean resume(Coroutine coroutine, @Nullable Object[] arguments) {
        Object function = coroutine.function;
        if (function != null) {
            coroutine.function = null;
            if (!(function instanceof Closure closure)) {
                coroutine.results = call(coroutine, function, arguments);
                return true;
            }
            pass(push(coroutine, closure, Frame.Caller.JAVA), arguments);
        } else {
            Frame top = coroutine.top;
            assert top != null;
            results(top, arguments);
        }
        return goOn(coroutine);
    }

    /**
     * Returns the next pc for a test whose jump at {@code pc} is taken. A backward jump is left to the JMP instruction,
     * which counts a step; otherwise such a loop would never pause.
     */
    private static int jump(int[] code, int pc) {
        int distance = Opcode.sbx(code[pc]);
        return distance < 0 ? pc : pc + 1 + distance;
    }


    private Frame push(Coroutine on, Closure closure, Frame.Caller caller) {
        int depth = on.depth + (caller == Frame.Caller.CODE || caller == Frame.Caller.MACHINE ? 1 : 2);
        if (depth > on.maxDepth) {
            throw lua.errors().stackOverflow(on);
        }
        Frame frame = new Frame(closure, on.top, caller);
        frame.depth = on.depth;
        on.depth = depth;
        frame.nested = on.nested;
        on.top = frame;
        return frame;
    }

    /** Executes with error recovery. Errors unwind down to {@code entry}, or through all frames if it is null. */
    private int run(Coroutine on, @Nullable Frame entry) {
        while (true) {
            try {
                return execute(on);
            } catch (LuaError error) {
                recover(on, entry, error);
            } catch (StackOverflowError deep) {
                recover(on, entry, new LuaError("stack overflow"));
            } catch (OutOfMemoryError full) {
                recover(on, entry, LuaError.noMemory());
            }
        }
    }

    /** Unwinds to the nearest protected call and sets its results. Rethrows the error if there is none. */
    private void recover(Coroutine on, @Nullable Frame entry, LuaError raised) {
        Frame frame = on.top;
        if (frame != null && raised.place() == null) {
            raised.happened(new LuaError.Place(frame.closure.code.source, frame.line()));
        }
        LuaError error = lua.errors().settle(on, raised);
        on.maxDepth = Lua.MAX_DEPTH;
        on.javaCalls = 0;
        while (frame != null) {
            frame.close(0);
            on.top = frame.below;
            on.depth = frame.depth;
            on.nested = frame.nested;
            if (frame.caller == Frame.Caller.PCALL || frame.caller == Frame.Caller.XPCALL) {
                assert frame.below != null;
                on.nested--;
                Object value = error.value();
                @Nullable Object[] values = {false, value};
                if (frame.caller == Frame.Caller.PCALL) {
                    try {
                        values = lua.caught(value);
                    } catch (LuaError again) { // raised by a metamethod of the error value
                        recover(on, entry, again);
                        return;
                    }
                }
                results(frame.below, values);
                return;
            }
            if (entry != null && frame.below == entry.below) { // the entry frame, or its replacement after a tail call
                break;
            }
            frame = frame.below;
        }
        throw error;
    }


    /** Stores values as the results of the frame's current call instruction. */
    private static void results(Frame frame, @Nullable Object[] values) {
        int to = wanted(frame, values.length);
        int a = Opcode.a(frame.closure.code.instructions[frame.pc - 1]);
        for (int i = 0; i < to; i++) {
            frame.set(a + i, i < values.length ? values[i] : null);
        }
    }

    /** Returns the number of results that the frame's current call expects, and reserves registers for them. */
    private static int wanted(Frame frame, int given) {
        int instruction = frame.closure.code.instructions[frame.pc - 1];
        int wanted = Opcode.c(instruction) - 1;
        if (wanted >= 0) {
            return wanted;
        }
        int a = Opcode.a(instruction);
        frame.reserve(a + given);
        frame.top = a + given;
        return given;
    }

    private static void results(Frame frame, @Nullable Object[] from, double[] numbers, int at, int count) {
        int wanted = wanted(frame, count);
        int a = Opcode.a(frame.closure.code.instructions[frame.pc - 1]);
        int given = Math.min(wanted, count);
        for (int i = 0; i < given; i++) {
            frame.refs[a + i] = from[at + i];
            frame.numbers[a + i] = numbers[at + i];
        }
        for (int i = given; i < wanted; i++) {
            frame.refs[a + i] = null;
        }
    }

    /** Pops a frame and passes its results to the caller. Returns true if the caller is Java code. */
    private boolean returned(Coroutine on, Frame frame, int at, int count) {
        if (frame.open != null) {
            frame.close(0);
        }
        Frame below = frame.below;
        on.top = below;
        on.depth = frame.depth;
        if (frame.caller == Frame.Caller.CODE) {
            assert below != null;
            results(below, frame.refs, frame.numbers, at, count);
            return false;
        }
        boolean caught = frame.caller == Frame.Caller.PCALL || frame.caller == Frame.Caller.XPCALL;
        int first = caught ? 1 : 0;
        @Nullable Object[] values = new Object[count + first];
        for (int i = 0; i < count; i++) {
            values[first + i] = frame.get(at + i);
        }
        if (!caught) {
            on.results = values;
            return true;
        }
        assert below != null;
        values[0] = true;
        on.nested = frame.nested - 1;
        results(below, values);
        return false;
    }


    /** Calls register {@code a}, which is not a Lua closure. Returns true if the call yields. */
    private boolean callOther(Coroutine on, Frame frame, int a, int count) {
        Object function = frame.get(a);
        if (!(function instanceof JavaFunction java)) {
            Object handler = operations.callHandler(function, a);
            frame.reserve(a + count + 2);
            for (int i = a + count; i >= a; i--) {
                frame.refs[i + 1] = frame.refs[i];
                frame.numbers[i + 1] = frame.numbers[i];
            }
            frame.refs[a] = handler;
            if (handler instanceof Closure closure) {
                if ((frame.closure.code.instructions[frame.pc - 1] & 0x3f) == Opcode.TAILCALL) {
                    tailCall(on, frame, closure, a, count + 1);
                } else {
                    push(on, closure, Frame.Caller.CODE).arguments(frame.refs, frame.numbers, a + 1, count + 1);
                }
                return false;
            }
            return callOther(on, frame, a, count + 1);
        }
        BaseLibrary base = lua.base();
        boolean hasRoom =
                on.allNested() + 1 < Lua.MAX_NESTED; // otherwise the Java pcall raises and catches the overflow
        if (java == base.protectedCall && hasRoom && count > 0 && frame.refs[a + 1] instanceof Closure closure) {
            on.nested++;
            push(on, closure, Frame.Caller.PCALL).arguments(frame.refs, frame.numbers, a + 2, count - 1);
            return false;
        } else if (java == base.handledCall && hasRoom && count > 1 && frame.refs[a + 1] instanceof Closure closure) {
            on.nested++;
            Frame called = push(on, closure, Frame.Caller.XPCALL);
            called.handler = frame.get(a + 2);
            called.arguments(frame.refs, frame.numbers, a, 0);
            return false;
        }
        JavaCall call = callJava(on, frame, java, a + 1, count);
        if (java == lua.coroutines().yield) {
            on.results = call.results;
            return true;
        }
        if (!call.single) {
            results(frame, call.results);
        } else if (wanted(frame, 1) > 0) {
            frame.refs[a] = call.result;
            frame.numbers[a] = call.number;
            int wanted = Opcode.c(frame.closure.code.instructions[frame.pc - 1]) - 1;
            for (int i = 1; i < wanted; i++) {
                frame.refs[a + i] = null;
            }
        }
        return false;
    }

    private JavaCall callJava(Coroutine on, Frame frame, JavaFunction function, int at, int count) {
        if (on.depth >= on.maxDepth) {
            throw lua.errors().stackOverflow(on);
        }
        JavaCall call = new JavaCall(lua, frame, frame.refs, frame.numbers, at, count);
        on.javaCalls = 1;
        function.call(call);
        on.javaCalls = 0;
        lua.returned();
        return call;
    }

    private void tailCall(Coroutine on, Frame frame, Closure closure, int a, int count) {
        Frame next = new Frame(closure, frame.below, frame.caller);
        next.depth = frame.depth;
        next.nested = frame.nested;
        next.handler = frame.handler;
        next.tailCalls = frame.tailCalls + 1;
        next.javaCalls = frame.javaCalls;
        next.arguments(frame.refs, frame.numbers, a + 1, count);
        frame.close(0);
        on.top = next;
    }

    /** Calls the iterator of a generic {@code for}. Returns false at the end of the loop. */
    private boolean next(Frame frame, int a, int count) {
        @Nullable Object[] refs = frame.refs;
        @Nullable Object[] values;
        if (refs[a] instanceof JavaFunction java) {
            Coroutine on = lua.running();
            lua.nest(on); // an iterator cannot yield
            if (java == lua.base().next && refs[a + 1] instanceof LuaTable table) { // pairs(t)
                on.nested--;
                return nextPair(frame, table, a, count);
            }
            values = callJava(on, frame, java, a + 1, 2).all();
            on.nested--;
        } else {
            if (!(refs[a] instanceof Closure)) {
                Coroutine on = lua.running();
                lua.nest(on); // a stack overflow takes precedence over a type error
                operations.callHandler(frame.get(a), a + 3); // the error names the register that Lua calls from
                on.nested--;
            }
            values = lua.invoke(frame.get(a), frame.get(a + 1), frame.get(a + 2));
        }
        for (int i = 0; i < count; i++) {
            frame.set(a + 3 + i, i < values.length ? values[i] : null);
        }
        if (frame.refs[a + 3] == null) {
            return false;
        }
        frame.refs[a + 2] = frame.refs[a + 3];
        frame.numbers[a + 2] = frame.numbers[a + 3];
        return true;
    }

    /** Advances a {@code pairs} loop. The key's slot is cached in the unused number of the table's register. */
    private static boolean nextPair(Frame frame, LuaTable table, int a, int count) {
        @Nullable Object[] refs = frame.refs;
        double[] numbers = frame.numbers;
        Object key = refs[a + 2];
        int place = key == null
                ? table.nextPlace(null)
                : table.nextPlace((int) numbers[a + 1], key == NUMBER ? null : key, numbers[a + 2]);
        if (place < 0) {
            return false;
        }
        numbers[a + 1] = place;
        if (table.isIndex(place)) {
            refs[a + 2] = NUMBER;
            numbers[a + 2] = place + 1;
        } else {
            frame.set(a + 2, table.keyAt(place));
        }
        refs[a + 3] = refs[a + 2];
        numbers[a + 3] = numbers[a + 2];
        if (count > 1) {
            frame.set(a + 4, table.valueAt(place));
            for (int i = 2; i < count; i++) {
                refs[a + 3 + i] = null;
            }
        }
        return true;
    }

    // ---- instructions kept out of the main loop

    private void prepareLoop(Frame frame, int a) {
        String[] names = {"initial", "limit", "step"};
        for (int i = 0; i < names.length; i++) {
            Double number = Operations.number(frame.get(a + i));
            if (number == null) {
                String what = i == 0 ? "initial value" : names[i];
                throw operations.error("'for' " + what + " must be a number");
            }
            frame.set(a + i, number);
        }
        frame.numbers[a] -= frame.numbers[a + 2];
    }

    private void closure(Frame frame, int instruction) {
        Code code = frame.closure.code.functions[Opcode.bx(instruction)];
        Closure closure = new Closure(code, frame.closure.globals);
        lua.claim(64);
        for (int i = 0; i < closure.upvalues.length; i++) {
            int source = frame.closure.code.instructions[frame.pc++];
            int b = Opcode.b(source);
            closure.upvalues[i] = Opcode.of(source) == Opcode.MOVE ? frame.share(b) : frame.closure.upvalues[b];
        }
        frame.refs[Opcode.a(instruction)] = closure;
    }

    private void varargs(Frame frame, int a, int wanted) {
        @Nullable Object[] values = frame.varargs;
        int count = wanted;
        if (wanted < 0) {
            count = values.length;
            frame.reserve(a + count);
            frame.top = a + count;
        }
        for (int i = 0; i < count; i++) {
            frame.set(a + i, i < values.length ? values[i] : null);
        }
    }

    private void setList(Frame frame, int a, int b, int batch) {
        LuaTable table = (LuaTable) java.util.Objects.requireNonNull(frame.refs[a]);
        int count = b == 0 ? frame.top - a - 1 : b;
        int before = (batch - 1) * Opcode.FIELDS_PER_FLUSH;
        lua.claim(16L * count);
        table.reserve(before + count);
        for (int i = count; i > 0; i--) {
            table.set(before + i, frame.get(a + i));
        }
    }

    private boolean compare(Frame frame, int instruction) {
        Object left = frame.operand(Opcode.b(instruction));
        Object right = frame.operand(Opcode.c(instruction));
        return switch (Opcode.of(instruction)) {
            case Opcode.EQ -> operations.equal(left, right);
            case Opcode.LT -> operations.less(left, right);
            default -> operations.lessOrEqual(left, right);
        };
    }


    /** Runs the top frame and its callees and callers. Returns {@link #ENDED}, {@link #YIELDED} or {@link #PAUSED}. */
    private int execute(Coroutine on) {
        Lua machine = lua;
        frames:
        while (true) {
            Frame frame = on.top;
            assert frame != null;
            Closure closure = frame.closure;
            Code compiled = closure.code;
            int[] code = compiled.running;
            @Nullable Object[] k = compiled.constants;
            double[] kn = compiled.numbers;
            @Nullable Object[] r = frame.refs;
            double[] n = frame.numbers;
            int pc = frame.pc;
            while (true) {
                int i = code[pc++];
                int a = i >>> 6 & 0xff;
                switch (i & 0x3f) {
                    case Opcode.MOVE -> {
                        int b = i >>> 23;
                        r[a] = r[b];
                        n[a] = n[b];
                    }
                    case Opcode.LOADK -> {
                        int b = i >>> 14;
                        r[a] = k[b];
                        n[a] = kn[b];
                    }
                    case Opcode.LOADBOOL -> {
                        r[a] = i >>> 23 != 0;
                        if ((i & 0x1ff << 14) != 0) {
                            pc++;
                        }
                    }
                    case Opcode.LOADNIL -> {
                        for (int to = i >>> 23; to >= a; to--) {
                            r[to] = null;
                        }
                    }
                    case Opcode.GETUPVAL -> {
                        Upvalue upvalue = closure.upvalues[i >>> 23];
                        r[a] = upvalue.refs[upvalue.at];
                        n[a] = upvalue.numbers[upvalue.at];
                    }
                    case Opcode.SETUPVAL -> {
                        Upvalue upvalue = closure.upvalues[i >>> 23];
                        upvalue.refs[upvalue.at] = r[a];
                        upvalue.numbers[upvalue.at] = n[a];
                    }
                    case Opcode.GETGLOBAL -> {
                        LuaString name = (LuaString) k[i >>> 14];
                        assert name != null;
                        Object value = closure.globals.get(name);
                        if (value == null && closure.globals.metatable() != null) {
                            frame.pc = pc;
                            value = operations.index(closure.globals, name, Operations.NOWHERE);
                        }
                        Frame.put(r, n, a, value);
                    }
                    case Opcode.SETGLOBAL -> {
                        frame.pc = pc;
                        operations.setIndex(closure.globals, k[i >>> 14], Frame.get(r, n, a), Operations.NOWHERE);
                    }
                    case Opcode.GETTABLE, Opcode.SELF -> {
                        int b = i >>> 23;
                        int c = i >>> 14 & 0x1ff;
                        Object table = r[b];
                        Object value = null;
                        if (table instanceof LuaTable plain) {
                            Object key = c < 256 ? r[c] : k[c - 256];
                            if (key instanceof LuaString string) {
                                value = plain.get(string);
                            } else if (key == NUMBER) {
                                value = plain.get(c < 256 ? n[c] : kn[c - 256]);
                            }
                        }
                        if (value == null) {
                            frame.pc = pc;
                            value = operations.index(frame.get(b), frame.operand(c), b);
                        }
                        if ((i & 0x3f) == Opcode.SELF) {
                            r[a + 1] = table;
                            n[a + 1] = n[b];
                        }
                        Frame.put(r, n, a, value);
                    }
                    case Opcode.SETTABLE -> {
                        int b = i >>> 23;
                        frame.pc = pc;
                        Object key = b < 256 ? r[b] : k[b - 256];
                        Object value = frame.operand(i >>> 14 & 0x1ff);
                        if (key == NUMBER
                                && r[a] instanceof LuaTable table
                                && table.replace(b < 256 ? n[b] : kn[b - 256], value)) {
                            break;
                        }
                        operations.setIndex(frame.get(a), frame.operand(b), value, a);
                    }
                    case Opcode.NEWTABLE -> {
                        r[a] = new LuaTable(
                                Opcode.fromFloatingByte(i >>> 23), Opcode.fromFloatingByte(i >>> 14 & 0x1ff));
                        machine.claim(64);
                    }
                    case Opcode.ADD -> {
                        int b = i >>> 23;
                        int c = i >>> 14 & 0x1ff;
                        if ((b < 256 ? r[b] : k[b - 256]) == NUMBER && (c < 256 ? r[c] : k[c - 256]) == NUMBER) {
                            n[a] = (b < 256 ? n[b] : kn[b - 256]) + (c < 256 ? n[c] : kn[c - 256]);
                            if (r[a] != NUMBER) {
                                r[a] = NUMBER;
                            }
                        } else {
                            frame.pc = pc;
                            Frame.put(r, n, a, operations.arithmetic(frame, i));
                        }
                    }
                    case Opcode.SUB -> {
                        int b = i >>> 23;
                        int c = i >>> 14 & 0x1ff;
                        if ((b < 256 ? r[b] : k[b - 256]) == NUMBER && (c < 256 ? r[c] : k[c - 256]) == NUMBER) {
                            n[a] = (b < 256 ? n[b] : kn[b - 256]) - (c < 256 ? n[c] : kn[c - 256]);
                            if (r[a] != NUMBER) {
                                r[a] = NUMBER;
                            }
                        } else {
                            frame.pc = pc;
                            Frame.put(r, n, a, operations.arithmetic(frame, i));
                        }
                    }
                    case Opcode.MUL -> {
                        int b = i >>> 23;
                        int c = i >>> 14 & 0x1ff;
                        if ((b < 256 ? r[b] : k[b - 256]) == NUMBER && (c < 256 ? r[c] : k[c - 256]) == NUMBER) {
                            n[a] = (b < 256 ? n[b] : kn[b - 256]) * (c < 256 ? n[c] : kn[c - 256]);
                            if (r[a] != NUMBER) {
                                r[a] = NUMBER;
                            }
                        } else {
                            frame.pc = pc;
                            Frame.put(r, n, a, operations.arithmetic(frame, i));
                        }
                    }
                    case Opcode.DIV, Opcode.MOD, Opcode.POW -> {
                        int b = i >>> 23;
                        int c = i >>> 14 & 0x1ff;
                        if ((b < 256 ? r[b] : k[b - 256]) == NUMBER && (c < 256 ? r[c] : k[c - 256]) == NUMBER) {
                            n[a] = Operations.calculate(
                                    i & 0x3f, b < 256 ? n[b] : kn[b - 256], c < 256 ? n[c] : kn[c - 256]);
                            if (r[a] != NUMBER) {
                                r[a] = NUMBER;
                            }
                        } else {
                            frame.pc = pc;
                            Frame.put(r, n, a, operations.arithmetic(frame, i));
                        }
                    }
                    case Opcode.UNM -> {
                        frame.pc = pc;
                        Frame.put(r, n, a, operations.minus(frame.get(i >>> 23), i >>> 23));
                    }
                    case Opcode.NOT -> r[a] = !Operations.isTrue(r[i >>> 23]);
                    case Opcode.LEN -> {
                        frame.pc = pc;
                        Frame.put(r, n, a, operations.length(frame.get(i >>> 23), i >>> 23));
                    }
                    case Opcode.CONCAT -> {
                        frame.pc = pc;
                        Frame.put(r, n, a, operations.concat(frame, i >>> 23, i >>> 14 & 0x1ff));
                    }
                    case Opcode.JMP -> {
                        int distance = Opcode.sbx(i);
                        pc += distance;
                        if (distance < 0 && --machine.steps < 0) {
                            frame.pc = pc;
                            if (machine.pauses()) {
                                return PAUSED;
                            }
                        }
                    }
                    case Opcode.EQ -> {
                        int b = i >>> 23;
                        int c = i >>> 14 & 0x1ff;
                        Object left = b < 256 ? r[b] : k[b - 256];
                        Object right = c < 256 ? r[c] : k[c - 256];
                        boolean equal;
                        if (left == NUMBER && right == NUMBER) {
                            equal = (b < 256 ? n[b] : kn[b - 256]) == (c < 256 ? n[c] : kn[c - 256]);
                        } else if (left == right) {
                            equal = true;
                        } else {
                            frame.pc = pc;
                            equal = compare(frame, i);
                        }
                        pc = equal == (a != 0) ? jump(code, pc) : pc + 1;
                    }
                    case Opcode.LT -> {
                        int b = i >>> 23;
                        int c = i >>> 14 & 0x1ff;
                        boolean less;
                        if ((b < 256 ? r[b] : k[b - 256]) == NUMBER && (c < 256 ? r[c] : k[c - 256]) == NUMBER) {
                            less = (b < 256 ? n[b] : kn[b - 256]) < (c < 256 ? n[c] : kn[c - 256]);
                        } else {
                            frame.pc = pc;
                            less = compare(frame, i);
                        }
                        pc = less == (a != 0) ? jump(code, pc) : pc + 1;
                    }
                    case Opcode.LE -> {
                        int b = i >>> 23;
                        int c = i >>> 14 & 0x1ff;
                        boolean less;
                        if ((b < 256 ? r[b] : k[b - 256]) == NUMBER && (c < 256 ? r[c] : k[c - 256]) == NUMBER) {
                            less = (b < 256 ? n[b] : kn[b - 256]) <= (c < 256 ? n[c] : kn[c - 256]);
                        } else {
                            frame.pc = pc;
                            less = compare(frame, i);
                        }
                        pc = less == (a != 0) ? jump(code, pc) : pc + 1;
                    }
                    case Opcode.TEST -> {
                        if (Operations.isTrue(r[a]) == ((i & 0x1ff << 14) != 0)) {
                            pc = jump(code, pc);
                        } else {
                            pc++;
                        }
                    }
                    case Opcode.TESTSET -> {
                        int b = i >>> 23;
                        if (Operations.isTrue(r[b]) == ((i & 0x1ff << 14) != 0)) {
                            r[a] = r[b];
                            n[a] = n[b];
                            pc = jump(code, pc);
                        } else {
                            pc++;
                        }
                    }
                    case Opcode.CALL, Opcode.TAILCALL -> {
                        if (--machine.steps < 0) {
                            frame.pc = pc - 1;
                            if (machine.pauses()) {
                                return PAUSED;
                            }
                        }
                        int b = i >>> 23;
                        int count = b == 0 ? frame.top - a - 1 : b - 1;
                        frame.pc = pc;
                        if (r[a] instanceof Closure called) {
                            if ((i & 0x3f) == Opcode.CALL) {
                                push(on, called, Frame.Caller.CODE).arguments(r, n, a + 1, count);
                            } else {
                                tailCall(on, frame, called, a, count);
                            }
                            continue frames;
                        }
                        if (callOther(on, frame, a, count)) {
                            return YIELDED;
                        }
                        continue frames;
                    }
                    case Opcode.RETURN -> {
                        int b = i >>> 23;
                        if (returned(on, frame, a, b == 0 ? frame.top - a : b - 1)) {
                            return ENDED;
                        }
                        continue frames;
                    }
                    case Opcode.FORLOOP -> {
                        double step = n[a + 2];
                        double index = n[a] + step;
                        double limit = n[a + 1];
                        if (step > 0 ? index <= limit : limit <= index) {
                            pc += Opcode.sbx(i);
                            n[a] = index;
                            n[a + 3] = index;
                            if (r[a + 3] != NUMBER) {
                                r[a + 3] = NUMBER;
                            }
                            if (--machine.steps < 0) {
                                frame.pc = pc;
                                if (machine.pauses()) {
                                    return PAUSED;
                                }
                            }
                        }
                    }
                    case Opcode.FORPREP -> {
                        frame.pc = pc;
                        prepareLoop(frame, a);
                        pc += Opcode.sbx(i);
                    }
                    case Opcode.TFORLOOP -> {
                        frame.pc = pc;
                        if (next(frame, a, i >>> 14 & 0x1ff)) {
                            pc += 1 + Opcode.sbx(code[pc]);
                        } else {
                            pc++;
                        }
                        if (--machine.steps < 0) {
                            frame.pc = pc;
                            if (machine.pauses()) {
                                return PAUSED;
                            }
                        }
                    }
                    case Opcode.SETLIST -> {
                        int c = i >>> 14 & 0x1ff;
                        frame.pc = pc;
                        setList(frame, a, i >>> 23, c == 0 ? code[pc++] : c);
                    }
                    case Opcode.CLOSE -> frame.close(a);
                    case Opcode.CLOSURE -> {
                        frame.pc = pc;
                        closure(frame, i);
                        pc = frame.pc;
                    }
                    case Opcode.VARARG -> {
                        varargs(frame, a, (i >>> 23) - 1);
                        r = frame.refs;
                        n = frame.numbers;
                    }
                    case Opcode.LINE -> {
                        if (machine.pausesBefore(frame, --pc)) {
                            return PAUSED;
                        }
                    }
                    default -> throw new AssertionError(i);
                }
            }
        }
    }
}
