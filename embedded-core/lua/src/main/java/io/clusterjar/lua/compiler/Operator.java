package io.clusterjar.lua.compiler;

import org.jspecify.annotations.Nullable;

/** A binary operator with its left and right priority and its opcode. */
enum Operator {
    ADD(6, 6, Opcode.ADD),
    SUB(6, 6, Opcode.SUB),
    MUL(7, 7, Opcode.MUL),
    DIV(7, 7, Opcode.DIV),
    MOD(7, 7, Opcode.MOD),
    POW(10, 9, Opcode.POW),
    CONCAT(5, 4, Opcode.CONCAT),
    NE(3, 3, Opcode.EQ),
    EQ(3, 3, Opcode.EQ),
    LT(3, 3, Opcode.LT),
    LE(3, 3, Opcode.LE),
    GT(3, 3, Opcode.LT),
    GE(3, 3, Opcode.LE),
    AND(2, 2, -1),
    OR(1, 1, -1);

    static final int UNARY_PRIORITY = 8;

    final int left;
    final int right;
    final int opcode;

    Operator(int left, int right, int opcode) {
        this.left = left;
        this.right = right;
        this.opcode = opcode;
    }

    boolean isArithmetic() {
        return ordinal() <= POW.ordinal();
    }

    static @Nullable Operator of(int token) {
        return switch (token) {
            case '+' -> ADD;
            case '-' -> SUB;
            case '*' -> MUL;
            case '/' -> DIV;
            case '%' -> MOD;
            case '^' -> POW;
            case Lexer.CONCAT -> CONCAT;
            case Lexer.NE -> NE;
            case Lexer.EQ -> EQ;
            case '<' -> LT;
            case Lexer.LE -> LE;
            case '>' -> GT;
            case Lexer.GE -> GE;
            case Lexer.AND -> AND;
            case Lexer.OR -> OR;
            default -> null;
        };
    }
}
