package io.clusterjar.engine.persistence.aof;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.store.HashValue;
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

    @Test
    void shouldSplitCommandAfter64Elements() {
        HashValue hash = new HashValue();
        for (int i = 0; i < 65; i++) {
            hash.set(Bytes.latin1("f" + i), Bytes.decimal(i));
        }
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        AofCommandWriter commands = new AofCommandWriter(written::write);
        commands.entry(new Keyspace(1, 1, false).db(0).put(Bytes.latin1("k"), hash, false));
        commands.end();
        assertThat(Bytes.text(written.toByteArray()).replace("\r\n", " "))
                .startsWith("*130 $5 HMSET $1 k $2 f0 $1 0 ")
                .endsWith("*4 $5 HMSET $1 k $3 f64 $2 64 ");
    }
}
