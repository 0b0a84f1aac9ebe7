package io.clusterjar.lua;

import static io.clusterjar.lua.CallFrame.NUMBER;

import io.clusterjar.lua.compiler.Opcode;
import io.clusterjar.lua.value.JavaFunction;
import io.clusterjar.lua.value.LuaError;
import io.clusterjar.lua.value.LuaString;
import io.clusterjar.lua.value.LuaTable;
import org.jspecify.annotations.Nullable;

/**
 * The bytecode interpreter ({@code lvm.c}). {@link #execute} is one loop over all frames of a coroutine, so calls
 * between Lua functions, including {@code pcall}, do not use the Java stack. Slow paths are in {@link LuaOperations}.
 */
final class Interpreter {
    /** Results of {@link #execute}. */
    private static final int ENDED = 0;

    private static final int YIELDED = 1;
    private static final int PAUSED = 2;

    private final LuaVm lua;
    private final LuaOperations operations;

    Interpreter(LuaVm lua) {
        this.lua = lua;
        operations = lua.operations();
    }

    // ---- entry points

    /** Calls a value on behalf of a Java function. The call cannot pause. */
    @Nullable
    Object[] call(Coroutine thread, @Nullable Object function, @Nullable Object[] arguments) {
        if (function instanceof JavaFunction java) {
            return lua.invokeJava(java, arguments);
        }
        if (!(function instanceof Closure closure)) {
            Object handler = operations.callHandler(function, LuaOperations.NO_REGISTER);
            @Nullable Object[] withSelf = new Object[arguments.length + 1];
            withSelf[0] = function;
            System.arraycopy(arguments, 0, withSelf, 1, arguments.length);
            return call(thread, handler, withSelf);
        }
        int javaCalls = thread.javaCalls;
        thread.javaCalls = 0;
        lua.enter();
        CallFrame below = thread.top;
        int depth = thread.depth;
        try {
            CallFrame frame =
                    push(thread, closure, javaCalls > 0 ? CallFrame.CallOrigin.JAVA : CallFrame.CallOrigin.VM);
            frame.javaCalls = javaCalls;
            passArguments(frame, arguments);
            int outcome = run(thread, frame);
            assert outcome == ENDED;
            return thread.results;
        } catch (OutOfMemoryError e) { // recovery did not run; restore the frame for whichever caller catches this
            thread.top = below;
            thread.depth = depth;
            throw e;
        } finally {
            lua.leave();
            thread.javaCalls = javaCalls;
        }
    }

    private static void passArguments(CallFrame frame, @Nullable Object[] arguments) {
        @Nullable Object[] refs = new Object[arguments.length];
        double[] numbers = new double[arguments.length];
        for (int i = 0; i < arguments.length; i++) {
            CallFrame.put(refs, numbers, i, arguments[i]);
        }
        frame.setArguments(refs, numbers, 0, arguments.length);
    }

    /** Starts a call that can pause. Returns true if it has ended. */
    boolean start(Coroutine thread, Object function, @Nullable Object[] arguments) {
        if (!(function instanceof Closure closure)) {
            thread.results = call(thread, function, arguments);
            return true;
        }
        passArguments(push(thread, closure, CallFrame.CallOrigin.JAVA), arguments);
        return proceed(thread);
    }

    /** Continues a paused call. Returns true if it has ended. */
    boolean proceed(Coroutine thread) {
        lua.enter();
        try {
            return run(thread, null) == ENDED;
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
            passArguments(push(coroutine, closure, CallFrame.CallOrigin.JAVA), arguments);
        } else {
            CallFrame top = coroutine.top;
            assert top != null;
            storeResults(top, arguments);
        }
        return proceed(coroutine);
    }

    /**
     * Returns the next pc for a test whose jump at {@code pc} is taken. A backward jump is left to the JMP instruction,
     * which counts a step; otherwise such a loop would never pause.
     */
    private static int jump(int[] code, int pc) {
        int distance = Opcode.sbx(code[pc]);
        return distance < 0 ? pc : pc + 1 + distance;
    }

    private CallFrame push(Coroutine thread, Closure closure, CallFrame.CallOrigin caller) {
        int depth = thread.depth + (caller == CallFrame.CallOrigin.CODE || caller == CallFrame.CallOrigin.VM ? 1 : 2);
        if (depth > thread.maxDepth) {
            throw lua.errors().stackOverflow(thread);
        }
        CallFrame frame = new CallFrame(closure, thread.top, caller);
        frame.depth = thread.depth;
        thread.depth = depth;
        frame.nested = thread.nested;
        thread.top = frame;
        return frame;
    }

