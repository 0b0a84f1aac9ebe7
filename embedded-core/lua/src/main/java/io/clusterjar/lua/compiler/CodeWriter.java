package io.clusterjar.lua.compiler;

import static io.clusterjar.lua.compiler.Expression.NO_JUMP;

import io.clusterjar.lua.value.LuaString;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The code generator for one function ({@code lcode.c}). Manages its instructions, constants, jumps and registers. */
class CodeWriter {
    private static final int MAX_REGISTERS = 250;
    private static final int NO_REGISTER = Opcode.MAX_A;
    /** Represents nil as a key in the constant map. */
    private static final Object NIL_KEY = new Object();

    final Lexer lexer;
    private int[] code = new int[16];
    private int[] lines = new int[16];
    private int pc;
    private final Map<Object, Integer> constantIndexes = new HashMap<>();
    private final List<@Nullable Object> constants = new ArrayList<>();

    /** The pc of the last jump target. */
    private int lastTarget = -1;
    /** Pending jumps to the next instruction. */
    private int pendingJumps = NO_JUMP;

    private int firstFree;
    private int registers = 2;

    CodeWriter(Lexer lexer) {
        this.lexer = lexer;
    }

    int pc() {
        return pc;
    }

    int registers() {
        return registers;
    }

    int[] code() {
        return Arrays.copyOf(code, pc);
    }

    int[] lines() {
        return Arrays.copyOf(lines, pc);
    }

    @Nullable
    Object[] constants() {
        return constants.toArray();
    }

    // ---- instructions

    int emit(int instruction, int line) {
        patch(pendingJumps, pc, NO_REGISTER, pc);
        pendingJumps = NO_JUMP;
        if (pc == code.length) {
            code = Arrays.copyOf(code, 2 * pc);
            lines = Arrays.copyOf(lines, 2 * pc);
        }
        code[pc] = instruction;
        lines[pc] = line;
        return pc++;
    }

    int emit(int opcode, int a, int b, int c) {
        return emit(Opcode.abc(opcode, a, b, c), lexer.lastLine());
    }

    int emitWide(int opcode, int a, int bx) {
        return emit(Opcode.abx(opcode, a, bx), lexer.lastLine());
    }

    int emitJump(int opcode, int a) {
        return emit(Opcode.asbx(opcode, a, NO_JUMP), lexer.lastLine());
    }

    int instruction(Expression e) {
        return code[e.info];
    }

    int code(int at) {
        return code[at];
    }

    void setInstruction(int at, int instruction) {
        code[at] = instruction;
    }

    void fixLine(int line) {
        lines[pc - 1] = line;
    }

    void emitNil(int from, int count) {
        if (pc > lastTarget) { // no jump targets this instruction
            if (pc == 0) {
                if (from >= activeLocals()) {
                    return; // registers are nil on function entry
                }
            } else {
                int previous = code[pc - 1];
                if (Opcode.of(previous) == Opcode.LOADNIL) {
                    int to = Opcode.b(previous);
                    if (Opcode.a(previous) <= from && from <= to + 1) {
                        if (from + count - 1 > to) {
                            code[pc - 1] = Opcode.withB(previous, from + count - 1);
                        }
                        return;
                    }
                }
            }
        }
        emit(Opcode.LOADNIL, from, from + count - 1, 0);
    }

    void emitReturn(int first, int count) {
        emit(Opcode.RETURN, first, count + 1, 0);
    }

    void setList(int base, int stored, int toStore) {
        int batch = (stored - 1) / Opcode.FIELDS_PER_FLUSH + 1;
        int b = toStore == LuaParser.MULTI_RETURN ? 0 : toStore;
        if (batch <= Opcode.MAX_C) {
            emit(Opcode.SETLIST, base, b, batch);
        } else {
            emit(Opcode.SETLIST, base, b, 0);
            emit(batch, lexer.lastLine());
        }
        firstFree = base + 1;
    }

    // ---- jumps

    int jump() {
        int pending = pendingJumps; // pending jumps share this jump's target
        pendingJumps = NO_JUMP;
        return concatJumps(emitJump(Opcode.JMP, 0), pending);
    }

