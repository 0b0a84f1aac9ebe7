package io.clusterjar.lua;

import io.clusterjar.lua.compiler.Opcode;
import io.clusterjar.lua.compiler.Prototype;
import io.clusterjar.lua.value.LuaString;
import org.jspecify.annotations.Nullable;

/**
 * The source name of a value in a register, for messages such as {@code attempt to index field 'x' (a nil value)}. It
 * is a local variable, or is found by symbolic execution, like {@code getobjname}.
 */
record VariableName(String kind, String name) {
    private static final String UNKNOWN = "?";

    /** Returns the name of the value in a register, or null. */
    static @Nullable VariableName of(CallFrame frame, int register) {
        return of(frame.closure.code.prototype, frame.pc - 1, register);
    }

    /** Returns the name of the function that the frame is calling, or null. */
    static @Nullable VariableName ofCalled(CallFrame frame) {
        int instruction = frame.closure.code.instructions[frame.pc - 1];
        return switch (Opcode.of(instruction)) {
            case Opcode.CALL, Opcode.TAILCALL, Opcode.TFORLOOP -> of(frame, Opcode.a(instruction));
            default -> null;
        };
    }

    private static @Nullable VariableName of(Prototype function, int pc, int register) {
        LuaString local = function.localName(register, pc);
        if (local != null) {
            return new VariableName("local", local.toString());
        }
        int instruction = function.code()[findLastWrite(function, pc, register)];
        int b = Opcode.b(instruction);
        return switch (Opcode.of(instruction)) {
            case Opcode.GETGLOBAL ->
                new VariableName("global", String.valueOf(function.constants()[Opcode.bx(instruction)]));
            case Opcode.MOVE -> b < Opcode.a(instruction) ? of(function, pc, b) : null;
            case Opcode.GETTABLE -> new VariableName("field", constant(function, Opcode.c(instruction)));
            case Opcode.GETUPVAL ->
                new VariableName("upvalue", function.upvalues().get(b).toString());
            case Opcode.SELF -> new VariableName("method", constant(function, Opcode.c(instruction)));
            default -> null;
        };
    }

    private static String constant(Prototype function, int operand) {
        return operand >= Opcode.CONSTANT && function.constants()[operand - Opcode.CONSTANT] instanceof LuaString name
                ? truncateAtNul(name.toString())
                : UNKNOWN;
    }

    /** Truncates at the first NUL, like a C string. */
    static String truncateAtNul(String text) {
        int zero = text.indexOf(0);
        return zero < 0 ? text : text.substring(0, zero);
    }

    /**
     * Returns the index of the last instruction before {@code end} that wrote the register, or of the final return if
     * none did.
     */
    private static int findLastWrite(Prototype function, int end, int register) {
        int[] code = function.code();
        int last = code.length - 1;
        for (int pc = 0; pc < end; pc++) {
            int instruction = code[pc];
            int a = Opcode.a(instruction);
            boolean sets = switch (Opcode.of(instruction)) {
                case Opcode.SETGLOBAL,
                        Opcode.SETUPVAL,
                        Opcode.SETTABLE,
                        Opcode.JMP,
                        Opcode.EQ,
                        Opcode.LT,
                        Opcode.LE,
                        Opcode.RETURN,
                        Opcode.SETLIST,
                        Opcode.CLOSE -> false;
                case Opcode.LOADNIL -> a <= register && register <= Opcode.b(instruction);
                case Opcode.SELF -> register == a || register == a + 1;
                case Opcode.TFORLOOP -> register >= a + 2;
                case Opcode.CALL, Opcode.TAILCALL -> register >= a;
                default -> register == a;
            };
            if (sets) {
                last = pc;
            }
            switch (Opcode.of(instruction)) {
                case Opcode.JMP, Opcode.FORLOOP, Opcode.FORPREP -> {
                    int target = pc + 1 + Opcode.sbx(instruction);
                    if (pc < target && target <= end) {
                        pc = target - 1;
                    }
                }
                case Opcode.SETLIST -> pc += Opcode.c(instruction) == 0 ? 1 : 0;
                case Opcode.CLOSURE ->
                    pc += function.functions()[Opcode.bx(instruction)]
                            .upvalues()
                            .size();
                default -> {}
            }
        }
        return last;
    }
}
