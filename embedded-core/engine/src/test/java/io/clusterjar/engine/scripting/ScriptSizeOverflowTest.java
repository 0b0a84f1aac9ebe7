package io.clusterjar.engine.scripting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.lua.value.LuaError;
import org.junit.jupiter.api.Test;

/** Tests size calculations near {@code int} overflow directly, because real inputs would need too much memory. */
class ScriptSizeOverflowTest {
    private static final int LONGEST = Integer.MAX_VALUE - 8;

    @Test
    void shouldSampleWithinScriptBounds() {
        for (int length : new int[] {1, 8, 9, 268_435_457, 300_000_000, Integer.MAX_VALUE}) {
            for (int i = 1; i <= 8; i++) {
                assertThat(ScriptCache.sample(length, i)).isBetween(0, length - 1);
            }
            assertThat(ScriptCache.sample(length, 8)).isEqualTo(length - 1);
        }
    }

    @Test
    void shouldGrowArgumentBufferUpToArrayLimit() {
        assertThat(RedisLibrary.newCapacity(1024, 1025)).isEqualTo(2048);
        assertThat(RedisLibrary.newCapacity(1024, 5000)).isEqualTo(5000);
        assertThat(RedisLibrary.newCapacity(1 << 30, (1 << 30) + 1)).isEqualTo(LONGEST);
        assertThat(RedisLibrary.newCapacity(1 << 30, LONGEST)).isEqualTo(LONGEST);
        assertThatThrownBy(() -> RedisLibrary.newCapacity(1 << 30, LONGEST + 1L))
                .isInstanceOf(LuaError.class)
                .hasMessage("not enough memory");
    }
}
