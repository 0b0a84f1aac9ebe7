package io.clusterjar.lua;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.lua.library.TableLibrary;
import io.clusterjar.lua.value.JavaFunction;
import io.clusterjar.lua.value.LuaString;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a loop can pause in every iteration, wherever its body spends the time. */
class ScriptPausingTest {
    private static final ScriptSupervisor ALWAYS = new ScriptSupervisor() {
        @Override
        public boolean shouldPause(boolean possible) {
            return possible;
        }

        @Override
        public boolean canAllocate(long bytes) {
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
    void shouldPauseInEachIteration(String program) {
        LuaVm lua = new LuaVm();
        lua.globals().set("table", TableLibrary.open());
        lua.globals().set("setmetatable", lua.baseFunctions().get("setmetatable"));
        lua.globals().set("compute", (JavaFunction) call -> call.consumeSteps(20_000));
        lua.globals().set("wait", (JavaFunction) call -> call.requestPoll());
        lua.setSupervisor(ALWAYS);

        LuaExecution execution = lua.start(lua.load(LuaString.of("=program"), LuaString.of(program)));
        int pauses = 0;
        while (!execution.resume()) {
            pauses++;
        }

        assertThat(pauses).isGreaterThanOrEqualTo(4); // no pause is needed after the last iteration
    }
}
