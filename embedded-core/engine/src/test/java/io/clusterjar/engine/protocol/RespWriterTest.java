package io.clusterjar.engine.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.port.memory.Memory;
import org.junit.jupiter.api.Test;

/** Tests replies that exceed the available memory. */
class RespWriterTest {
    private int memoryChecks;

    private final RespWriter out = new RespWriter(new Memory() {
        @Override
        public boolean canAllocate(long bytes) {
            memoryChecks++;
            return bytes < 200_000;
        }

        @Override
        public boolean canStore(long bytes) {
            return true;
        }
    });

    @Test
    void shouldStopRequestingMemoryWhenTruncated() {
        out.status("OK");
        int start = out.length();
        out.array(1000);
        for (int i = 0; i < 1000; i++) {
            out.bulk(new byte[1000]);
        }
        assertThat(out.isOverflowed()).isTrue();
        assertThat(memoryChecks).isEqualTo(3);

        out.truncate(start);
        assertThat(out.isOverflowed()).isFalse();
        out.integer(7);
        assertThat(out.toBytes()).asString().isEqualTo("+OK\r\n:7\r\n");
    }

    @Test
    void shouldReplaceNewlinesInErrors() {
        out.error("ERR Unknown node a\r\nb\r\n\n");
        assertThat(out.toBytes()).asString().isEqualTo("-ERR Unknown node a  b\r\n");
    }

    @Test
    void shouldCheckMemoryForAllElementsWhenArrayStarts() {
        out.array(100_000);
        assertThat(out.isOverflowed()).isTrue();
    }

    @Test
    void shouldResetWhenBufferIsTaken() {
        out.integer(1);
        int length = out.length();
        byte[] taken = out.take();
        out.integer(2);
        assertThat(taken).startsWith(':', '1', '\r', '\n');
        assertThat(length).isEqualTo(4);
        assertThat(out.toBytes()).asString().isEqualTo(":2\r\n");
    }
}
