package io.clusterjar.engine.persistence.rdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.profile.RdbDialect;
import io.clusterjar.engine.store.EncodingLimits;
import io.clusterjar.engine.store.RdbType;
import io.clusterjar.engine.store.Value;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.testing.BesideRedis;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RealServer;
import io.clusterjar.testing.RespClient;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Decodes {@code DUMP} payloads of redis-server, re-encodes them byte for byte, and restores the result there. */
@BesideRedis(
        value = "--enable-debug-command yes",
        servers = {RealServer.REDIS_7_2, RealServer.REDIS_7_0, RealServer.REDIS_8_0, RealServer.VALKEY_8_1})
class DumpLikeRedisTest {
    private final boolean isRedis70;
    private final RespClient client;

    DumpLikeRedisTest(RealRedis redis) {
        isRedis70 = redis.server() == RealServer.REDIS_7_0;
        client = redis.connect();
    }

    @AfterEach
    void disconnect() {
        client.close();
    }

    @BeforeEach
    void flushKeys() {
        client.call("FLUSHALL");
    }

    /** Decodes the server's payload of {@code k}, checks its encoding, and restores the re-encoded payload there. */
    private Value roundTrip(String encoding) {
        byte[] payload = RedisDumps.dump(client, "k");
        assertThat(DumpPayload.verify(RdbCompatibility.DEFAULT, payload)).isTrue();
        Value value = DumpPayload.decode(payload, EncodingLimits.DEFAULT);
        assertThat(value).isNotNull();
        assertThat(value.encoding()).isEqualTo(encoding);
        byte[] embedded = DumpPayload.encode(RdbDialect.REDIS_7_2, value);
        if (embedded[0] == RdbType.SET_LISTPACK) {
            return value; // Redis 7.0 does not support this type
        }
        assertThat(RedisDumps.restore(client, "copy", embedded)).isEqualTo("+OK\r\n");
        assertThat(client.call("DEBUG", "DIGEST-VALUE", "copy")).isEqualTo(client.call("DEBUG", "DIGEST-VALUE", "k"));
        return value;
    }

