package io.clusterjar.engine.persistence.rdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.engine.profile.RdbDialect;
import io.clusterjar.engine.store.CommandSink;
import io.clusterjar.engine.store.EncodingLimits;
import io.clusterjar.engine.store.RdbType;
import io.clusterjar.engine.store.TypeOps;
import io.clusterjar.engine.store.Value;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.testing.BesideRedis;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RealServer;
import io.clusterjar.testing.RespClient;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Re-encodes the stream and array payloads of Redis 8.8 byte for byte, and replays their AOF rewrite there. */
@BesideRedis(value = "--rdbcompression no", servers = RealServer.REDIS_8_8)
class StreamAndArrayFormatsLikeRedisTest {
    private final RespClient client;

    StreamAndArrayFormatsLikeRedisTest(RealRedis redis) {
        client = redis.connect();
        client.call("FLUSHALL");
    }

    @AfterEach
    void disconnect() {
        client.close();
    }

    private byte[] dump() {
        return RedisDumps.withVersion(RedisDumps.dump(client, "k"), RdbDialect.REDIS_8_8.version());
    }

    private static Value decode(byte[] payload) {
        return Objects.requireNonNull(DumpPayload.decode(payload, EncodingLimits.DEFAULT));
    }

    private static String encode(Value value) {
        return Bytes.hex(DumpPayload.encode(RdbDialect.REDIS_8_8, value, false, bytes -> true));
    }

    private Value assertSameDump(String commands) {
        commands.lines().forEach(line -> client.call(line.split(" ", -1)));
        byte[] real = dump();
        Value value = decode(real);
        assertThat(encode(value)).isEqualTo(Bytes.hex(real));
        assertThat(encode(value.copy())).isEqualTo(Bytes.hex(real));
        assertThat(TypeOps.of(value).losesData(value, RdbDialect.REDIS_7_2)).isTrue();
        return value;
    }

    private void assertSameAfterRewrite(Value value) {
        client.call("DEL", "k");
        TypeOps.of(value).rewriteAof(value, Bytes.latin1("k"), new CommandSink() {
            @Override
            public void command(Object... args) {
                client.call(Arrays.stream(args)
                        .map(arg -> arg instanceof byte[] bytes ? Bytes.text(bytes) : arg.toString())
                        .toArray(String[]::new));
            }

            @Override
            public boolean element(String command, byte[]... args) {
                throw new AssertionError(command);
            }

            @Override
            public void restore(byte[] key, Value restored) {
                throw new AssertionError("RESTORE");
            }
        });
        assertThat(Bytes.hex(dump())).isEqualTo(encode(value));
    }

    @Test
    void shouldKeepReleasedEntriesAndProducers() {
        assertSameAfterRewrite(assertSameDump("""
                XADD k 1-1 a b
                XADD k 2-1 a b
                XCFGSET k IDMP-DURATION 500 IDMP-MAXSIZE 7
                XADD k IDMP q 2 * a b
                XADD k IDMP q 1 * a b
                XADD k IDMP p x * a b
                XGROUP CREATE k g 2-1
                XNACK k g FATAL IDS 2 2-1 1-1 FORCE
                """));
        assertSameDump("""
                XADD k IDMPAUTO p * a b
                XADD k IDMPAUTO p * a b
                XREADGROUP GROUP g c COUNT 2 STREAMS k >
                """);
    }

    @Test
    void shouldReadStreamsWithoutReleasedEntries() {
        Value stream = assertSameDump("XADD k IDMP p i * a b");
        byte[] payload = dump();
        payload[0] = RdbType.STREAM_LISTPACKS_4;
        assertThat(encode(decode(payload))).isEqualTo(encode(stream));
    }

    @Test
    void shouldKeepArrayElementsAndCursor() {
        assertSameAfterRewrite(assertSameDump("""
                ARINSERT k x 12 -5 1.5 1.0 -0.0 0.1 1e3 007  1234567.5 0.0009765625 a-longer-element 1000000000000000000.0
                ARSET k 50 2305843009213693951 2305843009213693952 -2305843009213693952 -2305843009213693953 . -. .5
                ARSET k 18446744073709551614 last
                """ + "ARINSERT k" + " v".repeat(200)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0000",
                "010200030178",
                "01000003083131313131313131",
                "0100000401",
                "010081ffffffffffffffff030178",
                "807fffffff0000030178"
            })
    void shouldRejectCorruptArrays(String body) {
        byte[] payload = HexFormat.of().parseHex("1c" + body + "0e00" + "00".repeat(8));
        assertThatThrownBy(() -> decode(payload)).isInstanceOf(CorruptRdbException.class);
    }
}
