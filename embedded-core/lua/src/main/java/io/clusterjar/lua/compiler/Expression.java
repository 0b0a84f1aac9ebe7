package io.clusterjar.lua.compiler;

/**
 * A parsed expression whose code is deferred until its destination is known ({@code expdesc}). Pending jumps form
 * linked lists through their target fields.
 */
final class Expression {
    /** Terminates a jump list. */
    static final int NO_JUMP = -1;

    enum Kind {
        /** An empty expression list. */
        VOID,
        NIL,
        TRUE,
        FALSE,
        /** Constant {@code info}. */
        CONSTANT,
        NUMBER,
        /** Register {@code info}. */
        LOCAL,
        /** Upvalue {@code info}. */
        UPVALUE,
        /** The global whose name is constant {@code info}. */
        GLOBAL,
        /** The table in register {@code info}, indexed by RK operand {@code key}. */
        INDEXED,
        /** A comparison whose jump is instruction {@code info}. */
        JUMP,
        /** The result of instruction {@code info}, whose target register is still open. */
        RELOCATABLE,
        /** A value in register {@code info}. */
        FIXED,
        /** The call at instruction {@code info}. */
        CALL,
        /** The {@code ...} at instruction {@code info}. */
        VARARG
    }

    Kind kind = Kind.VOID;
    int info;
    int key;
    double number;
    int trueJumps = NO_JUMP;
    int falseJumps = NO_JUMP;

    Expression() {}

    Expression(Kind kind, int info) {
        set(kind, info);
    }

    void set(Kind newKind, int newInfo) {
        kind = newKind;
        info = newInfo;
        trueJumps = NO_JUMP;
        falseJumps = NO_JUMP;
    }

    /** Changes the kind but keeps the jump lists. */
    void changeKind(Kind newKind, int newInfo) {
        kind = newKind;
        info = newInfo;
    }

    void copy(Expression other) {
        kind = other.kind;
        info = other.info;
        key = other.key;
        number = other.number;
        trueJumps = other.trueJumps;
        falseJumps = other.falseJumps;
    }

    boolean hasJumps() {
        return trueJumps != falseJumps;
    }

    boolean isNumeral() {
        return kind == Kind.NUMBER && !hasJumps();
    }

    /** Returns true if the expression can yield any number of values. */
    boolean isMultiValue() {
        return kind == Kind.CALL || kind == Kind.VARARG;
    }
}
