package io.clusterjar.lua;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.lua.library.TableLibrary;
import io.clusterjar.lua.value.JavaFunction;
import io.clusterjar.lua.value.LuaError;
import io.clusterjar.lua.value.LuaString;
import io.clusterjar.lua.value.LuaTable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScriptOutOfMemoryTest {
    private final LuaVm lua = new LuaVm();

    @BeforeEach
    void open() {
        LuaTable base = lua.baseFunctions();
        for (Object name = base.next(null); name != null; name = base.next(name)) {
            lua.globals().set(name, base.get(name));
        }
        lua.globals().set("table", TableLibrary.open());
    }

    private @Nullable Object[] run(String program) {
        return lua.call(lua.load(LuaString.of("=program"), LuaString.of(program)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "t[i] = i",
                "t['k' .. i] = i",
                "rawset(t, i, i)",
                "table.insert(t, i)",
                "table.insert(t, i, i)",
                "select('#', unpack(t, 1, 7000))",
            })
    void shouldCheckMemoryForEveryWayOfFillingATable(String body) {
        lua.setSupervisor(new ScriptSupervisor() {
            @Override
            public boolean shouldPause(boolean possible) {
                return false;
            }

            @Override
            public boolean canAllocate(long bytes) {
                return false;
            }
        });
        assertThatThrownBy(() -> run("local t = {} for i = 1, 200000 do " + body + " end"))
                .isInstanceOf(LuaError.class)
                .hasMessage("not enough memory");
    }

    /** The abandoned frames must also not be mistaken for those of the {@code pcall} that catches the error. */
    @Test
    void shouldNotResumeFunctionsWhenErrorHandlingRunsOutOfMemory() {
        lua.globals().set("call", (JavaFunction) call -> call.returns(call.invoke(call.get(1))));
        boolean[] thrown = new boolean[1];
        lua.pcallResults(error -> {
            if (!thrown[0]) {
                thrown[0] = true;
                throw new OutOfMemoryError("as if");
            }
            return new Object[] {false, error};
        });

        @Nullable
        Object[] results = run("local wentOn = false "
                + "local ok, why = pcall(function() call(function() "
                + "pcall(function() pcall(function() error('x') end) end) wentOn = true end) end) "
                + "return ok, why, wentOn");

        assertThat(results).containsExactly(false, LuaString.of("not enough memory"), false);
    }
}