    private int jumpIf(int opcode, int a, int b, int c) {
        emit(opcode, a, b, c);
        return jump();
    }

    private void fixJump(int jump, int target) {
        int distance = target - (jump + 1);
        if (!Opcode.fitsSbx(distance)) {
            throw lexer.error("control structure too long");
        }
        code[jump] = Opcode.withSbx(code[jump], distance);
    }

    /** Marks the next instruction as a jump target and returns its pc. */
    int label() {
        lastTarget = pc;
        return pc;
    }

    private int nextJump(int jump) {
        int distance = Opcode.sbx(code[jump]);
        return distance == NO_JUMP ? NO_JUMP : jump + 1 + distance; // a jump to itself ends the list
    }

    /** Returns the pc of the test that controls a jump, or of the jump if it is unconditional. */
    private int jumpControl(int jump) {
        return jump >= 1 && Opcode.isTest(Opcode.of(code[jump - 1])) ? jump - 1 : jump;
    }

    /** Returns true if any jump in the list does not produce a value. */
    private boolean needsValue(int list) {
        for (int jump = list; jump != NO_JUMP; jump = nextJump(jump)) {
            if (Opcode.of(code[jumpControl(jump)]) != Opcode.TESTSET) {
                return true;
            }
        }
        return false;
    }

    private boolean patchTestRegister(int jump, int register) {
        int at = jumpControl(jump);
        int test = code[at];
        if (Opcode.of(test) != Opcode.TESTSET) {
            return false;
        }
        code[at] = register != NO_REGISTER && register != Opcode.b(test)
                ? Opcode.withA(test, register)
                : Opcode.abc(Opcode.TEST, Opcode.b(test), 0, Opcode.c(test));
        return true;
    }

    private void removeValues(int list) {
        for (int jump = list; jump != NO_JUMP; jump = nextJump(jump)) {
            patchTestRegister(jump, NO_REGISTER);
        }
    }

    /**
     * Patches a jump list. Jumps that store their value in {@code register} target {@code withValue}; the others target
     * {@code without}.
     */
    private void patch(int list, int withValue, int register, int without) {
        int jump = list;
        while (jump != NO_JUMP) {
            int next = nextJump(jump);
            fixJump(jump, patchTestRegister(jump, register) ? withValue : without);
            jump = next;
        }
    }

    void patch(int list, int target) {
        if (target == pc) {
            patchHere(list);
        } else {
            patch(list, target, NO_REGISTER, target);
        }
    }

    void patchHere(int list) {
        label();
        pendingJumps = concatJumps(pendingJumps, list);
    }

    int concatJumps(int list, int more) {
        if (more == NO_JUMP) {
            return list;
        } else if (list == NO_JUMP) {
            return more;
        }
        int last = list;
        for (int next = nextJump(last); next != NO_JUMP; next = nextJump(last)) {
            last = next;
        }
        fixJump(last, more);
        return list;
    }

    // ---- registers

    int activeLocals() {
        return 0;
    }

    int firstFree() {
        return firstFree;
    }

    void firstFree(int register) {
        firstFree = register;
    }

    void checkRegisters(int count) {
        int required = firstFree + count;
        if (required > registers) {
            if (required >= MAX_REGISTERS) {
                throw lexer.error("function or expression too complex");
            }
            registers = required;
        }
    }

    void reserve(int count) {
        checkRegisters(count);
        firstFree += count;
    }

    private void free(int register) {
        if ((register & Opcode.CONSTANT) == 0 && register >= activeLocals()) {
            firstFree--;
            assert register == firstFree;
        }
    }

    private void free(Expression e) {
        if (e.kind == Expression.Kind.FIXED) {
            free(e.info);
        }
    }

    // ---- constants

    private int constant(Object key, @Nullable Object value) {
        Integer known = constantIndexes.get(key);
        if (known != null) {
            return known;
        } else if (constants.size() == Opcode.MAX_BX) {
            throw lexer.error("constant table overflow", Lexer.NO_TOKEN);
        }
        constantIndexes.put(key, constants.size());
        constants.add(value);
        return constants.size() - 1;
    }

    int constant(LuaString text) {
        return constant(text, text);
    }