    /** Executes with error recovery. Errors unwind down to {@code entry}, or through all frames if it is null. */
    private int run(Coroutine thread, @Nullable CallFrame entry) {
        while (true) {
            try {
                return execute(thread);
            } catch (LuaError error) {
                recover(thread, entry, error);
            } catch (StackOverflowError e) {
                recover(thread, entry, new LuaError("stack overflow"));
            } catch (OutOfMemoryError e) {
                recover(thread, entry, LuaError.noMemory());
            }
        }
    }

    /** Unwinds to the nearest protected call and sets its results. Rethrows the error if there is none. */
    private void recover(Coroutine thread, @Nullable CallFrame entry, LuaError raised) {
        CallFrame frame = thread.top;
        if (frame != null && raised.position() == null) {
            raised.initPosition(new LuaError.SourcePosition(frame.closure.code.source, frame.line()));
        }
        LuaError error = lua.errors().applyHandler(thread, raised);
        thread.maxDepth = LuaVm.MAX_DEPTH;
        thread.javaCalls = 0;
        while (frame != null) {
            frame.closeUpvalues(0);
            thread.top = frame.below;
            thread.depth = frame.depth;
            thread.nested = frame.nested;
            if (frame.origin == CallFrame.CallOrigin.PCALL || frame.origin == CallFrame.CallOrigin.XPCALL) {
                assert frame.below != null;
                thread.nested--;
                Object value = error.value();
                @Nullable Object[] values = {false, value};
                if (frame.origin == CallFrame.CallOrigin.PCALL) {
                    try {
                        values = lua.pcallResults(value);
                    } catch (LuaError handlerError) { // raised by a metamethod of the error value
                        recover(thread, entry, handlerError);
                        return;
                    }
                }
                storeResults(frame.below, values);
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
    private static void storeResults(CallFrame frame, @Nullable Object[] values) {
        int to = expectedResults(frame, values.length);
        int a = Opcode.a(frame.closure.code.instructions[frame.pc - 1]);
        for (int i = 0; i < to; i++) {
            frame.set(a + i, i < values.length ? values[i] : null);
        }
    }

    /** Returns the number of results that the frame's current call expects, and reserves registers for them. */
    private static int expectedResults(CallFrame frame, int given) {
        int instruction = frame.closure.code.instructions[frame.pc - 1];
        int expected = Opcode.c(instruction) - 1;
        if (expected >= 0) {
            return expected;
        }
        int a = Opcode.a(instruction);
        frame.reserve(a + given);
        frame.top = a + given;
        return given;
    }

    private static void storeResults(CallFrame frame, @Nullable Object[] from, double[] numbers, int at, int count) {
        int expected = expectedResults(frame, count);
        int a = Opcode.a(frame.closure.code.instructions[frame.pc - 1]);
        int given = Math.min(expected, count);
        for (int i = 0; i < given; i++) {
            frame.refs[a + i] = from[at + i];
            frame.numbers[a + i] = numbers[at + i];
        }
        for (int i = given; i < expected; i++) {
            frame.refs[a + i] = null;
        }
    }

    /** Pops a frame and passes its results to the caller. Returns true if the caller is Java code. */
    private boolean onReturn(Coroutine thread, CallFrame frame, int at, int count) {
        if (frame.openUpvalues != null) {
            frame.closeUpvalues(0);
        }
        CallFrame below = frame.below;
        thread.top = below;
        thread.depth = frame.depth;
        if (frame.origin == CallFrame.CallOrigin.CODE) {
            assert below != null;
            storeResults(below, frame.refs, frame.numbers, at, count);
            return false;
        }
        boolean isProtected = frame.origin == CallFrame.CallOrigin.PCALL || frame.origin == CallFrame.CallOrigin.XPCALL;
        int first = isProtected ? 1 : 0;
        @Nullable Object[] values = new Object[count + first];
        for (int i = 0; i < count; i++) {
            values[first + i] = frame.get(at + i);
        }
        if (!isProtected) {
            thread.results = values;
            return true;
        }
        assert below != null;
        values[0] = true;
        thread.nested = frame.nested - 1;
        storeResults(below, values);
        return false;
    }

    /** Calls register {@code a}, which is not a Lua closure. Returns true if the call yields. */
    private boolean callOther(Coroutine thread, CallFrame frame, int a, int count) {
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
                    tailCall(thread, frame, closure, a, count + 1);
                } else {
                    push(thread, closure, CallFrame.CallOrigin.CODE)
                            .setArguments(frame.refs, frame.numbers, a + 1, count + 1);
                }
                return false;
            }
            return callOther(thread, frame, a, count + 1);
        }
        BaseLibrary base = lua.base();
        boolean canNest =
                thread.totalNested() + 1 < LuaVm.MAX_NESTED; // otherwise the Java pcall raises and catches the overflow
        if (java == base.pcall && canNest && count > 0 && frame.refs[a + 1] instanceof Closure closure) {
            thread.nested++;
            push(thread, closure, CallFrame.CallOrigin.PCALL).setArguments(frame.refs, frame.numbers, a + 2, count - 1);
            return false;
        } else if (java == base.xpcall && canNest && count > 1 && frame.refs[a + 1] instanceof Closure closure) {
            thread.nested++;
            CallFrame callee = push(thread, closure, CallFrame.CallOrigin.XPCALL);
            callee.handler = frame.get(a + 2);
            callee.setArguments(frame.refs, frame.numbers, a, 0);
            return false;
        }
        JavaCall call = callJava(thread, frame, java, a + 1, count);
        if (java == lua.coroutines().yield) {
            thread.results = call.results;
            return true;
        }
        if (!call.single) {
            storeResults(frame, call.results);
        } else if (expectedResults(frame, 1) > 0) {
            frame.refs[a] = call.result;
            frame.numbers[a] = call.number;
            int expected = Opcode.c(frame.closure.code.instructions[frame.pc - 1]) - 1;
            for (int i = 1; i < expected; i++) {
                frame.refs[a + i] = null;
            }
        }
        return false;
    }

