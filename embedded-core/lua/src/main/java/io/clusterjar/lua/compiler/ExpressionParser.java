package io.clusterjar.lua.compiler;

import io.clusterjar.lua.compiler.Expression.Kind;
import io.clusterjar.lua.value.LuaString;
import org.jspecify.annotations.Nullable;

/**
 * Parses expressions, including function bodies and table constructors, and provides the token helpers for
 * {@link LuaParser}.
 */
abstract class ExpressionParser {
    /** A variable number of values ({@code LUA_MULTRET}). */
    static final int MULTI_RETURN = -1;
    /** Limit on syntactic nesting plus nested C calls ({@code LUAI_MAXCCALLS}). */
    static final int MAX_DEPTH = 200;

    private static final LuaString SELF = LuaString.of("self");
    private static final LuaString ARG = LuaString.of("arg");

    final Lexer lexer;
    FunctionScope scope;
    private int depth;

    ExpressionParser(Lexer lexer, int depth) {
        this.lexer = lexer;
        this.depth = depth;
        scope = new FunctionScope(lexer, null, 0);
    }

    abstract void chunk();

    // ---- token helpers

    final void enterLevel() {
        if (++depth > MAX_DEPTH) {
            throw lexer.error("chunk has too many syntax levels", Lexer.NO_TOKEN);
        }
    }

    final void leaveLevel() {
        depth--;
    }

    final int depth() {
        return depth;
    }

    final boolean skip(int token) {
        if (lexer.token() != token) {
            return false;
        }
        lexer.next();
        return true;
    }

    final void check(int token) {
        if (lexer.token() != token) {
            throw lexer.error("'" + Lexer.text(token) + "' expected");
        }
    }

    final void expect(int token) {
        check(token);
        lexer.next();
    }

    final void expectMatch(int token, int opened, int line) {
        if (!skip(token)) {
            if (line == lexer.line()) {
                check(token);
            }
            throw lexer.error("'" + Lexer.text(token) + "' expected (to close '" + Lexer.text(opened) + "' at line "
                    + line + ")");
        }
    }

    final LuaString name() {
        check(Lexer.NAME);
        LuaString name = lexer.string();
        lexer.next();
        return name;
    }

    private void constant(Expression e, LuaString text) {
        e.set(Kind.CONSTANT, scope.constant(text));
    }

    // ---- lists

    /** Parses an expression list and returns its length. All but the last expression are placed in registers. */
    final int expressions(Expression last) {
        int count = 1;
        expression(last);
        while (skip(',')) {
            scope.toNextRegister(last);
            expression(last);
            count++;
        }
        return count;
    }

    final void expressionToNextRegister() {
        Expression e = new Expression();
        expression(e);
        scope.toNextRegister(e);
    }

    /**
     * Adjusts {@code count} expressions to {@code wanted} values ({@code adjust_assign}). {@code last} has no register
     * yet.
     */
    final void adjust(int wanted, int count, Expression last) {
        int missing = wanted - count;
        if (last.isMultiValue()) {
            missing = Math.max(0, missing + 1); // it supplies its own value and the missing ones
            scope.setResults(last, missing);
            if (missing > 1) {
                scope.reserve(missing - 1);
            }
            return;
        }
        if (last.kind != Kind.VOID) {
            scope.toNextRegister(last);
        }
        if (missing > 0) {
            int register = scope.firstFree();
            scope.reserve(missing);
            scope.emitNil(register, missing);
        }
    }

    // ---- expressions

    final void expression(Expression into) {
        binary(into, 0);
    }

    /**
     * Parses operators with a priority above {@code limit}. Returns the first operator that is not consumed, or null.
     */
    private @Nullable Operator binary(Expression into, int limit) {
        enterLevel();
        switch (lexer.token()) {
            case Lexer.NOT -> {
                operand(into);
                scope.not(into);
            }
            case '-' -> {
                operand(into);
                scope.minus(into);
            }
            case '#' -> {
                operand(into);
                scope.length(into);
            }
            default -> simple(into);
        }
        Operator operator = Operator.of(lexer.token());
        while (operator != null && operator.left > limit) {
            lexer.next();
            scope.infix(operator, into);
            Expression second = new Expression();
            Operator next = binary(second, operator.right);
            scope.postfix(operator, into, second);
            operator = next;
        }
        leaveLevel();
        return operator;
    }

