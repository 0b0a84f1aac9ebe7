package io.clusterjar.lua.compiler;

import io.clusterjar.lua.value.LuaNumbers;

/** Lua's arithmetic rules, shared by constant folding and the interpreter. */
public final class Arithmetic {
    private Arithmetic() {}

    public static double mod(double a, double b) {
        return a - Math.floor(a / b) * b;
    }

    /** Computes C's {@code pow}, which differs from Java's for the bases 1 and -1. */
    public static double pow(double a, double b) {
        return LuaNumbers.power(a, b);
    }
}
