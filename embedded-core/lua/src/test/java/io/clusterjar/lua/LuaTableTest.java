package io.clusterjar.lua;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.lua.value.LuaTable;
import org.junit.jupiter.api.Test;

/** Covers table behaviour that cannot be compared with the reference Lua. */
class LuaTableTest {
    @Test
    void shouldStayUnchangedWhenGrowingRunsOutOfMemory() {
        LuaTable table = new LuaTable();
        for (int i = 1; i <= 20; i++) {
            table.set(i, (Object) (double) i);
            table.set("k" + i, (double) -i);
        }
        assertThatThrownBy(() -> table.reserve(Integer.MAX_VALUE)).isInstanceOf(OutOfMemoryError.class);
        table.set("more", true);

        for (int i = 1; i <= 20; i++) {
            assertThat(table.get(i)).isEqualTo((double) i);
            assertThat(table.get("k" + i)).isEqualTo((double) -i);
        }
        int count = 0;
        for (Object key = table.next(null); key != null; key = table.next(key)) {
            count++;
        }
        assertThat(count).isEqualTo(41);
    }
}
