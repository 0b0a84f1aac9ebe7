package io.clusterjar.lua.compiler;

import static io.clusterjar.lua.compiler.Expression.NO_JUMP;

import io.clusterjar.lua.compiler.Expression.Kind;
import io.clusterjar.lua.value.Latin1;
import io.clusterjar.lua.value.LuaError;
import io.clusterjar.lua.value.LuaString;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A single-pass Lua 5.1 compiler ({@code lparser.c}). This class parses statements; {@link ExpressionParser} parses
 * expressions.
 */
public final class LuaParser extends ExpressionParser {
    private static final LuaString FOR_INDEX = LuaString.of("(for index)");
    private static final LuaString FOR_LIMIT = LuaString.of("(for limit)");
    private static final LuaString FOR_STEP = LuaString.of("(for step)");
    private static final LuaString FOR_GENERATOR = LuaString.of("(for generator)");
    private static final LuaString FOR_STATE = LuaString.of("(for state)");
    private static final LuaString FOR_CONTROL = LuaString.of("(for control)");

    private LuaParser(Lexer lexer, int depth) {
        super(lexer, depth);
    }

    /** Compiles a complete source string. See {@link #compile(LuaString, Supplier, int)}. */
    public static Prototype compile(LuaString name, LuaString source, int depth) {
        Iterator<byte[]> once = List.of(source.bytes()).iterator();
        return compile(name, () -> once.hasNext() ? once.next() : Latin1.EMPTY, depth);
    }

    /**
     * Compiles a chunk.
     *
     * @param name {@code @file}, {@code =name} or the source text
     * @param pieces supplies the source on demand, then empty arrays
     * @param depth the number of active C calls, which share a limit with syntactic nesting
     * @throws LuaError for a syntax error, as {@code chunk:line: message near 'token'}
     */
    public static Prototype compile(LuaString name, Supplier<byte[]> pieces, int depth) {
        Lexer lexer = new Lexer(name, pieces);
        LuaParser parser = new LuaParser(lexer, depth);
        FunctionScope main = new FunctionScope(lexer, null, 0);
        main.isVararg = true;
        parser.scope = main;
        lexer.next();
        parser.chunk();
        parser.check(Lexer.EOS);
        return main.finish(0);
    }

    // ---- statements

    private boolean endsBlock() {
        return switch (lexer.token()) {
            case Lexer.ELSE, Lexer.ELSEIF, Lexer.END, Lexer.UNTIL, Lexer.EOS -> true;
            default -> false;
        };
    }

    @Override
    void chunk() {
        enterLevel();
        boolean last = false;
        while (!last && !endsBlock()) {
            last = statement();
            skip(';');
            scope.firstFree(scope.activeLocals());
        }
        leaveLevel();
    }

    private void block() {
        scope.enter(false);
        chunk();
        scope.leave();
    }

    /** Parses a statement. Returns true if it must be the last in its block. */
    private boolean statement() {
        int line = lexer.line();
        switch (lexer.token()) {
            case Lexer.IF -> ifStatement(line);
            case Lexer.WHILE -> whileStatement(line);
            case Lexer.DO -> {
                lexer.next();
                block();
                expectMatch(Lexer.END, Lexer.DO, line);
            }
            case Lexer.FOR -> forStatement(line);
            case Lexer.REPEAT -> repeatStatement(line);
            case Lexer.FUNCTION -> functionStatement(line);
            case Lexer.LOCAL -> {
                lexer.next();
                if (skip(Lexer.FUNCTION)) {
                    localFunction();
                } else {
                    localStatement();
                }
            }
            case Lexer.RETURN -> {
                returnStatement();
                return true;
            }
            case Lexer.BREAK -> {
                lexer.next();
                scope.breakLoop();
                return true;
            }
            default -> expressionStatement();
        }
        return false;
    }

    /** Parses a condition. Returns the jumps taken when it is false. */
    private int condition() {
        Expression e = new Expression();
        expression(e);
        if (e.kind == Kind.NIL) {
            e.kind = Kind.FALSE;
        }
        scope.goIfTrue(e);
        return e.falseJumps;
    }

