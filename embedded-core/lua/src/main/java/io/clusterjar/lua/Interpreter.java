package io.clusterjar.lua;

import static io.clusterjar.lua.CallFrame.NUMBER;

import io.clusterjar.lua.compiler.Opcode;
import io.clusterjar.lua.value.JavaFunction;
import io.clusterjar.lua.value.LuaError;
import io.clusterjar.lua.value.LuaTable;
import org.jspecify.annotations.Nullable;

/**
 * The bytecode interpreter ({@code lvm.c}). {@link #execute} is one loop over all frames of a coroutine, so calls
 * between Lua functions, including {@code pcall}, do not use the Java stack. Simple instructions are in {@link InstructionLoop}, and slow paths in {@link LuaOperations}.
 */
final class Interpreter {
    /** Results of {@link #execute}. */
    private static final int ENDED = 0;

    private static final int YIELDED = 1;
    private static final int PAUSED = 2;
    /** The result of an instruction after which {@link #execute} continues. */
    private static final int RUNNING = 3;

    private final LuaVm lua;
    private final LuaOperations operations;
    private final InstructionLoop loop;

    Interpreter(LuaVm lua) {
        this.lua = lua;
        operations = lua.operations();
        loop = new InstructionLoop(lua, this);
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
            } catch (StackOverflowError _) {
                recover(thread, entry, new LuaError("stack overflow"));
            } catch (OutOfMemoryError _) {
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
    boolean nextIteration(CallFrame frame, int a, int count) {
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

    // ---- instructions kept out of the inner loop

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

    /** Runs the top frame and its callees and callers. Returns {@link #ENDED}, {@link #YIELDED} or {@link #PAUSED}. */
    private int execute(Coroutine thread) {
        int outcome;
        do {
            CallFrame frame = thread.top;
            assert frame != null;
            int instruction = loop.run(frame);
            if (lua.steps < 0 && shouldPause(frame, instruction)) {
                return PAUSED;
            }
            outcome = complete(thread, frame, instruction);
        } while (outcome == RUNNING);
        return outcome;
    }

    /** Polls the supervisor. A script pauses after a jump, but before a call. */
    private boolean shouldPause(CallFrame frame, int instruction) {
        int opcode = Opcode.of(instruction);
        int unexecuted = opcode == Opcode.CALL || opcode == Opcode.TAILCALL ? 1 : 0;
        frame.pc -= unexecuted;
        if (lua.shouldPause()) {
            return true;
        }
        frame.pc += unexecuted;
        return false;
    }

    /** Executes the instruction at which the inner loop stopped. Returns {@link #RUNNING} or the final outcome. */
    private int complete(Coroutine thread, CallFrame frame, int i) {
        int a = i >>> 6 & 0xff;
        int b = i >>> 23;
        int c = i >>> 14 & 0x1ff;
        switch (i & 0x3f) {
            case Opcode.CALL, Opcode.TAILCALL -> {
                int count = b == 0 ? frame.top - a - 1 : b - 1;
                if (!(frame.refs[a] instanceof Closure callee)) {
                    return callOther(thread, frame, a, count) ? YIELDED : RUNNING;
                } else if ((i & 0x3f) == Opcode.CALL) {
                    push(thread, callee, CallFrame.CallOrigin.CODE)
                            .setArguments(frame.refs, frame.numbers, a + 1, count);
                } else {
                    tailCall(thread, frame, callee, a, count);
                }
            }
            case Opcode.RETURN -> {
                return onReturn(thread, frame, a, b == 0 ? frame.top - a : b - 1) ? ENDED : RUNNING;
            }
            case Opcode.CONCAT -> frame.set(a, operations.concat(frame, b, c));
            case Opcode.NEWTABLE -> {
                frame.refs[a] = new LuaTable(Opcode.fromFloatingByte(b), Opcode.fromFloatingByte(c));
                lua.trackAllocation(64);
            }
            case Opcode.SETLIST -> setList(frame, a, b, c == 0 ? frame.closure.code.instructions[frame.pc++] : c);
            case Opcode.SETGLOBAL ->
                operations.setIndex(
                        frame.closure.globals,
                        frame.closure.code.constants[Opcode.bx(i)],
                        frame.get(a),
                        LuaOperations.NO_REGISTER);
            case Opcode.FORPREP -> {
                prepareLoop(frame, a);
                NumericLoop numeric = frame.closure.code.numericLoopAt(frame.pc);
                if (numeric == null || !numeric.enter(frame)) {
                    frame.pc += Opcode.sbx(i);
                } else if (numeric.run(lua, frame)) {
                    return PAUSED;
                }
            }
            case Opcode.CLOSE -> frame.closeUpvalues(a);
            case Opcode.CLOSURE -> createClosure(frame, i);
            case Opcode.VARARG -> varargs(frame, a, b - 1);
            case Opcode.LINE -> {
                return PAUSED;
            }
            default -> {
                assert (i & 0x3f) == Opcode.JMP || (i & 0x3f) == Opcode.FORLOOP || (i & 0x3f) == Opcode.TFORLOOP : i;
            }
        }
        return RUNNING;
    }
}
