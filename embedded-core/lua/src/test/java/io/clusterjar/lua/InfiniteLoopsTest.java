package io.clusterjar.lua;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that every kind of infinite loop can be aborted. */
@Timeout(value = 20, unit = TimeUnit.SECONDS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class InfiniteLoopsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "while true do end",
                "while not x do end",
                "repeat until x",
                "repeat until not y",
                "repeat local z = x or x until z",
                "repeat until a == b",
                "repeat until a > b",
                "repeat until a >= b",
                "repeat until not (a < b)",
                "for i = 2, 1, 0 do end",
                "for i = 1, 1 / 0 do end",
                "for _ in function() return 1 end do end",
                "local function f() return f() end f()"
            })
    void shouldBeStopped(String loop) {
        String program = "local x, y, a, b = nil, true, 1, 2 " + loop;

        List<String> printed = LuaProgram.runner(1).run(List.of(program));

        assertThat(printed).containsExactly(LuaRunner.TOO_LONG);
    }
}
