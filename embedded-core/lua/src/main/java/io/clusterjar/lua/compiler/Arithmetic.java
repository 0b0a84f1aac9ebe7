package io.clusterjar.lua.compiler;

import io.clusterjar.lua.value.LuaNumbers;

/** Lua's arithmetic rules, shared by constant folding and the interpreter. */
public final class Arithmetic {
    private Arithmetic() {}

    public static double add(double a, double b) {
        return withPortableNan(a + b, a, b);
    }

    public static double subtract(double a, double b) {
        return withPortableNan(a - b, a, b);
    }

    public static double multiply(double a, double b) {
        return withPortableNan(a * b, a, b);
    }

    public static double divide(double a, double b) {
        return withPortableNan(a / b, a, b);
    }

    public static double mod(double a, double b) {
        return withPortableNan(a - Math.floor(a / b) * b, a, b);
    }

    /** Computes C's {@code pow}, which differs from Java's for the bases 1 and -1. */
    public static double pow(double a, double b) {
        return LuaNumbers.power(a, b);
    }

    /** A script can print the sign of a NaN, which Java leaves to the processor and the JIT compiler. */
    private static double withPortableNan(double result, double a, double b) {
        return Double.isNaN(result) ? nanOf(a, b) : result;
    }

    /** Returns the NaN of x86: the first operand that is one, or else the default. */
    private static double nanOf(double a, double b) {
        return Double.isNaN(a) ? a : Double.isNaN(b) ? b : LuaNumbers.NEGATIVE_NAN;
    }
}