    private void assertSameDump(String encoding) {
        Value value = roundTrip(encoding);
        assertThat(Bytes.hex(DumpPayload.encode(RdbDialect.REDIS_7_2, value)))
                .isEqualTo(Bytes.hex(RedisDumps.dump(client, "k")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0",
                "-1",
                "127",
                "128",
                "-129",
                "32767",
                "32768",
                "-32769",
                "2147483647",
                "-2147483648",
                "2147483648",
                "12345678901",
                "9223372036854775807",
                "-9223372036854775808"
            })
    void shouldDumpIntegersAsRedisDoes(String text) {
        client.call("SET", "k", text);
        assertSameDump("int");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a", "01", "-0", "+5", "9223372036854775808", "short text, but not compressible"})
    void shouldDumpShortStringsAsRedisDoes(String text) {
        client.call("SET", "k", text);
        assertSameDump("embstr");
    }

    @Test
    void shouldCompressStringsAsRedisDoes() {
        SplittableRandom random = new SplittableRandom(12);
        for (int i = 0; i < 400; i++) {
            int length = 45 + random.nextInt(i % 20 == 0 ? 50_000 : 1000);
            int letters = 1 + random.nextInt(i % 3 == 0 ? 200 : 6);
            int repeats = 1 + random.nextInt(40);
            StringBuilder text = new StringBuilder();
            while (text.length() < length) {
                if (random.nextInt(3) == 0 && text.length() > 3) {
                    int from = random.nextInt(text.length());
                    text.append(text, from, Math.min(text.length(), from + repeats));
                }
                text.append((char) random.nextInt(letters));
            }
            client.call("SET", "k", text.toString());
            assertSameDump("raw");
        }
    }

    @Test
    void shouldDumpBoundaryLengthsAsRedisDoes() {
        for (int length : new int[] {45, 63, 64, 65, 300, 16383, 16384, 16385, 70_000}) {
            client.call("SET", "k", "x".repeat(length));
            assertSameDump("raw");
            client.call("CONFIG", "SET", "rdbcompression", "no");
            roundTrip("raw");
            client.call("CONFIG", "SET", "rdbcompression", "yes");
        }
    }

    @Test
    void shouldDumpHashesAsRedisDoes() {
        client.call("HSET", "k", "field", "value", "n", "12345", "", "", "x", "y".repeat(64));
        assertSameDump("listpack");
        client.call("HSET", "k", "big", "y".repeat(65));
        roundTrip("hashtable");
        client.call("DEL", "k");
        for (int i = 0; i < 513; i++) {
            client.call("HSET", "k", "f" + i, Integer.toString(i * 1000));
        }
        roundTrip("hashtable");
    }

    @Test
    void shouldDumpListsAsRedisDoes() {
        SplittableRandom random = new SplittableRandom(3);
        client.call("RPUSH", "k", "a", "1", "-5000", "", "x".repeat(100));
        Value small = roundTrip("listpack");
        assertThat(Bytes.hex(DumpPayload.encode(RdbDialect.REDIS_7_2, small)))
                .isEqualTo(Bytes.hex(RedisDumps.dump(client, "k")));
        for (int i = 0; i < 2000; i++) {
            client.call(random.nextBoolean() ? "RPUSH" : "LPUSH", "k", "v".repeat(random.nextInt(30)) + i);
        }
        assertSameDump("quicklist");
        client.call("RPUSH", "k", "w".repeat(100_000));
        if (isRedis70) {
            assertSameDump("quicklist");
        } else {
            roundTrip("quicklist"); // since 7.4, elements under 1 GB can be plain nodes (redis/redis#12659)
        }
    }

    @Test
    void shouldDumpSetsAsRedisDoes() {
        for (String member : new String[] {"1", "-70000", "40000", "9223372036854775807"}) {
            client.call("SADD", "k", member);
            assertSameDump("intset");
        }
        client.call("DEL", "k");
        client.call("SADD", "k", "a", "1", "");
        roundTrip("listpack"); // Redis 7.0 dumps a hash table, which loads as a listpack, as in 7.2
        for (int i = 0; i < 200; i++) {
            client.call("SADD", "k", "member" + i);
        }
        roundTrip("hashtable");
        client.call("DEL", "k");
        client.call("SADD", "k", "m".repeat(65));
        roundTrip("hashtable");
    }

    @Test
    void shouldRoundTripListpackSets() {
        io.clusterjar.engine.store.SetValue set = new io.clusterjar.engine.store.SetValue();
        for (String member : new String[] {"5", "a", "b"}) {
            set.add(Bytes.latin1(member), 0, member.length(), EncodingLimits.DEFAULT);
        }
        byte[] payload = DumpPayload.encode(RdbDialect.REDIS_7_2, set);
        assertThat(payload[0]).isEqualTo((byte) 20);
        Value back = DumpPayload.decode(payload, EncodingLimits.DEFAULT);
        assertThat(back).isNotNull();
        assertThat(back.encoding()).isEqualTo("listpack");
        assertThat(DumpPayload.encode(RdbDialect.REDIS_7_2, back)).isEqualTo(payload);
    }

    @Test
    void shouldDumpSortedSetsAsRedisDoes() {
        client.call("ZADD", "k", "1", "a", "1", "b", "2", "5", "-inf", "x", "inf", "y", "0.5", "z", "1e300", "w");
        assertSameDump("listpack");
        client.call("ZADD", "k", "0.1", "short fractions differ in digits, not in value");
        assertSameDump("listpack");
        for (int i = 0; i < 300; i++) {
            client.call("ZADD", "k", Double.toString(i * 0.37 - 40), "member" + (i % 7) + i);
        }
        assertSameDump("skiplist");
        client.call("DEL", "k");
        client.call("ZADD", "k", "1", "m".repeat(65));
        assertSameDump("skiplist");
    }
}
