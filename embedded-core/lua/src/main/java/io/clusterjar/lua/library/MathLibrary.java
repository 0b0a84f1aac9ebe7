package io.clusterjar.lua.library;

import io.clusterjar.lua.math.Exponentials;
import io.clusterjar.lua.math.Trigonometry;
import io.clusterjar.lua.value.JavaFunction;
import io.clusterjar.lua.value.LazyFunction;
import io.clusterjar.lua.value.LuaCall;
import io.clusterjar.lua.value.LuaNumbers;
import io.clusterjar.lua.value.LuaTable;

/**
 * The {@code math} library, one instance per node. As in Redis, {@code math.random} uses the {@code drand48} generator.
 * Its state carries over between scripts, and its initial seed is the same on every node.
 */
public final class MathLibrary implements LazyFunction.Library {
    private static final double DEGREE = Math.PI / 180;
    private static final double HALF_LOG_2 = 0.34657359027997264;
    /** From this value on, {@code exp(-x)} is negligible compared with {@code exp(x)}. */
    private static final double LARGE = 22;
    /** Below this value, {@code exp} does not overflow. */
    private static final double MAX_EXPONENT = 709.78;

    private static final long MULTIPLIER = 0x5DEECE66DL;
    private static final long INCREMENT = 0xB;
    private static final long MASK = (1L << 48) - 1;
    private static final long INITIAL_STATE = 0x1234ABCD330EL;
    private static final int SEED_LOW = 0x330E;

    private long state = INITIAL_STATE;

    public MathLibrary() {}

    /** Creates a library with a copy of another's generator state. */
    public MathLibrary(MathLibrary other) {
        state = other.state;
    }

    /** Returns a new function table. All tables of one instance share its generator. */
    public LuaTable open() {
        LuaTable table = new LuaTable(0, 32);
        LazyFunction.add(
                table,
                this,
                "abs atan ceil cosh deg exp floor rad sinh tanh acos asin cos log log10 sin sqrt tan atan2 fmod");
        table.set("mod", table.get("fmod"));
        LazyFunction.add(table, this, "frexp ldexp max min modf pow random randomseed");
        table.set("pi", Math.PI);
        table.set("huge", Double.POSITIVE_INFINITY);
        return table;
    }

    @Override
    public JavaFunction function(String name) {
        return switch (name) {
            case "abs" -> call -> call.returns(Math.abs(call.number(1)));
            case "atan" -> call -> call.returns(StrictMath.atan(call.number(1)));
            case "ceil" -> call -> call.returns(Math.ceil(call.number(1)));
            case "cosh" -> call -> call.returns(hyperbolicCosine(call.number(1)));
            case "deg" -> call -> call.returns(call.number(1) / DEGREE);
            case "exp" -> call -> call.returns(Exponentials.exp(call.number(1)));
            case "floor" -> call -> call.returns(Math.floor(call.number(1)));
            case "rad" -> call -> call.returns(call.number(1) * DEGREE);
            case "sinh" -> call -> call.returns(StrictMath.sinh(call.number(1)));
            case "tanh" -> call -> call.returns(StrictMath.tanh(call.number(1)));
            case "acos" ->
                call -> {
                    double x = call.number(1);
                    call.returns(orNan(x, StrictMath.acos(x)));
                };
            case "asin" ->
                call -> {
                    double x = call.number(1);
                    call.returns(orNan(x, StrictMath.asin(x)));
                };
            case "cos" ->
                call -> {
                    double x = call.number(1);
                    call.returns(orNegativeNan(x, Trigonometry.cos(x)));
                };
            case "log" ->
                call -> {
                    double x = call.number(1);
                    call.returns(orNegativeNan(x, Exponentials.log(x)));
                };
            case "log10" ->
                call -> {
                    double x = call.number(1);
                    call.returns(orNan(x, StrictMath.log10(x)));
                };
            case "sin" ->
                call -> {
                    double x = call.number(1);
                    call.returns(orNegativeNan(x, Trigonometry.sin(x)));
                };
            case "sqrt" ->
                call -> {
                    double x = call.number(1);
                    call.returns(orNegativeNan(x, StrictMath.sqrt(x)));
                };
            case "tan" ->
                call -> {
                    double x = call.number(1);
                    call.returns(orNegativeNan(x, Trigonometry.tan(x)));
                };
            case "atan2" -> call -> call.returns(StrictMath.atan2(call.number(1), call.number(2)));
            case "fmod" -> call -> call.returns(remainder(call.number(1), call.number(2)));
            case "frexp" -> MathLibrary::frexp;
            case "ldexp" -> call -> call.returns(Math.scalb(call.number(1), (int) call.integer(2)));
            case "max" -> MathLibrary::max;
            case "min" -> MathLibrary::min;
            case "modf" -> MathLibrary::modf;
            case "pow" -> call -> call.returns(LuaNumbers.power(call.number(1), call.number(2)));
            case "random" -> this::random;
            case "randomseed" ->
                call -> {
                    seed((int) call.integer(1));
                    call.returns();
                };
            default -> throw new IllegalArgumentException(name);
        };
    }