    private JavaCall callJava(Coroutine thread, CallFrame frame, JavaFunction function, int at, int count) {
        if (thread.depth >= thread.maxDepth) {
            throw lua.errors().stackOverflow(thread);
        }
        JavaCall call = new JavaCall(lua, frame, frame.refs, frame.numbers, at, count);
        thread.javaCalls = 1;
        function.call(call);
        thread.javaCalls = 0;
        lua.onCalleeReturned();
        return call;
    }

    private void tailCall(Coroutine thread, CallFrame frame, Closure closure, int a, int count) {
        CallFrame next = new CallFrame(closure, frame.below, frame.origin);
        next.depth = frame.depth;
        next.nested = frame.nested;
        next.handler = frame.handler;
        next.tailCalls = frame.tailCalls + 1;
        next.javaCalls = frame.javaCalls;
        next.setArguments(frame.refs, frame.numbers, a + 1, count);
        frame.closeUpvalues(0);
        thread.top = next;
    }

    /** Calls the iterator of a generic {@code for}. Returns false at the end of the loop. */
    private boolean nextIteration(CallFrame frame, int a, int count) {
        @Nullable Object[] refs = frame.refs;
        @Nullable Object[] values;
        if (refs[a] instanceof JavaFunction java) {
            Coroutine thread = lua.running();
            lua.enterNested(thread); // an iterator cannot yield
            if (java == lua.base().next && refs[a + 1] instanceof LuaTable table) { // pairs(t)
                thread.nested--;
                return nextPair(frame, table, a, count);
            }
            values = callJava(thread, frame, java, a + 1, 2).allResults();
            thread.nested--;
        } else {
            if (!(refs[a] instanceof Closure)) {
                Coroutine thread = lua.running();
                lua.enterNested(thread); // a stack overflow takes precedence over a type error
                operations.callHandler(frame.get(a), a + 3); // the error names the register that Lua calls from
                thread.nested--;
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
    private static boolean nextPair(CallFrame frame, LuaTable table, int a, int count) {
        @Nullable Object[] refs = frame.refs;
        double[] numbers = frame.numbers;
        Object key = refs[a + 2];
        int slot = key == null
                ? table.nextSlot(null)
                : table.nextSlot((int) numbers[a + 1], key == NUMBER ? null : key, numbers[a + 2]);
        if (slot < 0) {
            return false;
        }
        numbers[a + 1] = slot;
        if (table.isArraySlot(slot)) {
            refs[a + 2] = NUMBER;
            numbers[a + 2] = slot + 1;
        } else {
            frame.set(a + 2, table.keyAt(slot));
        }
        refs[a + 3] = refs[a + 2];
        numbers[a + 3] = numbers[a + 2];
        if (count > 1) {
            frame.set(a + 4, table.valueAt(slot));
            for (int i = 2; i < count; i++) {
                refs[a + 3 + i] = null;
            }
        }
        return true;
    }

    // ---- instructions kept out of the main loop

    private void prepareLoop(CallFrame frame, int a) {
        convertLoopOperand(frame, a, "initial value");
        convertLoopOperand(frame, a + 1, "limit");
        convertLoopOperand(frame, a + 2, "step");
        frame.numbers[a] -= frame.numbers[a + 2];
    }

    private void convertLoopOperand(CallFrame frame, int register, String name) {
        if (frame.refs[register] != NUMBER) {
            Double number = LuaOperations.number(frame.refs[register]);
            if (number == null) {
                throw operations.error("'for' " + name + " must be a number");
            }
            frame.set(register, number);
        }
    }

    private void createClosure(CallFrame frame, int instruction) {
        LinkedPrototype code = frame.closure.code.functions[Opcode.bx(instruction)];
        Closure closure = new Closure(code, frame.closure.globals);
        lua.trackAllocation(64);
        for (int i = 0; i < closure.upvalues.length; i++) {
            int source = frame.closure.code.instructions[frame.pc++];
            int b = Opcode.b(source);
            closure.upvalues[i] = Opcode.of(source) == Opcode.MOVE ? frame.findUpvalue(b) : frame.closure.upvalues[b];
        }
        frame.refs[Opcode.a(instruction)] = closure;
    }

    private void varargs(CallFrame frame, int a, int expected) {
        @Nullable Object[] values = frame.varargs;
        int count = expected;
        if (expected < 0) {
            count = values.length;
            frame.reserve(a + count);
            frame.top = a + count;
        }
        for (int i = 0; i < count; i++) {
            frame.set(a + i, i < values.length ? values[i] : null);
        }
    }

    private void setList(CallFrame frame, int a, int b, int batch) {
        LuaTable table = (LuaTable) java.util.Objects.requireNonNull(frame.refs[a]);
        int count = b == 0 ? frame.top - a - 1 : b;
        int before = (batch - 1) * Opcode.FIELDS_PER_FLUSH;
        lua.trackAllocation(16L * count);
        table.reserve(before + count);
        for (int i = count; i > 0; i--) {
            table.set(before + i, frame.get(a + i));
        }
    }

    private boolean compare(CallFrame frame, int instruction) {
        Object left = frame.operand(Opcode.b(instruction));
        Object right = frame.operand(Opcode.c(instruction));
        return switch (Opcode.of(instruction)) {
            case Opcode.EQ -> operations.equal(left, right);
            case Opcode.LT -> operations.less(left, right);
            default -> operations.lessOrEqual(left, right);
        };
    }

    /** Runs the top frame and its callees and callers. Returns {@link #ENDED}, {@link #YIELDED} or {@link #PAUSED}. */
    private int execute(Coroutine thread) {
        LuaVm vm = lua;
        frames:
        while (true) {
            CallFrame frame = thread.top;
            assert frame != null;
            Closure closure = frame.closure;
            LinkedPrototype compiled = closure.code;
            int[] code = compiled.executable;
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
                            value = operations.index(closure.globals, name, LuaOperations.NO_REGISTER);
                        }
                        CallFrame.put(r, n, a, value);
                    }
                    case Opcode.SETGLOBAL -> {
                        frame.pc = pc;
                        operations.setIndex(
                                closure.globals, k[i >>> 14], CallFrame.get(r, n, a), LuaOperations.NO_REGISTER);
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
                        CallFrame.put(r, n, a, value);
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
                        vm.trackAllocation(64);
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
                            CallFrame.put(r, n, a, operations.arithmetic(frame, i));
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
                            CallFrame.put(r, n, a, operations.arithmetic(frame, i));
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
                            CallFrame.put(r, n, a, operations.arithmetic(frame, i));
                        }
                    }
                    case Opcode.DIV, Opcode.MOD, Opcode.POW -> {
                        int b = i >>> 23;
                        int c = i >>> 14 & 0x1ff;
                        if ((b < 256 ? r[b] : k[b - 256]) == NUMBER && (c < 256 ? r[c] : k[c - 256]) == NUMBER) {
                            n[a] = LuaOperations.calculate(
                                    i & 0x3f, b < 256 ? n[b] : kn[b - 256], c < 256 ? n[c] : kn[c - 256]);
                            if (r[a] != NUMBER) {
                                r[a] = NUMBER;
                            }
                        } else {
                            frame.pc = pc;
                            CallFrame.put(r, n, a, operations.arithmetic(frame, i));
                        }
                    }
                    case Opcode.UNM -> {
                        frame.pc = pc;
                        CallFrame.put(r, n, a, operations.minus(frame.get(i >>> 23), i >>> 23));
                    }
                    case Opcode.NOT -> r[a] = !LuaOperations.isTrue(r[i >>> 23]);
                    case Opcode.LEN -> {
                        frame.pc = pc;
                        CallFrame.put(r, n, a, operations.length(frame.get(i >>> 23), i >>> 23));
                    }
                    case Opcode.CONCAT -> {
                        frame.pc = pc;
                        CallFrame.put(r, n, a, operations.concat(frame, i >>> 23, i >>> 14 & 0x1ff));
                    }
                    case Opcode.JMP -> {
                        int distance = Opcode.sbx(i);
                        pc += distance;
                        if (distance < 0 && --vm.steps < 0) {
                            frame.pc = pc;
                            if (vm.shouldPause()) {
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
                        if (LuaOperations.isTrue(r[a]) == ((i & 0x1ff << 14) != 0)) {
                            pc = jump(code, pc);
                        } else {
                            pc++;
                        }
                    }
                    case Opcode.TESTSET -> {
                        int b = i >>> 23;
                        if (LuaOperations.isTrue(r[b]) == ((i & 0x1ff << 14) != 0)) {
                            r[a] = r[b];
                            n[a] = n[b];
                            pc = jump(code, pc);
                        } else {
                            pc++;
                        }
                    }
                    case Opcode.CALL, Opcode.TAILCALL -> {
                        if (--vm.steps < 0) {
                            frame.pc = pc - 1;
                            if (vm.shouldPause()) {
                                return PAUSED;
                            }
                        }
                        int b = i >>> 23;
                        int count = b == 0 ? frame.top - a - 1 : b - 1;
                        frame.pc = pc;
                        if (r[a] instanceof Closure callee) {
                            if ((i & 0x3f) == Opcode.CALL) {
                                push(thread, callee, CallFrame.CallOrigin.CODE).setArguments(r, n, a + 1, count);
                            } else {
                                tailCall(thread, frame, callee, a, count);
                            }
                            continue frames;
                        }
                        if (callOther(thread, frame, a, count)) {
                            return YIELDED;
                        }
                        continue frames;
                    }
                    case Opcode.RETURN -> {
                        int b = i >>> 23;
                        if (onReturn(thread, frame, a, b == 0 ? frame.top - a : b - 1)) {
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
                            if (--vm.steps < 0) {
                                frame.pc = pc;
                                if (vm.shouldPause()) {
                                    return PAUSED;
                                }
                            }
                        }
                    }
                    case Opcode.FORPREP -> {
                        frame.pc = pc;
                        prepareLoop(frame, a);
                        NumericLoop loop = compiled.numericLoopAt(pc);
                        if (loop == null || !loop.enter(frame)) {
                            pc += Opcode.sbx(i);
                        } else if (loop.run(vm, frame)) {
                            return PAUSED;
                        } else {
                            pc = frame.pc;
                        }
                    }
                    case Opcode.TFORLOOP -> {
                        frame.pc = pc;
                        if (nextIteration(frame, a, i >>> 14 & 0x1ff)) {
                            pc += 1 + Opcode.sbx(code[pc]);
                        } else {
                            pc++;
                        }
                        if (--vm.steps < 0) {
                            frame.pc = pc;
                            if (vm.shouldPause()) {
                                return PAUSED;
                            }
                        }
                    }
                    case Opcode.SETLIST -> {
                        int c = i >>> 14 & 0x1ff;
                        frame.pc = pc;
                        setList(frame, a, i >>> 23, c == 0 ? code[pc++] : c);
                    }
                    case Opcode.CLOSE -> frame.closeUpvalues(a);
                    case Opcode.CLOSURE -> {
                        frame.pc = pc;
                        createClosure(frame, i);
                        pc = frame.pc;
                    }
                    case Opcode.VARARG -> {
                        varargs(frame, a, (i >>> 23) - 1);
                        r = frame.refs;
                        n = frame.numbers;
                    }
                    case Opcode.LINE -> {
                        if (vm.beforeInstruction(frame, --pc)) {
                            return PAUSED;
                        }
                    }
                    default -> throw new AssertionError(i);
                }
            }
        }
    }
}
