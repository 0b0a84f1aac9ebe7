package io.clusterjar.lua;

import static io.clusterjar.lua.CallFrame.NUMBER;

import io.clusterjar.lua.compiler.Arithmetic;
import io.clusterjar.lua.compiler.Opcode;
import io.clusterjar.lua.value.LuaTable;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The fast path for a numeric {@code for} loop whose body only computes with numbers: arithmetic, comparisons, and
 * table elements with numeric keys. Types are checked once before the loop instead of in every instruction, and
 * operands are decoded in advance by {@link NumericLoopDecoder}.
 *
 * <p>The loop works on the frame's own registers and counts the same steps as the {@link Interpreter}. It can therefore
 * hand over at any instruction, which it does when an element is not a number or a metamethod could apply.
 */
final class NumericLoop {
    /**
     * An instruction whose operands are indexes into {@link CallFrame#numbers}, or the register of a table. For a jump,
     * {@code b} is the distance. For a comparison, {@code a} is nonzero if the next jump is taken when it is true.
     */
    record Instruction(int opcode, int a, int b, int c) {}

    private final int startPc;
    /** The first of four registers: the index, the limit, the step and the visible loop variable. */
    private final int control;

    private final Instruction[] body;
    /** The registers of the variables outside the loop that the body uses as numbers. */
    private final int[] variables;
    /** The register after the last one that the body uses. */
    private final int registersEnd;
    /** The index in {@link CallFrame#numbers} to which the constants are copied, after the function's registers. */
    private final int constantsAt;

    private final double[] constants;

    NumericLoop(
            int startPc,
            int control,
            Instruction[] body,
            int[] variables,
            int registersEnd,
            int constantsAt,
            double[] constants) {
        this.startPc = startPc;
        this.control = control;
        this.body = body;
        this.variables = variables;
        this.registersEnd = registersEnd;
        this.constantsAt = constantsAt;
        this.constants = constants;
    }

    /** Returns the number of entries that the frame's register arrays need. */
    int frameSize() {
        return constantsAt + constants.length;
    }

    /** Prepares the frame for {@link #run}. Returns false, and changes nothing, if a variable is not a number. */
    boolean enter(CallFrame frame) {
        @Nullable Object[] refs = frame.refs;
        for (int variable : variables) {
            if (refs[variable] != NUMBER) {
                return false;
            }
        }
        Arrays.fill(refs, control + 3, registersEnd, NUMBER); // the body writes these before it reads them
        System.arraycopy(constants, 0, frame.numbers, constantsAt, constants.length);
        return true;
    }

    /**
     * Runs the loop, and leaves the pc at which the interpreter continues in the frame. Returns true to pause. This is
     * one method because the JIT does not inline a body of this size, and a call per iteration costs more than most
     * bodies.
     */
    boolean run(LuaVm lua, CallFrame frame) {
        Instruction[] code = body;
        double[] n = frame.numbers;
        int variable = control + 3;
        double limit = n[control + 1];
        double step = n[control + 2];
        for (double index = n[control] + step; step > 0 ? index <= limit : limit <= index; index += step) {
            n[variable] = index;
            if (--lua.steps < 0) {
                handOver(frame, index, 0);
                if (lua.shouldPause()) {
                    return true;
                }
            }
            int at = 0;
            while (at < code.length) {
                Instruction i = code[at++];
                switch (i.opcode) {
                    case Opcode.MOVE -> n[i.a] = n[i.b];
                    case Opcode.ADD -> n[i.a] = Arithmetic.add(n[i.b], n[i.c]);
                    case Opcode.SUB -> n[i.a] = Arithmetic.subtract(n[i.b], n[i.c]);
                    case Opcode.MUL -> n[i.a] = Arithmetic.multiply(n[i.b], n[i.c]);
                    case Opcode.UNM -> n[i.a] = -n[i.b];
                    case Opcode.JMP -> at += i.b;
                    case Opcode.EQ -> at = branch(at, i, n[i.b] == n[i.c]);
                    case Opcode.LT -> at = branch(at, i, n[i.b] < n[i.c]);
                    case Opcode.LE -> at = branch(at, i, n[i.b] <= n[i.c]);
                    case Opcode.GETTABLE, Opcode.SETTABLE -> {
                        if (!(i.opcode == Opcode.GETTABLE ? load(frame, i) : store(lua, frame, i, at))) {
                            handOver(frame, index, at - 1);
                            return false;
                        }
                    }
                    default -> n[i.a] = LuaOperations.calculate(i.opcode, n[i.b], n[i.c]);
                }
            }
            if (at > code.length) { // break
                handOver(frame, index, at);
                return false;
            }
        }
        frame.pc = startPc + code.length + 1;
        return false;
    }

    /** Updates the frame, so that the interpreter can continue at a position relative to the start of the body. */
    private void handOver(CallFrame frame, double index, int at) {
        frame.numbers[control] = index;
        frame.pc = startPc + at;
    }

    /** Loads a table element. Returns false, and changes nothing, unless it is a number. */
    private static boolean load(CallFrame frame, Instruction i) {
        if (frame.refs[i.b] instanceof LuaTable table && table.get(frame.numbers[i.c]) instanceof Double value) {
            frame.numbers[i.a] = value;
            return true;
        }
        return false;
    }

    /** Returns the position after a comparison, which is followed by a jump at {@code at}. */
    private int branch(int at, Instruction comparison, boolean result) {
        return result == (comparison.a != 0) ? at + 1 + body[at].b : at + 1;
    }

    /** Stores a table element. Returns false, and changes nothing, unless the target is a table without a metatable. */
    private boolean store(LuaVm lua, CallFrame frame, Instruction i, int next) {
        if (!(frame.refs[i.a] instanceof LuaTable table) || table.metatable() != null) {
            return false;
        }
        double key = frame.numbers[i.b];
        Double value = frame.numbers[i.c];
        if (!table.replace(key, value)) {
            frame.pc = startPc + next;
            lua.operations().setIndex(table, key, value, i.a);
        }
        return true;
    }
}
