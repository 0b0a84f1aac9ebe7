package io.clusterjar.lua.compiler;

/**
 * The Lua 5.1 instruction set and its 32-bit encoding ({@code lopcodes.h}).
 *
 * <pre>
 * 31       23 22       14 13      6 5      0
 * |    B     |     C     |    A    | opcode |
 * |         Bx           |    A    | opcode |
 * </pre>
 *
 * <p>R(x) is a register and K(x) a constant. RK(x) is a constant if bit 8 of x is set, otherwise a register.
 */
public final class Opcode {
    /** {@code R(A) := R(B)}. */
    public static final int MOVE = 0;
    /** {@code R(A) := K(Bx)}. */
    public static final int LOADK = 1;
    /** {@code R(A) := (bool) B; if (C) pc++}. */
    public static final int LOADBOOL = 2;
    /** {@code R(A) := ... := R(B) := nil}. */
    public static final int LOADNIL = 3;
    /** {@code R(A) := upvalue[B]}. */
    public static final int GETUPVAL = 4;
    /** {@code R(A) := globals[K(Bx)]}. */
    public static final int GETGLOBAL = 5;
    /** {@code R(A) := R(B)[RK(C)]}. */
    public static final int GETTABLE = 6;
    /** {@code globals[K(Bx)] := R(A)}. */
    public static final int SETGLOBAL = 7;
    /** {@code upvalue[B] := R(A)}. */
    public static final int SETUPVAL = 8;
    /** {@code R(A)[RK(B)] := RK(C)}. */
    public static final int SETTABLE = 9;
    /** {@code R(A) := {}}, with array size B and hash size C as floating-point bytes. */
    public static final int NEWTABLE = 10;
    /** {@code R(A+1) := R(B); R(A) := R(B)[RK(C)]}. */
    public static final int SELF = 11;
    /** {@code R(A) := RK(B) + RK(C)}. The next five opcodes have the same form. */
    public static final int ADD = 12;

    public static final int SUB = 13;
    public static final int MUL = 14;
    public static final int DIV = 15;
    public static final int MOD = 16;
    public static final int POW = 17;
    /** {@code R(A) := -R(B)}. */
    public static final int UNM = 18;
    /** {@code R(A) := not R(B)}. */
    public static final int NOT = 19;
    /** {@code R(A) := #R(B)}. */
    public static final int LEN = 20;
    /** {@code R(A) := R(B) .. ... .. R(C)}. */
    public static final int CONCAT = 21;
    /** {@code pc += sBx}. */
    public static final int JMP = 22;
    /** {@code if ((RK(B) == RK(C)) ~= A) pc++}. The next two opcodes have the same form. */
    public static final int EQ = 23;

    public static final int LT = 24;
    public static final int LE = 25;
    /** {@code if (bool(R(A)) ~= C) pc++}. */
    public static final int TEST = 26;
    /** {@code if (bool(R(B)) == C) R(A) := R(B) else pc++}. */
    public static final int TESTSET = 27;
    /** {@code R(A), ... := R(A)(R(A+1), ...)}: B - 1 arguments, C - 1 results; 0 means up to the top. */
    public static final int CALL = 28;
    /** {@code return R(A)(R(A+1), ...)}. */
    public static final int TAILCALL = 29;
    /** {@code return R(A), ...}: B - 1 values; 0 means up to the top. */
    public static final int RETURN = 30;
    /** {@code R(A) += R(A+2); if (R(A) <= R(A+1)) { pc += sBx; R(A+3) := R(A) }}. */
    public static final int FORLOOP = 31;
    /** {@code R(A) -= R(A+2); pc += sBx}. */
    public static final int FORPREP = 32;
    /** {@code R(A+3), ... := R(A)(R(A+1), R(A+2)); if (R(A+3) ~= nil) R(A+2) := R(A+3) else pc++}: C results. */
    public static final int TFORLOOP = 33;
    /**
     * {@code R(A)[(C-1)*50+i] := R(A+i)}, {@code 1 <= i <= B}. If C is 0, the next word holds it. B = 0 means up to the
     * top.
     */
    public static final int SETLIST = 34;
    /** Closes the upvalues of R(A) and above. */
    public static final int CLOSE = 35;
    /**
     * {@code R(A) := closure of prototype Bx}. One word per upvalue follows: MOVE for a local, GETUPVAL for an upvalue.
     */
    public static final int CLOSURE = 36;
    /** {@code R(A), ... := ...}: B - 1 values; 0 means all. */
    public static final int VARARG = 37;
    /** Not in standard Lua. Runs the line hook, which then patches in the real instruction. */
    public static final int LINE = 38;

    /** The bit that marks an RK operand as a constant. */
    public static final int CONSTANT = 1 << 8;
    /** The largest constant index that fits in an RK operand. */
    static final int MAX_OPERAND_CONSTANT = CONSTANT - 1;

    static final int MAX_A = (1 << 8) - 1;
    static final int MAX_C = (1 << 9) - 1;
    static final int MAX_BX = (1 << 18) - 1;
    private static final int MAX_SBX = MAX_BX >> 1;

    /** Maximum values stored by one {@link #SETLIST}. */
    public static final int FIELDS_PER_FLUSH = 50;

    private Opcode() {}

    static int abc(int opcode, int a, int b, int c) {
        return opcode | a << 6 | c << 14 | b << 23;
    }

    static int abx(int opcode, int a, int bx) {
        return opcode | a << 6 | bx << 14;
    }

    static int asbx(int opcode, int a, int sbx) {
        return abx(opcode, a, sbx + MAX_SBX);
    }

    /** Returns the opcode of an instruction. */
    public static int of(int instruction) {
        return instruction & 0x3f;
    }

    public static int a(int instruction) {
        return instruction >>> 6 & 0xff;
    }

    public static int b(int instruction) {
        return instruction >>> 23;
    }

    public static int c(int instruction) {
        return instruction >>> 14 & 0x1ff;
    }

    public static int bx(int instruction) {
        return instruction >>> 14;
    }

    public static int sbx(int instruction) {
        return (instruction >>> 14) - MAX_SBX;
    }

    static boolean fitsSbx(int distance) {
        return Math.abs(distance) <= MAX_SBX;
    }

    static int withOpcode(int instruction, int opcode) {
        return instruction & ~0x3f | opcode;
    }

    static int withA(int instruction, int a) {
        return instruction & ~(0xff << 6) | a << 6;
    }

    static int withB(int instruction, int b) {
        return instruction & ~(0x1ff << 23) | b << 23;
    }

    static int withC(int instruction, int c) {
        return instruction & ~(0x1ff << 14) | c << 14;
    }

    static int withSbx(int instruction, int sbx) {
        return instruction & 0x3fff | (sbx + MAX_SBX) << 14;
    }

    /** Returns true for a test, which is always followed by its jump. */
    public static boolean isTest(int opcode) {
        return opcode >= EQ && opcode <= TESTSET;
    }

    /** Rounds a size up to a floating-point byte {@code eeeeexxx}, which means {@code 1xxx * 2^(eeeee-1)}. */
    static int floatingByte(int size) {
        int mantissa = size;
        int exponent = 0;
        while (mantissa >= 16) {
            mantissa = mantissa + 1 >> 1;
            exponent++;
        }
        return mantissa < 8 ? mantissa : exponent + 1 << 3 | mantissa - 8;
    }

    public static int fromFloatingByte(int value) {
        int exponent = value >> 3 & 31;
        return exponent == 0 ? value : (value & 7) + 8 << exponent - 1;
    }
}
