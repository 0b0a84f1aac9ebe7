package io.clusterjar.lua;

import io.clusterjar.testing.OptionalProgram;
import io.clusterjar.testing.Tier;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Compares the output of random programs with PUC Lua 5.1, including errors and table iteration order. */
@Timeout(value = 1, unit = TimeUnit.DAYS)
class LuaLikeReferenceTest {
    @Test
    void shouldMatchReferenceOutputForRandomPrograms() {
        OptionalProgram.LUA.require(); // the reference runs on another thread, which cannot skip the test
        ProgramComparison comparison =
                new ProgramComparison(new ReferenceLua(), LuaProgram.runner(ReferenceLua.CALLERS));
        new ProgramFuzzer(comparison, false).run(Tier.select(300, 1_000, 2_000));
    }
}