    /** Returns the constant index of a number. 0 and -0 share one constant, whichever came first. */
    int constant(double number) {
        return constant(number == 0 ? (Object) 0.0 : number, number);
    }

    // ---- expressions

    void setResults(Expression e, int count) {
        if (e.kind == Expression.Kind.CALL) {
            code[e.info] = Opcode.withC(code[e.info], count + 1);
        } else if (e.kind == Expression.Kind.VARARG) {
            code[e.info] = Opcode.withA(Opcode.withB(code[e.info], count + 1), firstFree);
            reserve(1);
        }
    }

    void setOneResult(Expression e) {
        if (e.kind == Expression.Kind.CALL) {
            e.changeKind(Expression.Kind.FIXED, Opcode.a(code[e.info]));
        } else if (e.kind == Expression.Kind.VARARG) {
            code[e.info] = Opcode.withB(code[e.info], 2);
            e.changeKind(Expression.Kind.RELOCATABLE, e.info);
        }
    }

    /** Emits the load of a variable, turning the expression into a value ({@code luaK_dischargevars}). */
    void dischargeVars(Expression e) {
        switch (e.kind) {
            case LOCAL -> e.changeKind(Expression.Kind.FIXED, e.info);
            case UPVALUE -> e.changeKind(Expression.Kind.RELOCATABLE, emit(Opcode.GETUPVAL, 0, e.info, 0));
            case GLOBAL -> e.changeKind(Expression.Kind.RELOCATABLE, emitWide(Opcode.GETGLOBAL, 0, e.info));
            case INDEXED -> {
                free(e.key);
                free(e.info);
                e.changeKind(Expression.Kind.RELOCATABLE, emit(Opcode.GETTABLE, 0, e.info, e.key));
            }
            case CALL, VARARG -> setOneResult(e);
            default -> {} // already a value
        }
    }

    private void dischargeToRegister(Expression e, int register) {
        dischargeVars(e);
        switch (e.kind) {
            case NIL -> emitNil(register, 1);
            case TRUE -> emit(Opcode.LOADBOOL, register, 1, 0);
            case FALSE -> emit(Opcode.LOADBOOL, register, 0, 0);
            case CONSTANT -> emitWide(Opcode.LOADK, register, e.info);
            case NUMBER -> emitWide(Opcode.LOADK, register, constant(e.number));
            case RELOCATABLE -> code[e.info] = Opcode.withA(code[e.info], register);
            case FIXED -> {
                if (register != e.info) {
                    emit(Opcode.MOVE, register, e.info, 0);
                }
            }
            default -> {
                return; // no value to store
            }
        }
        e.changeKind(Expression.Kind.FIXED, register);
    }

    private void dischargeToAnyRegister(Expression e) {
        if (e.kind != Expression.Kind.FIXED) {
            reserve(1);
            dischargeToRegister(e, firstFree - 1);
        }
    }

    private int loadBoolean(int register, int value, int skip) {
        label();
        return emit(Opcode.LOADBOOL, register, value, skip);
    }

    private void toRegister(Expression e, int register) {
        dischargeToRegister(e, register);
        if (e.kind == Expression.Kind.JUMP) {
            e.trueJumps = concatJumps(e.trueJumps, e.info);
        }
        if (e.hasJumps()) {
            int toFalse = NO_JUMP;
            int toTrue = NO_JUMP;
            if (needsValue(e.trueJumps) || needsValue(e.falseJumps)) {
                int past = e.kind == Expression.Kind.JUMP ? NO_JUMP : jump();
                toFalse = loadBoolean(register, 0, 1);
                toTrue = loadBoolean(register, 1, 0);
                patchHere(past);
            }
            int end = label();
            patch(e.falseJumps, end, register, toFalse);
            patch(e.trueJumps, end, register, toTrue);
        }
        e.set(Expression.Kind.FIXED, register);
    }

    void toNextRegister(Expression e) {
        dischargeVars(e);
        free(e);
        reserve(1);
        toRegister(e, firstFree - 1);
    }

