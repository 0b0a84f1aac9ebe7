package io.clusterjar.engine.persistence.aof;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.Keyspace;
import io.clusterjar.engine.store.StringValue;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.testing.Allocated;
import java.io.ByteArrayOutputStream;
import org.junit.jupiter.api.Test;

/** Tests AOF bases without an RDB preamble. {@link AofLikeRedisTest} checks that Redis can load them. */
class AofCommandWriterTest {
    private static KeyEntry entry(int lengthBytes) {
        StringValue value = StringValue.zeros(lengthBytes);
        value.setByte(lengthBytes - 1, (byte) 'x');
        return new Keyspace(1, 1, false).db(0).put(Bytes.latin1("k"), value, false);
    }

    @Test
    void shouldWriteALongStringAsAnyOther() {
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        AofCommandWriter commands = new AofCommandWriter(written::write);
        commands.entry(entry(200_000));
        commands.end();
        assertThat(written.toString(java.nio.charset.StandardCharsets.ISO_8859_1))
                .isEqualTo("*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$200000\r\n" + "\0".repeat(199_999) + "x\r\n");
        assertThat(commands.lengthBytes()).isEqualTo(written.size());
    }

    @Test
    void shouldNotMaterialiseSparseString() {
        KeyEntry entry = entry(1 << 29);
        AofCommandWriter commands = new AofCommandWriter((bytes, offset, length) -> {});
        assertThat(Allocated.bytes(() -> commands.entry(entry))).isLessThan(1_000_000);
        assertThat(commands.lengthBytes()).isGreaterThan(1 << 29);
    }
}
