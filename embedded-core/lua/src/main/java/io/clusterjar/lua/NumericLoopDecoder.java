package io.clusterjar.lua;

import io.clusterjar.lua.NumericLoop.Instruction;
import io.clusterjar.lua.compiler.Opcode;
import io.clusterjar.lua.compiler.Prototype;
import java.util.Arrays;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** Finds the loops of a function that can run as a {@link NumericLoop}, and decodes their instructions. */
final class NumericLoopDecoder {
    /** Limits the growth of a frame. A loop with more constant operands runs in the {@link Interpreter}. */
    static final int MAX_CONSTANTS = 32;

    private final Prototype prototype;
    private final int control;
    private final BitSet numberRegisters = new BitSet();
    private final double[] constants = new double[MAX_CONSTANTS];
    private int constantCount;
    private boolean supported = true;

    private NumericLoopDecoder(Prototype prototype, int control) {
        this.prototype = prototype;
        this.control = control;
    }

    /** Returns the loops by the pc of their first instruction. The array is empty if there are none. */
    static @Nullable NumericLoop[] decodeAll(Prototype prototype) {
        int[] code = prototype.code();
        @Nullable NumericLoop[] loops = {};
        int pc = 0;
        while (pc < code.length) {
            int instruction = code[pc++];
            if (Opcode.of(instruction) == Opcode.SETLIST && Opcode.c(instruction) == 0) {
                pc++; // the next word is an operand
            } else if (Opcode.of(instruction) == Opcode.FORPREP) {
                NumericLoop loop =
                        new NumericLoopDecoder(prototype, Opcode.a(instruction)).decode(pc, Opcode.sbx(instruction));
                if (loop != null) {
                    loops = loops.length == 0 ? new NumericLoop[code.length] : loops;
                    loops[pc] = loop;
                }
            }
        }
        return loops;
    }

    private @Nullable NumericLoop decode(int startPc, int length) {
        Instruction[] body = new Instruction[length];
        for (int i = 0; i < length && supported; i++) {
            body[i] = decode(prototype.code()[startPc + i]);
        }
        if (!supported) {
            return null;
        }
        int[] variables = new int[numberRegisters.get(0, control).cardinality()];
        for (int i = 0, register = -1; i < variables.length; i++) {
            register = numberRegisters.nextSetBit(register + 1);
            variables[i] = register;
        }
        return new NumericLoop(
                startPc,
                control,
                body,
                variables,
                Math.max(control + 4, numberRegisters.length()),
                prototype.registers(),
                Arrays.copyOf(constants, constantCount));
    }

    private Instruction decode(int instruction) {
        int opcode = Opcode.of(instruction);
        int a = Opcode.a(instruction);
        int b = Opcode.b(instruction);
        int c = Opcode.c(instruction);
        return switch (opcode) {
            case Opcode.MOVE, Opcode.UNM -> new Instruction(opcode, number(a), number(b), 0);
            case Opcode.LOADK -> new Instruction(Opcode.MOVE, number(a), constant(Opcode.bx(instruction)), 0);
            case Opcode.ADD, Opcode.SUB, Opcode.MUL, Opcode.DIV, Opcode.MOD, Opcode.POW ->
                new Instruction(opcode, number(a), number(b), number(c));
            case Opcode.EQ, Opcode.LT, Opcode.LE, Opcode.SETTABLE -> new Instruction(opcode, a, number(b), number(c));
            case Opcode.GETTABLE -> new Instruction(opcode, number(a), b, number(c));
            default -> {
                supported &= opcode == Opcode.JMP && Opcode.sbx(instruction) >= 0; // a backward jump counts a step
                yield new Instruction(opcode, 0, Opcode.sbx(instruction), 0);
            }
        };
    }

    /** Returns the index of a register or constant that must be a number. */
    private int number(int operand) {
        if (operand >= Opcode.CONSTANT) {
            return constant(operand - Opcode.CONSTANT);
        }
        numberRegisters.set(operand);
        return operand;
    }

    private int constant(int index) {
        if (constantCount < MAX_CONSTANTS && prototype.constants()[index] instanceof Double value) {
            constants[constantCount] = value;
            return prototype.registers() + constantCount++;
        }
        supported = false;
        return 0;
    }
}