    int toAnyRegister(Expression e) {
        dischargeVars(e);
        if (e.kind == Expression.Kind.FIXED) {
            if (!e.hasJumps()) {
                return e.info;
            }
            if (e.info >= activeLocals()) {
                toRegister(e, e.info);
                return e.info;
            }
        }
        toNextRegister(e);
        return e.info;
    }

    void asValue(Expression e) {
        if (e.hasJumps()) {
            toAnyRegister(e);
        } else {
            dischargeVars(e);
        }
    }

    /** Returns an RK operand: a constant if the expression is one and its index fits, otherwise a register. */
    int operand(Expression e) {
        asValue(e);
        if (constants.size() <= Opcode.MAX_OPERAND_CONSTANT) {
            int at = switch (e.kind) {
                case NIL -> constant(NIL_KEY, null);
                case TRUE -> constant(true, true);
                case FALSE -> constant(false, false);
                case NUMBER -> constant(e.number);
                default -> -1;
            };
            if (at >= 0) {
                e.changeKind(Expression.Kind.CONSTANT, at);
                return at | Opcode.CONSTANT;
            }
        }
        if (e.kind == Expression.Kind.CONSTANT && e.info <= Opcode.MAX_OPERAND_CONSTANT) {
            return e.info | Opcode.CONSTANT;
        }
        return toAnyRegister(e);
    }

    void store(Expression variable, Expression value) {
        switch (variable.kind) {
            case LOCAL -> {
                free(value);
                toRegister(value, variable.info);
                return;
            }
            case UPVALUE -> emit(Opcode.SETUPVAL, toAnyRegister(value), variable.info, 0);
            case GLOBAL -> emitWide(Opcode.SETGLOBAL, toAnyRegister(value), variable.info);
            case INDEXED -> {
                int from = operand(value);
                emit(Opcode.SETTABLE, variable.info, variable.key, from);
            }
            default -> throw new AssertionError(variable.kind);
        }
        free(value);
    }

    void self(Expression object, Expression method) {
        toAnyRegister(object);
        free(object);
        int function = firstFree;
        reserve(2);
        int name = operand(method);
        emit(Opcode.SELF, function, object.info, name);
        free(method);
        object.changeKind(Expression.Kind.FIXED, function);
    }

    void index(Expression table, Expression key) {
        table.key = operand(key);
        table.kind = Expression.Kind.INDEXED;
    }

    // ---- conditions

    private void invert(Expression e) {
        int at = jumpControl(e.info);
        code[at] = Opcode.withA(code[at], Opcode.a(code[at]) == 0 ? 1 : 0);
    }

    private int jumpWhen(Expression e, boolean condition) {
        if (e.kind == Expression.Kind.RELOCATABLE && Opcode.of(code[e.info]) == Opcode.NOT) {
            int not = code[e.info];
            pc--;
            return jumpIf(Opcode.TEST, Opcode.b(not), 0, condition ? 0 : 1);
        }
        dischargeToAnyRegister(e);
        free(e);
        return jumpIf(Opcode.TESTSET, NO_REGISTER, e.info, condition ? 1 : 0);
    }

    /** Emits code that falls through if the expression is true ({@code luaK_goiftrue}). */
    void goIfTrue(Expression e) {
        dischargeVars(e);
        int jump = switch (e.kind) {
            case CONSTANT, NUMBER, TRUE -> NO_JUMP;
            case JUMP -> {
                invert(e);
                yield e.info;
            }
            default -> jumpWhen(e, false);
        };
        e.falseJumps = concatJumps(e.falseJumps, jump);
        patchHere(e.trueJumps);
        e.trueJumps = NO_JUMP;
    }

    private void goIfFalse(Expression e) {
        dischargeVars(e);
        int jump = switch (e.kind) {
            case NIL, FALSE -> NO_JUMP;
            case JUMP -> e.info;
            default -> jumpWhen(e, true);
        };
        e.trueJumps = concatJumps(e.trueJumps, jump);
        patchHere(e.falseJumps);
        e.falseJumps = NO_JUMP;
    }

    // ---- operators

