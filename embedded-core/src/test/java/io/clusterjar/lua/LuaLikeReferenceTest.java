package io.clusterjar.lua;

import io.clusterjar.testing.OptionalProgram;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Random programs print what they print under PUC's Lua 5.1, errors and the order of tables included. */
@Timeout(value = 1, unit = TimeUnit.DAYS)
@Tag("once")
class LuaLikeReferenceTest {
    @Test
    void shouldPrintWhatTheReferencePrintsWhenProgramsAreRandom() {
        OptionalProgram.LUA.require(); // the duel calls it on another thread, which cannot skip the test
        ProgramDuel duel = new ProgramDuel(new ReferenceLua(), LuaProgram.runner(ReferenceLua.CALLERS));
        new ProgramFuzz(duel, false).run(2_000);
    }
}