    /** Matches the sign of NaN in the C library, which varies by function. A NaN argument is returned unchanged. */
    private static double orNan(double x, double result) {
        return !Double.isNaN(result) ? result : !Double.isNaN(x) ? Double.NaN : x;
    }

    private static double orNegativeNan(double x, double result) {
        return !Double.isNaN(result) ? result : !Double.isNaN(x) ? LuaNumbers.NEGATIVE_NAN : x;
    }

    private static double remainder(double a, double b) {
        return orNegativeNan(!Double.isNaN(a) ? b : a, a % b);
    }

    /** Computes {@code cosh} like the C library, whose {@code exp} is more accurate than that of {@link StrictMath}. */
    private static double hyperbolicCosine(double x) {
        double magnitude = Math.abs(x);
        if (Double.isNaN(x)) {
            return x;
        } else if (magnitude < HALF_LOG_2) {
            double more = StrictMath.expm1(magnitude);
            return 1 + more * more / (2 * (1 + more));
        } else if (magnitude < LARGE) {
            double power = Exponentials.exp(magnitude);
            return power / 2 + 0.5 / power;
        }
        double root = Exponentials.exp(magnitude / 2); // exp(x) can overflow although half of it does not
        return magnitude < MAX_EXPONENT ? Exponentials.exp(magnitude) / 2 : root / 2 * root;
    }

    private static void frexp(LuaCall call) {
        double value = call.number(1);
        if (value == 0 || Double.isNaN(value) || Double.isInfinite(value)) {
            call.returns(value, 0.0);
            return;
        }
        int exponent = Math.getExponent(value) + 1;
        double fraction = value;
        if (exponent <= Double.MIN_EXPONENT) { // subnormal
            exponent = Math.getExponent(value * 0x1p54) + 1;
            fraction = value * 0x1p54;
            call.returns(Math.scalb(fraction, -exponent), exponent - 54.0);
            return;
        }
        call.returns(Math.scalb(fraction, -exponent), (double) exponent);
    }

    private static void modf(LuaCall call) {
        double value = call.number(1);
        double integral = value < 0 ? Math.ceil(value) : Math.floor(value);
        double fraction = Double.isInfinite(value) ? 0 : value - integral;
        call.returns(integral, Math.copySign(fraction, value));
    }

    private static void max(LuaCall call) {
        double max = call.number(1);
        for (int i = 2; i <= call.count(); i++) {
            double next = call.number(i);
            max = next > max ? next : max;
        }
        call.returns(max);
    }

    private static void min(LuaCall call) {
        double min = call.number(1);
        for (int i = 2; i <= call.count(); i++) {
            double next = call.number(i);
            min = next < min ? next : min;
        }
        call.returns(min);
    }

    // ---- random numbers

    /** Seeds the generator, like {@code math.randomseed}. */
    public void seed(int seed) {
        state = (seed & 0xffffffffL) << 16 | SEED_LOW;
    }

    private double next() {
        state = state * MULTIPLIER + INCREMENT & MASK;
        return (double) ((state >>> 17) % Integer.MAX_VALUE) / Integer.MAX_VALUE;
    }

    private void random(LuaCall call) {
        double sample = next(); // advances even if the arguments are invalid
        switch (call.count()) {
            case 0 -> call.returns(sample);
            case 1 -> {
                int max = (int) call.integer(1);
                if (max < 1) {
                    throw call.argumentError(1, "interval is empty");
                }
                call.returns(Math.floor(sample * max) + 1);
            }
            case 2 -> {
                int min = (int) call.integer(1);
                int max = (int) call.integer(2);
                if (min > max) {
                    throw call.argumentError(2, "interval is empty");
                }
                call.returns(Math.floor(sample * (max - min + 1)) + min); // overflows as in C
            }
            default -> throw call.error("wrong number of arguments");
        }
    }
}
