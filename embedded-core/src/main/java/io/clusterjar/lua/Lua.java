package io.clusterjar.lua;

import io.clusterjar.lua.compiler.Parser;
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
public final class Lua {
    /** Backward jumps and calls between polls of the {@link Watch}. */
    private static final int STEPS = 10_000;
    /** Bytes allocated between memory checks. */
    private static final long CLAIM_BYTES = 1 << 20;
    /** Maximum call depth. The reference implementation allows slightly more after a previous overflow. */
    static final int MAX_DEPTH = 16_384;
    /** Maximum nesting of calls made by Java functions or the VM ({@code LUAI_MAXCCALLS}). */
    static final int MAX_NESTED = 200;

    /** The error value when error handling itself fails. */
    static final LuaString ERROR_IN_HANDLING = LuaString.of("error in error handling");

    private final LuaTable globals = new LuaTable();
    private final Operations operations = new Operations(this);
    private final ErrorHandling errors = new ErrorHandling(this);
    private final Interpreter interpreter = new Interpreter(this);
    private final BaseLibrary base = new BaseLibrary(this);
    private final Coroutine main = new Coroutine(null);
    private final CoroutineLibrary coroutines = new CoroutineLibrary(this, main);
    private Watch watch = Watch.NONE;
    private @Nullable Lines lines;
    private @Nullable LuaTable stringMetatable;
    private @Nullable Function<@Nullable Object, @Nullable Object[]> caught;
    private Coroutine running = main;
    /** The number of interpreter loops on the Java stack. The VM can pause only when it is 1. */
    private int interpreters;

    int steps = STEPS;
    /** True if the last poll came where the VM could not pause, so it must be repeated. */
    private boolean isPauseDue;

    private long claimed;

    public Lua() {
        reset();
    }

    public void watch(Watch newWatch) {
        watch = newWatch;
    }

