package io.clusterjar.lua;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.lua.library.TableLibrary;
import io.clusterjar.lua.value.JavaFunction;
import io.clusterjar.lua.value.LuaString;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a loop can pause in every iteration, wherever its body spends the time. */
class PausesTest {
    private static final Watch ALWAYS = new Watch() {
        @Override
        public boolean pauses(boolean possible) {
            return possible;
        }

        @Override
        public boolean lends(long bytes) {
            return true;
        }
    };

    @ParameterizedTest
    @ValueSource(
            strings = {
                "for i = 1, 5 do for j = 1, 20000 do end end",
                "for i = 1, 5 do compute() end",
                "for i = 1, 5 do wait() end",
                "for i = 1, 5 do table.sort({2, 1}, function(a, b) for j = 1, 20000 do end return a < b end) end",
                "local t = setmetatable({}, {__index = function() for j = 1, 20000 do end end}) "
                        + "for i = 1, 5 do local x = t[i] end",
            })
    void shouldPauseInEachRound(String program) {
        Lua lua = new Lua();
        lua.globals().set("table", TableLibrary.open());
        lua.globals().set("setmetatable", lua.baseFunctions().get("setmetatable"));
        lua.globals().set("compute", (JavaFunction) call -> call.spend(20_000));
        lua.globals().set("wait", (JavaFunction) call -> call.tookLong());
        lua.watch(ALWAYS);

        Execution execution = lua.start(lua.load(LuaString.of("=program"), LuaString.of(program)));
        int pauses = 0;
        while (!execution.proceed()) {
            pauses++;
        }

        assertThat(pauses).isGreaterThanOrEqualTo(4); // no pause is needed after the last iteration
    }
}