    private void operand(Expression into) {
        lexer.next();
        binary(into, Operator.UNARY_PRIORITY);
    }

    private void simple(Expression into) {
        switch (lexer.token()) {
            case Lexer.NUMBER -> {
                into.set(Kind.NUMBER, 0);
                into.number = lexer.number();
            }
            case Lexer.STRING -> constant(into, lexer.string());
            case Lexer.NIL -> into.set(Kind.NIL, 0);
            case Lexer.TRUE -> into.set(Kind.TRUE, 0);
            case Lexer.FALSE -> into.set(Kind.FALSE, 0);
            case Lexer.DOTS -> {
                if (!scope.isVararg) {
                    throw lexer.error("cannot use '...' outside a vararg function");
                }
                scope.needsArg = false;
                into.set(Kind.VARARG, scope.emit(Opcode.VARARG, 0, 1, 0));
            }
            case '{' -> {
                table(into);
                return;
            }
            case Lexer.FUNCTION -> {
                lexer.next();
                function(into, false, lexer.line());
                return;
            }
            default -> {
                suffixed(into);
                return;
            }
        }
        lexer.next();
    }

    private void prefix(Expression into) {
        switch (lexer.token()) {
            case '(' -> {
                int line = lexer.line();
                lexer.next();
                expression(into);
                expectMatch(')', '(', line);
                scope.dischargeVars(into);
            }
            case Lexer.NAME -> scope.resolve(name(), into);
            default -> throw lexer.error("unexpected symbol");
        }
    }

    /** Parses a name or parenthesised expression with all following fields, indexes and calls. */
    final void suffixed(Expression into) {
        prefix(into);
        while (true) {
            switch (lexer.token()) {
                case '.' -> field(into);
                case '[' -> {
                    scope.toAnyRegister(into);
                    Expression key = new Expression();
                    bracketed(key);
                    scope.index(into, key);
                }
                case ':' -> {
                    lexer.next();
                    Expression key = new Expression();
                    constant(key, name());
                    scope.self(into, key);
                    call(into);
                }
                case '(', Lexer.STRING, '{' -> {
                    scope.toNextRegister(into);
                    call(into);
                }
                default -> {
                    return;
                }
            }
        }
    }

    final void field(Expression into) {
        scope.toAnyRegister(into);
        lexer.next();
        Expression key = new Expression();
        constant(key, name());
        scope.index(into, key);
    }

    private void bracketed(Expression key) {
        lexer.next();
        expression(key);
        scope.asValue(key);
        expect(']');
    }

    private void call(Expression function) {
        Expression arguments = new Expression();
        int line = lexer.line();
        switch (lexer.token()) {
            case '(' -> {
                if (line != lexer.lastLine()) {
                    throw lexer.error("ambiguous syntax (function call x new statement)");
                }
                lexer.next();
                if (lexer.token() != ')') {
                    expressions(arguments);
                    scope.setResults(arguments, MULTI_RETURN);
                }
                expectMatch(')', '(', line);
            }
            case '{' -> table(arguments);
            case Lexer.STRING -> {
                constant(arguments, lexer.string());
                lexer.next();
            }
            default -> throw lexer.error("function arguments expected");
        }
        int base = function.info;
        int count = MULTI_RETURN;
        if (!arguments.isMultiValue()) {
            if (arguments.kind != Kind.VOID) {
                scope.toNextRegister(arguments);
            }
            count = scope.firstFree() - (base + 1);
        }
        function.set(Kind.CALL, scope.emit(Opcode.CALL, base, count + 1, 2));
        scope.fixLine(line);
        scope.firstFree(base + 1); // the call replaces the function and its arguments with one result
    }

