package io.clusterjar.lua;

import io.clusterjar.lua.compiler.LuaParser;
import io.clusterjar.lua.compiler.Prototype;
import io.clusterjar.lua.value.JavaFunction;
import io.clusterjar.lua.value.LuaError;
import io.clusterjar.lua.value.LuaFunction;
import io.clusterjar.lua.value.LuaString;
import io.clusterjar.lua.value.LuaTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A Lua VM that compiles and runs scripts under time and memory limits. It starts with no functions; the host adds
 * library tables to {@link #globals()}. Not thread-safe.
 */
public final class LuaVm {
    /** Backward jumps and calls between polls of the {@link ScriptSupervisor}. */
    private static final int STEPS_PER_POLL = 10_000;
    /** Bytes allocated between memory checks. */
    private static final long BYTES_PER_CHECK = 1 << 20;
    /** Maximum call depth. The reference implementation allows slightly more after a previous overflow. */
    static final int MAX_DEPTH = 16_384;
    /** Maximum nesting of calls made by Java functions or the VM ({@code LUAI_MAXCCALLS}). */
    static final int MAX_NESTED = 200;

    /** The error value when error handling itself fails. */
    static final LuaString ERROR_IN_HANDLING = LuaString.of("error in error handling");

    private final LuaTable globals = new LuaTable();
    private final LuaOperations operations = new LuaOperations(this);
    private final ErrorHandling errors = new ErrorHandling(this);
    private final Interpreter interpreter = new Interpreter(this);
    private final BaseLibrary base = new BaseLibrary(this);
    private final Coroutine main = new Coroutine(null);
    private final CoroutineLibrary coroutines = new CoroutineLibrary(this, main);
    private ScriptSupervisor supervisor = ScriptSupervisor.NONE;
    private @Nullable LineHook lineHook;
    private @Nullable LuaTable stringMetatable;
    private @Nullable Function<@Nullable Object, @Nullable Object[]> pcallResults;
    private Coroutine running = main;
    /** The number of interpreter loops on the Java stack. The VM can pause only when it is 1. */
    private int interpreters;

    int steps = STEPS_PER_POLL;
    /** True if the last poll came where the VM could not pause, so it must be repeated. */
    private boolean pollPending;

    private long uncheckedBytes;

    public LuaVm() {
        reset();
    }

    public void setSupervisor(ScriptSupervisor newSupervisor) {
        supervisor = newSupervisor;
    }

    /** Installs a line hook for all functions compiled from now on. */
    public void setLineListener(LineListener listener) {
        lineHook = new LineHook(listener);
    }

    public LuaTable globals() {
        return globals;
    }

    /** Returns a new table with the basic functions. */
    public LuaTable baseFunctions() {
        return base.open();
    }

    /** Returns a new table with the {@code coroutine} library. */
    public LuaTable coroutineFunctions() {
        return coroutines.open();
    }

    /** Returns the metatable shared by all strings, or null. */
    public @Nullable LuaTable stringMetatable() {
        return stringMetatable;
    }

    public void stringMetatable(@Nullable LuaTable table) {
        stringMetatable = table;
    }

    /**
     * Customises {@code pcall}, as Redis does. On an error it returns the values from {@code results}, and it does not
     * check for a missing argument before the call.
     */
    public void pcallResults(Function<@Nullable Object, @Nullable Object[]> results) {
        pcallResults = results;
    }

    /** Returns the results of {@code pcall} for an error. */
    @Nullable
    Object[] pcallResults(@Nullable Object error) {
        return pcallResults == null ? new Object[] {false, error} : pcallResults.apply(error);
    }

    boolean hasCustomPcall() {
        return pcallResults != null;
    }

    /** Returns {@code table[key]}, calling an {@code __index} metamethod if necessary. */
    public @Nullable Object index(LuaTable table, Object key) {
        return operations.index(table, key, LuaOperations.NO_REGISTER);
    }

    /**
     * Compiles a chunk.
     *
     * @param name the chunk name for messages: {@code @file}, {@code =name} or the source text
     * @throws LuaError for a syntax error
     */
    public LuaFunction load(LuaString name, LuaString source) {
        trackAllocation(16L * source.length());
        return function(name, LuaParser.compile(name, source, running.totalNested()));
    }

    /** Compiles a chunk that is supplied piece by piece. An empty piece ends it. */
    LuaFunction load(LuaString name, Supplier<LuaString> pieces) {
        Supplier<byte[]> tracked = () -> {
            LuaString piece = pieces.get();
            trackAllocation(16L * piece.length());
            return piece.bytes();
        };
        return function(name, LuaParser.compile(name, tracked, running.totalNested()));
    }

    private LuaFunction function(LuaString name, Prototype compiled) {
        return new Closure(new LinkedPrototype(compiled, name, lineHook != null), globals);
    }

    /**
     * Runs a function to completion.
     *
     * @throws LuaError for an uncaught error
     * @throws ScriptAbortedException if the {@link ScriptSupervisor} aborts the script
     */
    public @Nullable Object[] call(LuaFunction function, @Nullable Object... arguments) {
        return invoke(function, arguments);
    }

    /** Like {@link #call}, but for use while an {@link LuaExecution} is paused. The paused execution is unaffected. */
    public @Nullable Object[] callWhilePaused(LuaFunction function, @Nullable Object... arguments) {
        Coroutine paused = running;
        Coroutine temporary = new Coroutine(null);
        temporary.status = Coroutine.Status.RUNNING;
        running = temporary;
        try {
            return invoke(function, arguments);
        } finally {
            running = paused;
            interpreters = 0;
        }
    }

    /** Creates a call that {@link ScriptSupervisor#shouldPause} can pause. {@link LuaExecution#resume()} starts it. */
    public LuaExecution start(LuaFunction function, @Nullable Object... arguments) {
        return new LuaExecution(this, function, arguments);
    }

    /** Returns the current source and line, for reporting an aborted script. */
    public LuaError.SourcePosition position() {
        CallFrame frame = running.top;
        return frame == null ? LuaError.IN_JAVA : new LuaError.SourcePosition(frame.closure.code.source, frame.line());
    }

    /** Returns the Lua call stack of a paused VM, innermost first. */
    public List<StackLevel> stack() {
        List<StackLevel> levels = new ArrayList<>();
        CallFrame above = null;
        for (CallFrame frame = running.top; frame != null; frame = frame.below) {
            levels.add(StackLevel.of(frame, above == null));
            above = frame;
        }
        return levels;
    }

    /** Discards all execution state, after a script was aborted. */
    public void reset() {
        running = main;
        main.status = Coroutine.Status.RUNNING;
        main.top = null;
        main.depth = 0;
        main.nested = 0;
        main.maxDepth = MAX_DEPTH;
        main.protectedCall = null;
        main.javaCalls = 0;
        interpreters = 0;
        steps = STEPS_PER_POLL;
        pollPending = false;
    }

    LuaOperations operations() {
        return operations;
    }

    Interpreter interpreter() {
        return interpreter;
    }

    ErrorHandling errors() {
        return errors;
    }

    BaseLibrary base() {
        return base;
    }

    CoroutineLibrary coroutines() {
        return coroutines;
    }

    Coroutine running() {
        return running;
    }

    void running(Coroutine coroutine) {
        running = coroutine;
    }

    /** Records a nested entry into the interpreter loop. */
    void enter() {
        if (++interpreters > 2 * MAX_NESTED) {
            interpreters--;
            throw operations.error("C stack overflow");
        }
    }

    void leave() {
        interpreters--;
    }

    /** Calls any value, honouring {@code __call}. */
    @Nullable
    Object[] invoke(@Nullable Object function, @Nullable Object... arguments) {
        consumeSteps(1);
        Coroutine thread = running;
        int nested = thread.nested;
        enterNested(thread);
        try {
            @Nullable Object[] results = interpreter.call(thread, function, arguments);
            if (thread.javaCalls == 0) {
                onCalleeReturned();
            }
            return results;
        } finally {
            thread.nested = nested;
        }
    }

    /** Counts a call made by Java code or the VM. The handler of the resulting overflow error gets some extra depth. */
    void enterNested(Coroutine thread) {
        int nested = thread.totalNested() + 1;
        if (nested == MAX_NESTED) {
            throw operations.error("C stack overflow");
        } else if (nested >= MAX_NESTED + MAX_NESTED / 8) {
            throw LuaError.handled(ERROR_IN_HANDLING);
        }
        thread.nested++;
    }

    /** Calls a Java function with boxed arguments. */
    @Nullable
    Object[] invokeJava(JavaFunction function, @Nullable Object[] arguments) {
        @Nullable Object[] refs = new Object[arguments.length];
        double[] numbers = new double[arguments.length];
        for (int i = 0; i < arguments.length; i++) {
            CallFrame.put(refs, numbers, i, arguments[i]);
        }
        int javaCalls = running.javaCalls;
        boolean inJava = javaCalls > 0;
        CallFrame caller = inJava ? null : running.top; // an instruction is calling a metamethod
        JavaCall call = new JavaCall(this, caller, refs, numbers, 0, arguments.length);
        running.javaCalls = javaCalls + 1;
        try {
            function.call(call);
        } catch (LuaError error) {
            if (inJava) {
                error.initPosition(LuaError.IN_JAVA);
            }
            throw error;
        }
        running.javaCalls = javaCalls;
        return call.allResults();
    }

    void trackAllocation(long bytes) {
        uncheckedBytes += bytes;
        if (uncheckedBytes >= BYTES_PER_CHECK) {
            long all = uncheckedBytes;
            uncheckedBytes = 0;
            if (!supervisor.canAllocate(all)) {
                throw LuaError.noMemory();
            }
        }
    }

    void consumeSteps(int count) {
        steps -= count;
        if (steps < 0) {
            steps = STEPS_PER_POLL;
            pollPending = true;
            supervisor.shouldPause(false);
        }
    }

    /** Polls the {@link ScriptSupervisor} when the step budget is used up. Returns true to pause. */
    boolean shouldPause() {
        steps = STEPS_PER_POLL;
        boolean canPause = interpreters == 1;
        pollPending = !canPause;
        return supervisor.shouldPause(canPause) && canPause;
    }

    void requestPoll() {
        pollPending = true;
    }

    /**
     * Called when an unpausable callee returns. If a poll was missed there, forces one at the next jump or call.
     * Otherwise a loop that spends its time in such callees would never pause.
     */
    void onCalleeReturned() {
        if (pollPending && interpreters == 1) {
            pollPending = false;
            steps = 0;
        }
    }

    /** Runs the line hook for the instruction at {@code pc}. Returns true to pause. */
    boolean beforeInstruction(CallFrame frame, int pc) {
        return Objects.requireNonNull(lineHook).beforeInstruction(frame, pc, interpreters == 1);
    }

    /** Returns the position prefix for a stack level, counted from the running Java function ({@code luaL_where}). */
    String where(int level) {
        int left = level - running.javaCalls;
        if (left < 0) {
            return ""; // a Java function has no position
        }
        for (CallFrame frame = running.top; frame != null; frame = frame.below) {
            if (left == 0) {
                return frame.where();
            }
            left -= 1 + frame.tailCalls + frame.javaCalls;
            if (left < 0) {
                return "";
            }
        }
        return "";
    }
}
