package io.clusterjar.json;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.json.value.JsonDouble;
import io.clusterjar.json.value.JsonInteger;
import io.clusterjar.json.value.JsonNumber;

/** The operations of the {@code JSON.NUM*} commands. Two signed integers give an integer, all else a double. */
enum Arithmetic {
    ADD("json.numincrby"),
    MULTIPLY("json.nummultby"),
    POWER("json.numpowby");

    private static final long MAX_EXPONENT = 0xffff_ffffL;

    final String event;

    Arithmetic(String event) {
        this.event = event;
    }

    JsonNumber apply(JsonNumber left, JsonNumber right) {
        if (left instanceof JsonInteger a && right instanceof JsonInteger b && !a.unsigned() && !b.unsigned()) {
            try {
                return JsonInteger.of(exact(a.value(), b.value()));
            } catch (ArithmeticException overflow) {
                throw new CommandError("ERR numeric overflow");
            }
        }
        double result = switch (this) {
            case ADD -> left.doubleValue() + right.doubleValue();
            case MULTIPLY -> left.doubleValue() * right.doubleValue();
            case POWER -> StrictMath.pow(left.doubleValue(), right.doubleValue());
        };
        if (!Double.isFinite(result)) {
            throw new CommandError("ERR result is not a number");
        }
        return new JsonDouble(result);
    }

    private long exact(long a, long b) {
        return switch (this) {
            case ADD -> Math.addExact(a, b);
            case MULTIPLY -> Math.multiplyExact(a, b);
            case POWER -> power(a, b);
        };
    }

    private static long power(long base, long exponent) {
        if (exponent < 0 || exponent > MAX_EXPONENT) {
            throw new ArithmeticException("exponent out of range");
        }
        if (exponent == 0) {
            return 1;
        }
        long root = power(base, exponent / 2);
        return Math.multiplyExact(root, exponent % 2 == 0 ? root : Math.multiplyExact(root, base));
    }
}
