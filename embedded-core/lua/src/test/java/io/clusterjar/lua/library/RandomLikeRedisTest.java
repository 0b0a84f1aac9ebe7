package io.clusterjar.lua.library;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.clusterjar.lua.value.LuaString;
import io.clusterjar.lua.value.LuaTable;
import io.clusterjar.testing.BesideRedis;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RespClient;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Compares {@code math.random} with the generator of redis-server. */
@BesideRedis
class RandomLikeRedisTest {
    private static final String[] ARGUMENTS = {"", "10", "1000000", "-5, 5", "0", "3, 2", "1, 2, 3", "-2^31, 2^31 - 1"};
    private static final @Nullable Object[][] VALUES = {
        {}, {10.0}, {1e6}, {-5.0, 5.0}, {0.0}, {3.0, 2.0}, {1.0, 2.0, 3.0}, {-0x1p31, 0x1p31 - 1}
    };

    private final LuaTable library = new MathLibrary().open();

    @Test
    void shouldGenerateSameNumbersForSameSeed(RealRedis redis) {
        LuaTable strings = StringLibrary.open();
        try (RespClient client = redis.connect()) {
            for (double seed : new double[] {0, 1, -1, 12345.6, 1e10, -0x1p31}) {
                StringBuilder script = new StringBuilder("math.randomseed(" + seed + ") local r = {}\n");
                StringBuilder expected = new StringBuilder();
                LibraryCall.results(library.get("randomseed"), seed);
                for (int i = 0; i < 40; i++) {
                    int which = i % ARGUMENTS.length;
                    String call = ARGUMENTS[which].isEmpty() ? "math.random" : "math.random, " + ARGUMENTS[which];
                    script.append("r[#r + 1] = tostring(select(2, pcall(")
                            .append(call)
                            .append(")))\n");
                    expected.append(nextRandom(strings, VALUES[which])).append('\n');
                }
                String reply = client.call("EVAL", script + "return table.concat(r, '\\n') .. '\\n'", "0");
                assertEquals(
                        expected.toString(),
                        reply.substring(reply.indexOf('\n') + 1).stripTrailing() + "\n");
            }
        }
    }

    private String nextRandom(LuaTable strings, @Nullable Object[] arguments) {
        try {
            Object number = LibraryCall.results(library.get("random"), arguments)[0];
            return String.valueOf(LibraryCall.results(strings.get("format"), LuaString.of("%.14g"), number)[0]);
        } catch (io.clusterjar.lua.value.LuaError e) {
            return String.valueOf(e.getMessage());
        }
    }

    @Test
    void shouldStartWithSameSeedAsNewServer() {
        assertEquals(0.39646477363839, (double) LibraryCall.results(library.get("random"))[0], 1e-13);
    }
}
