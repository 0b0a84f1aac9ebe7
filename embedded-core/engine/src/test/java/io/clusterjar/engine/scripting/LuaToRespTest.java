package io.clusterjar.engine.scripting;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.lua.value.LuaTable;
import org.junit.jupiter.api.Test;

class LuaToRespTest {
    private static final Memory LITTLE = new Memory() {
        @Override
        public boolean canAllocate(long bytes) {
            return bytes < 100_000;
        }

        @Override
        public boolean canStore(long bytes) {
            return false;
        }
    };

    @Test
    void shouldTerminateWhenTableContainsItselfTwice() {
        LuaTable table = new LuaTable();
        table.set(1, table);
        table.set(2, table);
        RespWriter out = new RespWriter(LITTLE);

        LuaToResp writer = new LuaToResp();
        writer.write(table, out, 2);
        assertThat(out.isOverflowed()).isTrue();

        RespWriter next = new RespWriter();
        writer.write(true, next, 2);
        assertThat(next.toBytes()).asString().isEqualTo(":1\r\n");
    }
}