    /** Installs a line hook for all functions compiled from now on. */
    public void listen(LineListener listener) {
        lines = new Lines(listener);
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
    public void caught(Function<@Nullable Object, @Nullable Object[]> results) {
        caught = results;
    }

    /** Returns the results of {@code pcall} for an error. */
    @Nullable
    Object[] caught(@Nullable Object error) {
        return caught == null ? new Object[] {false, error} : caught.apply(error);
    }

    boolean hasOwnPcall() {
        return caught != null;
    }

    /** Returns {@code table[key]}, calling an {@code __index} metamethod if necessary. */
    public @Nullable Object index(LuaTable table, Object key) {
        return operations.index(table, key, Operations.NOWHERE);
    }


    /**
     * Compiles a chunk.
     *
     * @param name the chunk name for messages: {@code @file}, {@code =name} or the source text
     * @throws LuaError for a syntax error
     */
    public LuaFunction load(LuaString name, LuaString source) {
        claim(16L * source.length());
        return function(name, Parser.compile(name, source, running.allNested()));
    }

    /** Compiles a chunk that is supplied piece by piece. An empty piece ends it. */
    LuaFunction load(LuaString name, Supplier<LuaString> pieces) {
        Supplier<byte[]> claimed = () -> {
            LuaString piece = pieces.get();
            claim(16L * piece.length());
            return piece.bytes();
        };
        return function(name, Parser.compile(name, claimed, running.allNested()));
    }

    private LuaFunction function(LuaString name, Prototype compiled) {
        return new Closure(new Code(compiled, name, lines != null), globals);
    }

    /** Sets the environment of a Lua function, like {@code setfenv}. */
    public void globals(LuaFunction function, LuaTable table) {
        if (function instanceof Closure closure) {
            closure.globals = table;
        }
    }

    /**
     * Runs a function to completion.
     *
     * @throws LuaError for an uncaught error
     * @throws ScriptStopped if the {@link Watch} aborts the script
     */
    public @Nullable Object[] call(LuaFunction function, @Nullable Object... arguments) {
        return invoke(function, arguments);
    }

    /** Like {@link #call}, but for use while an {@link Execution} is paused. The paused execution is unaffected. */
    public @Nullable Object[] callWhilePaused(LuaFunction function, @Nullable Object... arguments) {
        Coroutine paused = running;
        Coroutine visitor = new Coroutine(null);
        visitor.status = Coroutine.Status.RUNNING;
        running = visitor;
        try {
            return invoke(function, arguments);
        } finally {
            running = paused;
            interpreters = 0;
        }
    }

    /** Creates a call that {@link Watch#pauses} can pause. {@link Execution#proceed()} starts it. */
    public Execution start(LuaFunction function, @Nullable Object... arguments) {
        return new Execution(this, function, arguments);
    }

    /** Returns the current source and line, for reporting an aborted script. */
    public LuaError.Place place() {
        Frame frame = running.top;
        return frame == null ? LuaError.IN_JAVA : new LuaError.Place(frame.closure.code.source, frame.line());
    }

    /** Returns the Lua call stack of a paused VM, innermost first. */
    public List<StackLevel> stack() {
        List<StackLevel> levels = new ArrayList<>();
        Frame above = null;
        for (Frame frame = running.top; frame != null; frame = frame.below) {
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
        main.guard = null;
        main.javaCalls = 0;
        interpreters = 0;
        steps = STEPS;
        isPauseDue = false;
    }


    Operations operations() {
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
        spend(1);
        Coroutine on = running;
        int nested = on.nested;
        nest(on);
        try {
            @Nullable Object[] results = interpreter.call(on, function, arguments);
            if (on.javaCalls == 0) {
                returned();
            }
            return results;
        } finally {
            on.nested = nested;
        }
    }

    /** Counts a call made by Java code or the VM. The handler of the resulting overflow error gets some extra depth. */
    void nest(Coroutine on) {
        int nested = on.allNested() + 1;
        if (nested == MAX_NESTED) {
            throw operations.error("C stack overflow");
        } else if (nested >= MAX_NESTED + MAX_NESTED / 8) {
            throw LuaError.settled(ERROR_IN_HANDLING);
        }
        on.nested++;
    }

    /** Calls a Java function with boxed arguments. */
    @Nullable
    Object[] invokeJava(JavaFunction function, @Nullable Object[] arguments) {
        @Nullable Object[] refs = new Object[arguments.length];
        double[] numbers = new double[arguments.length];
        for (int i = 0; i < arguments.length; i++) {
            Frame.put(refs, numbers, i, arguments[i]);
        }
        int javaCalls = running.javaCalls;
        boolean inJava = javaCalls > 0;
        Frame caller = inJava ? null : running.top; // an instruction is calling a metamethod
        JavaCall call = new JavaCall(this, caller, refs, numbers, 0, arguments.length);
        running.javaCalls = javaCalls + 1;
        try {
            function.call(call);
        } catch (LuaError error) {
            if (inJava) {
                error.happened(LuaError.IN_JAVA);
            }
            throw error;
        }
        running.javaCalls = javaCalls;
        return call.all();
    }

    void claim(long bytes) {
        claimed += bytes;
        if (claimed >= CLAIM_BYTES) {
            long all = claimed;
            claimed = 0;
            if (!watch.lends(all)) {
                throw LuaError.noMemory();
            }
        }
    }

    void spend(int count) {
        steps -= count;
        if (steps < 0) {
            steps = STEPS;
            isPauseDue = true;
            watch.pauses(false);
        }
    }

    /** Polls the {@link Watch} when the step budget is used up. Returns true to pause. */
    boolean pauses() {
        steps = STEPS;
        boolean possible = interpreters == 1;
        isPauseDue = !possible;
        return watch.pauses(possible) && possible;
    }

    void pauseIsDue() {
        isPauseDue = true;
    }

    /**
     * Called when an unpausable callee returns. If a poll was missed there, forces one at the next jump or call.
     * Otherwise a loop that spends its time in such callees would never pause.
     */
    void returned() {
        if (isPauseDue && interpreters == 1) {
            isPauseDue = false;
            steps = 0;
        }
    }

    /** Runs the line hook for the instruction at {@code pc}. Returns true to pause. */
    boolean pausesBefore(Frame frame, int pc) {
        return Objects.requireNonNull(lines).pauseBefore(frame, pc, interpreters == 1);
    }

    /** Returns the position prefix for a stack level, counted from the running Java function ({@code luaL_where}). */
    String where(int level) {
        int left = level - running.javaCalls;
        if (left < 0) {
            return ""; // a Java function has no position
        }
        for (Frame frame = running.top; frame != null; frame = frame.below) {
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