    void not(Expression e) {
        dischargeVars(e);
        switch (e.kind) {
            case NIL, FALSE -> e.changeKind(Expression.Kind.TRUE, 0);
            case CONSTANT, NUMBER, TRUE -> e.changeKind(Expression.Kind.FALSE, 0);
            case JUMP -> invert(e);
            case RELOCATABLE, FIXED -> {
                dischargeToAnyRegister(e);
                free(e);
                e.changeKind(Expression.Kind.RELOCATABLE, emit(Opcode.NOT, 0, e.info, 0));
            }
            default -> throw new AssertionError(e.kind);
        }
        int jumps = e.falseJumps;
        e.falseJumps = e.trueJumps;
        e.trueJumps = jumps;
        removeValues(e.falseJumps);
        removeValues(e.trueJumps);
    }

    void minus(Expression e) {
        if (!e.isNumeral()) {
            toAnyRegister(e);
        }
        arithmetic(Opcode.UNM, e, new Expression(Expression.Kind.NUMBER, 0));
    }

    void length(Expression e) {
        toAnyRegister(e);
        arithmetic(Opcode.LEN, e, new Expression(Expression.Kind.NUMBER, 0));
    }

    private static double fold(int opcode, double a, double b) {
        return switch (opcode) {
            case Opcode.ADD -> a + b;
            case Opcode.SUB -> a - b;
            case Opcode.MUL -> a * b;
            case Opcode.DIV -> b == 0 ? Double.NaN : a / b;
            case Opcode.MOD -> b == 0 ? Double.NaN : Arithmetic.mod(a, b);
            case Opcode.POW -> Arithmetic.pow(a, b);
            case Opcode.UNM -> -a;
            default -> Double.NaN;
        };
    }

    private void arithmetic(int opcode, Expression a, Expression b) {
        if (a.isNumeral() && b.isNumeral()) {
            double result = fold(opcode, a.number, b.number);
            if (!Double.isNaN(result)) {
                a.number = result;
                return;
            }
        }
        int second = opcode == Opcode.UNM || opcode == Opcode.LEN ? 0 : operand(b);
        int first = operand(a);
        if (first > second) {
            free(a);
            free(b);
        } else {
            free(b);
            free(a);
        }
        a.changeKind(Expression.Kind.RELOCATABLE, emit(opcode, 0, first, second));
    }

    private void comparison(int opcode, boolean condition, Expression a, Expression b) {
        int first = operand(a);
        int second = operand(b);
        free(b);
        free(a);
        boolean swap = !condition && opcode != Opcode.EQ; // a > b is b < a
        int jump = jumpIf(opcode, condition || swap ? 1 : 0, swap ? second : first, swap ? first : second);
        a.changeKind(Expression.Kind.JUMP, jump);
    }

    /** Prepares the first operand before the second is parsed. */
    void infix(Operator operator, Expression first) {
        switch (operator) {
            case AND -> goIfTrue(first);
            case OR -> goIfFalse(first);
            case CONCAT -> toNextRegister(first); // the operands must be in consecutive registers
            default -> {
                if (!operator.isArithmetic() || !first.isNumeral()) {
                    operand(first);
                }
            }
        }
    }

    /** Emits a binary operation and leaves the result in {@code first}. */
    void postfix(Operator operator, Expression first, Expression second) {
        switch (operator) {
            case AND -> {
                dischargeVars(second);
                second.falseJumps = concatJumps(second.falseJumps, first.falseJumps);
                first.copy(second);
            }
            case OR -> {
                dischargeVars(second);
                second.trueJumps = concatJumps(second.trueJumps, first.trueJumps);
                first.copy(second);
            }
            case CONCAT -> concatenation(first, second);
            case EQ, LT, LE -> comparison(operator.opcode, true, first, second);
            case NE, GT, GE -> comparison(operator.opcode, false, first, second);
            default -> arithmetic(operator.opcode, first, second);
        }
    }

    private void concatenation(Expression first, Expression second) {
        asValue(second);
        if (second.kind == Expression.Kind.RELOCATABLE && Opcode.of(code[second.info]) == Opcode.CONCAT) {
            free(first);
            code[second.info] = Opcode.withB(code[second.info], first.info);
            first.changeKind(Expression.Kind.RELOCATABLE, second.info);
        } else {
            toNextRegister(second);
            arithmetic(Opcode.CONCAT, first, second);
        }
    }
}