    private int conditionThenBlock() {
        lexer.next();
        int falseJumps = condition();
        expect(Lexer.THEN);
        block();
        return falseJumps;
    }

    private void ifStatement(int line) {
        int escapes = NO_JUMP;
        int falseJumps = conditionThenBlock();
        while (lexer.token() == Lexer.ELSEIF) {
            escapes = scope.concatJumps(escapes, scope.jump());
            scope.patchHere(falseJumps);
            falseJumps = conditionThenBlock();
        }
        if (lexer.token() == Lexer.ELSE) {
            escapes = scope.concatJumps(escapes, scope.jump());
            scope.patchHere(falseJumps);
            lexer.next();
            block();
        } else {
            escapes = scope.concatJumps(escapes, falseJumps);
        }
        scope.patchHere(escapes);
        expectMatch(Lexer.END, Lexer.IF, line);
    }

    private void whileStatement(int line) {
        lexer.next();
        int start = scope.label();
        int exit = condition();
        scope.enter(true);
        expect(Lexer.DO);
        block();
        scope.patch(scope.jump(), start);
        expectMatch(Lexer.END, Lexer.WHILE, line);
        scope.leave();
        scope.patchHere(exit);
    }

    private void repeatStatement(int line) {
        int start = scope.label();
        scope.enter(true);
        FunctionScope.Block body = scope.enter(false);
        lexer.next();
        chunk();
        expectMatch(Lexer.UNTIL, Lexer.REPEAT, line);
        int again = condition(); // parsed inside the block, whose locals it can use
        if (!body.captured) {
            scope.leave();
            scope.patch(again, start);
        } else {
            scope.breakLoop();
            scope.patchHere(again);
            scope.leave();
            scope.patch(scope.jump(), start);
        }
        scope.leave();
    }

    private void forStatement(int line) {
        scope.enter(true);
        lexer.next();
        LuaString name = name();
        switch (lexer.token()) {
            case '=' -> numericFor(name, line);
            case ',', Lexer.IN -> genericFor(name);
            default -> throw lexer.error("'=' or 'in' expected");
        }
        expectMatch(Lexer.END, Lexer.FOR, line);
        scope.leave();
    }

    private void numericFor(LuaString name, int line) {
        int base = scope.firstFree();
        scope.declare(FOR_INDEX, 0);
        scope.declare(FOR_LIMIT, 1);
        scope.declare(FOR_STEP, 2);
        scope.declare(name, 3);
        expect('=');
        expressionToNextRegister();
        expect(',');
        expressionToNextRegister();
        if (skip(',')) {
            expressionToNextRegister();
        } else {
            scope.emitWide(Opcode.LOADK, scope.firstFree(), scope.constant(1));
            scope.reserve(1);
        }
        forBody(base, line, 1, true);
    }

    private void genericFor(LuaString first) {
        int base = scope.firstFree();
        int variables = 0;
        scope.declare(FOR_GENERATOR, variables++);
        scope.declare(FOR_STATE, variables++);
        scope.declare(FOR_CONTROL, variables++);
        scope.declare(first, variables++);
        while (skip(',')) {
            scope.declare(name(), variables++);
        }
        expect(Lexer.IN);
        int line = lexer.line();
        Expression e = new Expression();
        int count = expressions(e);
        adjust(3, count, e);
        scope.checkRegisters(3); // space to call the iterator
        forBody(base, line, variables - 3, false);
    }

    private void forBody(int base, int line, int variables, boolean numeric) {
        scope.beginLocals(3);
        expect(Lexer.DO);
        int prepare = numeric ? scope.emitJump(Opcode.FORPREP, base) : scope.jump();
        scope.enter(false);
        scope.beginLocals(variables);
        scope.reserve(variables);
        block();
        scope.leave();
        scope.patchHere(prepare);
        int end = numeric ? scope.emitJump(Opcode.FORLOOP, base) : scope.emit(Opcode.TFORLOOP, base, 0, variables);
        scope.fixLine(line);
        scope.patch(numeric ? end : scope.jump(), prepare + 1);
    }

