package io.clusterjar.lua.compiler;

import static io.clusterjar.lua.compiler.Expression.NO_JUMP;

import io.clusterjar.lua.value.LuaString;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The compile-time state of a function: locals, upvalues and blocks ({@code FuncState}). */
final class FunctionScope extends CodeWriter {
    private static final int MAX_LOCALS = 200;
    private static final int MAX_UPVALUES = 60;

    /** A lexical block and its pending breaks. */
    static final class Block {
        final @Nullable Block outer;
        final boolean breakable;
        private final int locals;
        int breaks = NO_JUMP;
        /** True if a nested function captures one of its locals. */
        boolean captured;

        Block(@Nullable Block outer, boolean breakable, int locals) {
            this.outer = outer;
            this.breakable = breakable;
            this.locals = locals;
        }
    }

    /** An upvalue, which refers to a local or an upvalue of the enclosing function. */
    private record Capture(boolean local, int index, LuaString name) {}

    private static final class Variable {
        final LuaString name;
        int from;
        int to;

        Variable(LuaString name) {
            this.name = name;
        }
    }

    final @Nullable FunctionScope outer;
    private final int line;
    private final List<Variable> variables = new ArrayList<>();
    /** The active locals, followed by those that are declared but not yet in scope. */
    private final List<Variable> active = new ArrayList<>();

    private int activeCount;
    private final List<Capture> captures = new ArrayList<>();
    private final List<Prototype> functions = new ArrayList<>();
    private @Nullable Block block;
    int parameters;
    boolean isVararg;
    boolean needsArg;

    FunctionScope(Lexer lexer, @Nullable FunctionScope outer, int line) {
        super(lexer);
        this.outer = outer;
        this.line = line;
    }

    Prototype finish(int lastLine) {
        endLocals(0);
        emitReturn(0, 0);
        List<Prototype.Local> locals = new ArrayList<>();
        for (Variable variable : variables) {
            locals.add(new Prototype.Local(variable.name, variable.from, variable.to));
        }
        List<LuaString> captured = new ArrayList<>();
        for (Capture capture : captures) {
            captured.add(capture.name());
        }
        return new Prototype(
                lexer.chunk(),
                line,
                lastLine,
                parameters,
                isVararg,
                needsArg,
                registers(),
                code(),
                lines(),
                constants(),
                functions.toArray(new Prototype[0]),
                List.copyOf(locals),
                captured);
    }

    void checkLimit(int value, int limit, String what) {
        if (value > limit) {
            String function = line == 0 ? "main function" : "function at line " + line;
            throw lexer.error(function + " has more than " + limit + " " + what, Lexer.NO_TOKEN);
        }
    }

    // ---- locals

    @Override
    int activeLocals() {
        return activeCount;
    }

    /** Declares a local that is not yet in scope, at position {@code ahead} after the active ones. */
    void declare(LuaString name, int ahead) {
        checkLimit(activeCount + ahead + 1, MAX_LOCALS, "local variables");
        Variable variable = new Variable(name);
        variables.add(variable);
        while (active.size() > activeCount + ahead) {
            active.remove(active.size() - 1);
        }
        active.add(variable);
    }

    void beginLocals(int count) {
        for (int i = 0; i < count; i++) {
            active.get(activeCount++).from = pc();
        }
    }

    /** Starts the debug range of the newest local at the current pc. */
    void restartNewestLocal() {
        active.get(activeCount - 1).from = pc();
    }

    private void endLocals(int left) {
        while (activeCount > left) {
            active.get(--activeCount).to = pc();
        }
    }

    private int register(LuaString name) {
        for (int i = activeCount - 1; i >= 0; i--) {
            if (active.get(i).name.equals(name)) {
                return i;
            }
        }
        return -1;
    }

    /** Resolves a name to a local, an upvalue or a global. */
    void resolve(LuaString name, Expression into) {
        if (!find(name, into, true)) {
            into.set(Expression.Kind.GLOBAL, constant(name));
        }
    }

    private boolean find(LuaString name, Expression into, boolean here) {
        int register = register(name);
        if (register >= 0) {
            into.set(Expression.Kind.LOCAL, register);
            if (!here) {
                capture(register);
            }
            return true;
        }
        if (outer == null || !outer.find(name, into, false)) {
            return false;
        }
        into.set(Expression.Kind.UPVALUE, upvalue(name, into));
        return true;
    }

    private void capture(int register) {
        Block owner = block;
        while (owner != null && owner.locals > register) {
            owner = owner.outer;
        }
        if (owner != null) {
            owner.captured = true;
        }
    }

    private int upvalue(LuaString name, Expression in) {
        boolean local = in.kind == Expression.Kind.LOCAL;
        for (int i = 0; i < captures.size(); i++) {
            Capture capture = captures.get(i);
            if (capture.index == in.info && capture.local == local) {
                return i;
            }
        }
        checkLimit(captures.size() + 1, MAX_UPVALUES, "upvalues");
        captures.add(new Capture(local, in.info, name));
        return captures.size() - 1;
    }

    void closure(Prototype function, FunctionScope compiled, Expression into) {
        functions.add(function);
        into.set(Expression.Kind.RELOCATABLE, emitWide(Opcode.CLOSURE, 0, functions.size() - 1));
        for (Capture capture : compiled.captures) {
            emit(capture.local ? Opcode.MOVE : Opcode.GETUPVAL, 0, capture.index, 0);
        }
    }

    // ---- blocks

    Block enter(boolean breakable) {
        Block entered = new Block(block, breakable, activeCount);
        block = entered;
        return entered;
    }

    void leave() {
        Block left = block;
        assert left != null;
        block = left.outer;
        endLocals(left.locals);
        if (left.captured) {
            emit(Opcode.CLOSE, left.locals, 0, 0);
        }
        firstFree(activeCount);
        patchHere(left.breaks);
    }

    void breakLoop() {
        boolean captured = false;
        Block loop = block;
        while (loop != null && !loop.breakable) {
            captured |= loop.captured;
            loop = loop.outer;
        }
        if (loop == null) {
            throw lexer.error("no loop to break");
        }
        if (captured) {
            emit(Opcode.CLOSE, loop.locals, 0, 0);
        }
        loop.breaks = concatJumps(loop.breaks, jump());
    }
}
