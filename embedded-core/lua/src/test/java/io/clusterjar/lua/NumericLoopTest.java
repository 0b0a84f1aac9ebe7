package io.clusterjar.lua;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.lua.value.LuaError;
import io.clusterjar.lua.value.LuaString;
import io.clusterjar.lua.value.LuaTable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the fast path of numeric loops with the interpreter, which runs every loop while a line hook is set. */
class NumericLoopTest {
    private static final int RANDOM_LOOPS = 400;
    private static final String VARIABLES = """
            local x, y, text, none = 1, 2.5, '3', nil
            local t, mixed = {}, {1, 2, 'a', 4, [0] = 7}
            local proxy = setmetatable({5}, {__index = mixed, __newindex = t})
            """;
    private static final List<String> OPERANDS =
            List.of("x", "y", "i", "i", "x", "2", "0", "-1", "0.5", "-y", "mixed[i]", "proxy[i]", "mixed[1]", "text");
    private static final List<String> TARGETS =
            List.of("x", "y", "x", "i", "t[i]", "t[i]", "t[x]", "mixed[i]", "proxy[i]", "none");
    private static final List<String> RANGES = List.of("1, 2", "1, 9", "4, 1, -1", "0, 2, 0.5", "3, 1", "'1', 2");

    private static final LineListener IGNORE_LINES = new LineListener() {
        @Override
        public boolean onLine(String chunk, int line, boolean canPause) {
            return false;
        }

        @Override
        public void onResume() {
            throw new AssertionError("The listener never pauses");
        }
    };

    @Test
    void shouldMatchTheInterpreterWhenLoopsAreRandom() {
        int fast = 0;
        for (int seed = 0; seed < RANDOM_LOOPS; seed++) {
            Random random = new Random(seed);
            String loop =
                    "for i = %s do\n%s\n%s\nend".formatted(pick(random, RANGES), statement(random), statement(random));
            assertThat(run(loop, false, false)).as(loop).isEqualTo(run(loop, true, false));
            fast += hasFastPath(loop) ? 1 : 0;
        }
        assertThat(fast).isGreaterThan(RANDOM_LOOPS / 2);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "for i = 1, 25000 do x = x + i end",
                "for j = 1, 3 do for i = 1, 9000 do if i > 8000 then break end x = x + j end end",
                "for i = 1, 5 do t[0 / (i - 3)] = i end",
                "for i = 1, 70 do t[i] = i end t[3] = nil for i = 71, 140 do t[i] = i end",
                "local r = frozen for i = 1, 2 do r[i] = i end",
            })
    void shouldMatchTheInterpreterWhenALoopIsPolledOrFails(String loop) {
        assertThat(hasFastPath(loop)).isTrue();
        assertThat(run(loop, false, false)).isEqualTo(run(loop, true, false));
        assertThat(run(loop, false, true)).isEqualTo(run(loop, true, true));
    }

    @Test
    void shouldUseTheInterpreterWhenALoopHasTooManyConstants() {
        String atLimit = "for i = 1, 3 do " + "x = x + 1 ".repeat(NumericLoopDecoder.MAX_CONSTANTS);
        String beyond = atLimit + "x = x + 1 end";

        assertThat(hasFastPath(atLimit + "end")).isTrue();
        assertThat(hasFastPath(beyond)).isFalse();
        assertThat(run(atLimit + "end", false, false)).isEqualTo(run(atLimit + "end", true, false));
        assertThat(run(beyond, false, false)).isEqualTo(run(beyond, true, false));
    }

    private static String statement(Random random) {
        String value = pick(random, OPERANDS)
                + pick(random, List.of(" + ", " - ", " * ", " / ", " % ", " ^ "))
                + pick(random, OPERANDS);
        String condition = pick(random, OPERANDS)
                + pick(random, List.of(" < ", " <= ", " == ", " ~= ", " > "))
                + pick(random, OPERANDS);
        String target = pick(random, TARGETS);
        return switch (random.nextInt(6)) {
            case 0 -> "if " + condition + " then break end";
            case 1 -> "if " + condition + " then " + target + " = " + value + " else y = 4 end";
            case 2 -> "if " + condition + " or i == 2 then " + target + " = i end";
            case 3 -> "local z = " + value + " " + target + " = z";
            default -> target + " = " + value;
        };
    }

    private static String pick(Random random, List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static boolean hasFastPath(String loop) {
        Closure closure = (Closure) new LuaVm().load(LuaString.of("=loop"), LuaString.of(VARIABLES + loop));
        return Arrays.stream(NumericLoopDecoder.decodeAll(closure.code.prototype))
                .anyMatch(Objects::nonNull);
    }

    /** Returns everything observable: the polls and pauses, then the error or the variables and table layouts. */
    private static List<Object> run(String loop, boolean hooked, boolean pausing) {
        List<Object> observed = new ArrayList<>();
        LuaVm lua = new LuaVm();
        LuaTable frozen = new LuaTable(2, 0);
        frozen.readOnly(true);
        lua.globals().set("frozen", frozen);
        lua.globals().set("setmetatable", lua.baseFunctions().get("setmetatable"));
        if (hooked) {
            lua.setLineListener(IGNORE_LINES);
        }
        lua.setSupervisor(new ScriptSupervisor() {
            @Override
            public boolean shouldPause(boolean possible) {
                observed.add("poll");
                return pausing;
            }

            @Override
            public boolean canAllocate(long bytes) {
                return true;
            }
        });
        String program = VARIABLES + loop + " return x, y, text, none, t, mixed";
        LuaExecution execution = lua.start(lua.load(LuaString.of("=loop"), LuaString.of(program)));
        try {
            while (!execution.resume()) {
                observed.add("pause");
            }
            Arrays.stream(execution.results()).map(NumericLoopTest::describe).forEach(observed::add);
        } catch (LuaError error) {
            observed.add(error.getMessage());
        }
        observed.add(lua.steps);
        return observed;
    }

    private static Object describe(Object value) {
        if (!(value instanceof LuaTable table)) {
            return value;
        }
        List<Object> slots = new ArrayList<>();
        for (int slot = 0; slot < table.slots(); slot++) {
            slots.add(table.keyAt(slot));
            slots.add(table.valueAt(slot));
        }
        return slots;
    }
}
