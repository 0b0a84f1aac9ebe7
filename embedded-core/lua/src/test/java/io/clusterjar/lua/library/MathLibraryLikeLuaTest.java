package io.clusterjar.lua.library;

import io.clusterjar.lua.value.LuaTable;
import java.util.Random;
import org.junit.jupiter.api.Test;

class MathLibraryLikeLuaTest {
    private static final int CASES = Integer.getInteger("clusterjar.test.lua.cases", 10_000);
    private static final long SEED = Long.getLong("clusterjar.test.lua.seed", 1);

    private final Random random = new Random(SEED);
    private final LuaTable library = new MathLibrary().open();
    private final LuaCases cases = new LuaCases();

    private void compare(int ulps, String... functions) {
        while (cases.count() < CASES) {
            String name = functions[random.nextInt(functions.length)];
            switch (random.nextInt(9)) {
                case 0 -> cases.add("math." + name, library.get(name), NumberCases.any(random));
                case 1 ->
                    cases.add(
                            "math." + name,
                            library.get(name),
                            NumberCases.any(random),
                            NumberCases.any(random),
                            NumberCases.any(random));
                default ->
                    cases.add(
                            "math." + name,
                            library.get(name),
                            NumberCases.any(random),
                            random.nextInt(2) == 0 ? (Object) NumberCases.any(random) : random.nextInt(40) - 20.0);
            }
        }
        cases.compare(ulps);
    }

    @Test
    void shouldMatchLuaExactly() {
        compare(0, "abs", "ceil", "deg", "floor", "fmod", "frexp", "ldexp", "max", "min", "mod", "modf", "rad", "sqrt");
    }

    /** The last digit of these functions depends on the CPU in the reference Lua too. */
    @Test
    void shouldMatchLuaWithinTwoUlps() {
        compare(
                2, "acos", "asin", "atan", "atan2", "cos", "cosh", "exp", "log", "log10", "pow", "sin", "sinh", "tan",
                "tanh");
    }
}