    private void functionStatement(int line) {
        lexer.next();
        Expression variable = new Expression();
        scope.resolve(name(), variable);
        boolean method = false;
        while (lexer.token() == '.') {
            field(variable);
        }
        if (lexer.token() == ':') {
            method = true;
            field(variable);
        }
        Expression body = new Expression();
        function(body, method, line);
        scope.store(variable, body);
        scope.fixLine(line);
    }

    private void localFunction() {
        scope.declare(name(), 0);
        Expression variable = new Expression(Kind.LOCAL, scope.firstFree());
        scope.reserve(1);
        scope.beginLocals(1);
        Expression body = new Expression();
        function(body, false, lexer.line());
        scope.store(variable, body);
        scope.restartNewestLocal();
    }

    private void localStatement() {
        int variables = 0;
        do {
            scope.declare(name(), variables++);
        } while (skip(','));
        Expression e = new Expression();
        int count = skip('=') ? expressions(e) : 0;
        adjust(variables, count, e);
        scope.beginLocals(variables);
    }

    private void returnStatement() {
        lexer.next();
        if (endsBlock() || lexer.token() == ';') {
            scope.emitReturn(0, 0);
            return;
        }
        Expression e = new Expression();
        int count = expressions(e);
        if (e.isMultiValue()) {
            scope.setResults(e, MULTI_RETURN);
            if (e.kind == Kind.CALL && count == 1) {
                scope.setInstruction(e.info, Opcode.withOpcode(scope.instruction(e), Opcode.TAILCALL));
            }
            scope.emitReturn(scope.activeLocals(), MULTI_RETURN);
        } else if (count == 1) {
            scope.emitReturn(scope.toAnyRegister(e), 1);
        } else {
            scope.toNextRegister(e);
            scope.emitReturn(scope.activeLocals(), count);
        }
    }

    // ---- assignments and calls

    /** A linked list of assignment targets, last first. */
    private record Target(@Nullable Target previous, Expression variable) {}

    private void expressionStatement() {
        Expression e = new Expression();
        suffixed(e);
        if (e.kind == Kind.CALL) {
            scope.setInstruction(e.info, Opcode.withC(scope.instruction(e), 1)); // no results
        } else {
            assignment(new Target(null, e), 1);
        }
    }

    private void assignment(Target target, int count) {
        Expression variable = target.variable;
        switch (variable.kind) {
            case LOCAL, UPVALUE, GLOBAL, INDEXED -> {}
            default -> throw lexer.error("syntax error");
        }
        Expression value = new Expression();
        if (skip(',')) {
            Expression next = new Expression();
            suffixed(next);
            if (next.kind == Kind.LOCAL) {
                checkConflict(target, next.info);
            }
            scope.checkLimit(count, MAX_DEPTH - depth(), "variables in assignment");
            assignment(new Target(target, next), count + 1);
        } else {
            expect('=');
            int values = expressions(value);
            if (values == count) {
                scope.setOneResult(value);
                scope.store(variable, value);
                return;
            }
            adjust(count, values, value);
            if (values > count) {
                scope.firstFree(scope.firstFree() - (values - count));
            }
        }
        value.set(Kind.FIXED, scope.firstFree() - 1);
        scope.store(variable, value);
    }

    /** Makes earlier targets use a copy of a local that the same statement assigns ({@code check_conflict}). */
    private void checkConflict(Target targets, int local) {
        int copy = scope.firstFree();
        boolean conflict = false;
        for (Target target = targets; target != null; target = target.previous) {
            Expression variable = target.variable;
            if (variable.kind == Kind.INDEXED) {
                if (variable.info == local) {
                    conflict = true;
                    variable.info = copy;
                }
                if (variable.key == local) {
                    conflict = true;
                    variable.key = copy;
                }
            }
        }
        if (conflict) {
            scope.emit(Opcode.MOVE, copy, local, 0);
            scope.reserve(1);
        }
    }
}