    // ---- functions

    final void function(Expression into, boolean method, int line) {
        FunctionScope outer = scope;
        FunctionScope inner = new FunctionScope(lexer, outer, line);
        scope = inner;
        expect('(');
        if (method) {
            inner.declare(SELF, 0);
            inner.beginLocals(1);
        }
        parameters();
        expect(')');
        chunk();
        int lastLine = lexer.line();
        expectMatch(Lexer.END, Lexer.FUNCTION, line);
        Prototype compiled = inner.finish(lastLine);
        scope = outer;
        outer.closure(compiled, inner, into);
    }

    private void parameters() {
        int count = 0;
        if (lexer.token() != ')') {
            do {
                if (lexer.token() == Lexer.NAME) {
                    scope.declare(name(), count++);
                } else if (skip(Lexer.DOTS)) {
                    scope.declare(ARG, count++);
                    scope.isVararg = true;
                    scope.needsArg = true;
                } else {
                    throw lexer.error("<name> or '...' expected");
                }
            } while (!scope.isVararg && skip(','));
        }
        scope.beginLocals(count);
        scope.parameters = scope.activeLocals() - (scope.isVararg ? 1 : 0);
        scope.reserve(scope.activeLocals());
    }

    // ---- table constructors

    /** The state of a table constructor ({@code ConsControl}). */
    private static final class Fields {
        final Expression table;
        /** The last list item, not yet stored. */
        final Expression last = new Expression();

        int arrayCount;
        int hashCount;
        int toStore;

        Fields(Expression table) {
            this.table = table;
        }
    }

    private void table(Expression into) {
        int line = lexer.line();
        int at = scope.emit(Opcode.NEWTABLE, 0, 0, 0);
        Fields fields = new Fields(into);
        into.set(Kind.RELOCATABLE, at);
        scope.toNextRegister(into);
        expect('{');
        do {
            if (lexer.token() == '}') {
                break;
            }
            closeListField(fields);
            if (lexer.token() == '[' || lexer.token() == Lexer.NAME && lexer.lookAhead() == '=') {
                namedField(fields);
            } else {
                expression(fields.last);
                fields.arrayCount++;
                fields.toStore++;
            }
        } while (skip(',') || skip(';'));
        expectMatch('}', '{', line);
        lastListField(fields);
        int instruction = scope.code(at);
        instruction = Opcode.withB(instruction, Opcode.floatingByte(fields.arrayCount));
        scope.setInstruction(at, Opcode.withC(instruction, Opcode.floatingByte(fields.hashCount)));
    }

    private void namedField(Fields fields) {
        int register = scope.firstFree();
        Expression key = new Expression();
        if (lexer.token() == Lexer.NAME) {
            constant(key, name());
        } else {
            bracketed(key);
        }
        fields.hashCount++;
        expect('=');
        int at = scope.operand(key);
        Expression value = new Expression();
        expression(value);
        int from = scope.operand(value);
        scope.emit(Opcode.SETTABLE, fields.table.info, at, from);
        scope.firstFree(register);
    }

    private void closeListField(Fields fields) {
        if (fields.last.kind == Kind.VOID) {
            return;
        }
        scope.toNextRegister(fields.last);
        fields.last.set(Kind.VOID, 0);
        if (fields.toStore == Opcode.FIELDS_PER_FLUSH) {
            scope.setList(fields.table.info, fields.arrayCount, fields.toStore);
            fields.toStore = 0;
        }
    }

    private void lastListField(Fields fields) {
        if (fields.toStore == 0) {
            return;
        }
        if (fields.last.isMultiValue()) {
            scope.setResults(fields.last, MULTI_RETURN);
            scope.setList(fields.table.info, fields.arrayCount, MULTI_RETURN);
            fields.arrayCount--; // its number of values is unknown
        } else {
            if (fields.last.kind != Kind.VOID) {
                scope.toNextRegister(fields.last);
            }
            scope.setList(fields.table.info, fields.arrayCount, fields.toStore);
        }
    }
}
