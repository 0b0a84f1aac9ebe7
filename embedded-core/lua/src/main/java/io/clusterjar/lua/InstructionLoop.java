package io.clusterjar.lua;

import static io.clusterjar.lua.CallFrame.NUMBER;

import io.clusterjar.lua.compiler.Arithmetic;
import io.clusterjar.lua.compiler.Opcode;
import io.clusterjar.lua.value.LuaString;
import io.clusterjar.lua.value.LuaTable;
import org.jspecify.annotations.Nullable;

/**
 * The inner loop of the {@link Interpreter}: runs the simple instructions of one frame, and leaves calls, returns,
 * constructors and pauses to its caller.
 *
 * <p>The division serves the JIT. A loop over all instructions would run for a whole script, so it would be compiled
 * twice (once for on-stack replacement), with its callees inlined, and again after each first use of a branch. That
 * takes longer than compiling all of {@code redis.call}, which meanwhile runs slowly.
 */
final class InstructionLoop {
    private final LuaVm lua;
    private final LuaOperations operations;
    private final Interpreter interpreter;

    InstructionLoop(LuaVm lua, Interpreter interpreter) {
        this.lua = lua;
        this.interpreter = interpreter;
        operations = lua.operations();
    }

    /**
     * Runs a frame from its {@code pc}, and advances that. Returns the last instruction read, which is one of these:
     *
     * <ul>
     *   <li>an instruction that the caller must execute;
     *   <li>a jump that has been executed and has used up {@link LuaVm#steps};
     *   <li>{@link Opcode#LINE}, if the debugger pauses the script.
     * </ul>
     */
    int run(CallFrame frame) {
        LuaVm vm = lua;
        Closure closure = frame.closure;
        LinkedPrototype compiled = closure.code;
        int[] code = compiled.executable;
        @Nullable Object[] k = compiled.constants;
        double[] kn = compiled.numbers;
        @Nullable Object[] r = frame.refs;
        double[] n = frame.numbers;
        int pc = frame.pc;
        int i;
        int stepsLeft = 0; // one test for all exits, because the JIT discards the code when it takes a new branch
        do {
            i = code[pc++];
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
                    Object value = closure.globals.getField(name);
                    if (value == null && closure.globals.metatable() != null) {
                        frame.pc = pc;
                        value = operations.index(closure.globals, name, LuaOperations.NO_REGISTER);
                    }
                    CallFrame.put(r, n, a, value);
                }
                case Opcode.GETTABLE, Opcode.SELF -> {
                    int b = i >>> 23;
                    int c = i >>> 14 & 0x1ff;
                    Object table = r[b];
                    Object value = null;
                    if (table instanceof LuaTable plain) {
                        Object key = c < 256 ? r[c] : k[c - 256];
                        if (key instanceof LuaString string) {
                            value = c < 256 ? plain.get(string) : plain.getField(string);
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
                case Opcode.ADD -> {
                    int b = i >>> 23;
                    int c = i >>> 14 & 0x1ff;
                    if ((b < 256 ? r[b] : k[b - 256]) == NUMBER && (c < 256 ? r[c] : k[c - 256]) == NUMBER) {
                        n[a] = Arithmetic.add(b < 256 ? n[b] : kn[b - 256], c < 256 ? n[c] : kn[c - 256]);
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
                        n[a] = Arithmetic.subtract(b < 256 ? n[b] : kn[b - 256], c < 256 ? n[c] : kn[c - 256]);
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
                        n[a] = Arithmetic.multiply(b < 256 ? n[b] : kn[b - 256], c < 256 ? n[c] : kn[c - 256]);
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
                case Opcode.JMP -> {
                    int distance = Opcode.sbx(i);
                    pc += distance;
                    if (distance < 0) {
                        stepsLeft = --vm.steps;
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
                        stepsLeft = --vm.steps;
                    }
                }
                case Opcode.TFORLOOP -> {
                    frame.pc = pc;
                    if (interpreter.nextIteration(frame, a, i >>> 14 & 0x1ff)) {
                        pc += 1 + Opcode.sbx(code[pc]);
                    } else {
                        pc++;
                    }
                    stepsLeft = --vm.steps;
                }
                case Opcode.LINE -> {
                    if (vm.beforeInstruction(frame, --pc)) {
                        return i;
                    }
                }

                case Opcode.CALL, Opcode.TAILCALL -> {
                    vm.steps--;
                    stepsLeft = -1;
                }
                default -> stepsLeft = -1;
            }
        } while (stepsLeft >= 0);
        frame.pc = pc;
        return i;
    }

    /**
     * Returns the next pc for a test whose jump at {@code pc} is taken. A backward jump is left to the JMP instruction,
     * which counts a step; otherwise such a loop would never pause.
     */
    private static int jump(int[] code, int pc) {
        int distance = Opcode.sbx(code[pc]);
        return distance < 0 ? pc : pc + 1 + distance;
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
}
