package io.clusterjar.engine.persistence.rdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.engine.command.CallFixture;
import io.clusterjar.engine.command.stream.StreamCommands;
import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.profile.RdbDialect;
import io.clusterjar.engine.store.EncodingLimits;
import io.clusterjar.engine.store.FunctionLibraries;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.Keyspace;
import io.clusterjar.engine.store.RdbType;
import io.clusterjar.engine.store.StreamConsumer;
import io.clusterjar.engine.store.StreamGroup;
import io.clusterjar.engine.store.StreamId;
import io.clusterjar.engine.store.StreamValue;
import io.clusterjar.engine.store.Value;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.testing.BesideRedis;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RealServer;
import io.clusterjar.testing.RespClient;
import io.clusterjar.testing.Tier;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Decodes stream payloads of redis-server, re-encodes them byte for byte, and restores them there. Redis 7.0 uses
 * version 2 of the format, and later releases version 3. They differ only in the type byte and the consumers' active
 * times.
 */
@BesideRedis(
        value = "--enable-debug-command yes",
        servers = {RealServer.REDIS_7_2, RealServer.REDIS_7_0, RealServer.VALKEY_8_1}) // 8.0 has a newer RDB version
class StreamDumpLikeRedisTest {
    private static final long RECENT_MS = 24L * 3600 * 1000;
    private final boolean isRedis70;
    private final RespClient client;

    StreamDumpLikeRedisTest(RealRedis redis) {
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

    /** Converts a payload to the server's format. */
    private byte[] toServerFormat(byte[] payload) {
        return isRedis70 ? toVersion2(payload) : payload;
    }

    /** Converts a payload to the Redis 7.0 format by dropping each consumer's active time. */
    private static byte[] toVersion2(byte[] payload) {
        assertThat(payload[0]).isEqualTo((byte) RdbType.STREAM_LISTPACKS_3);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(RdbType.STREAM_LISTPACKS_2);
        int at = 1;
        while (at < payload.length) {
            if (at + 16 <= payload.length && isRecent(payload, at) && isActiveTime(payload, at + 8)) {
                out.write(payload, at, 8);
                at += 16;
            } else {
                out.write(payload[at++]);
            }
        }
        return RedisDumps.withVersion(out.toByteArray(), RdbDialect.REDIS_7_2.version());
    }

    private static boolean isRecent(byte[] bytes, int at) {
        return Math.abs(Bytes.longLe(bytes, at) - System.currentTimeMillis()) < RECENT_MS;
    }

    private static boolean isActiveTime(byte[] bytes, int at) {
        return isRecent(bytes, at) || Bytes.longLe(bytes, at) == StreamConsumer.NEVER;
    }

    private StreamValue assertSameDump() {
        byte[] real = RedisDumps.dump(client, "k");
        assertThat(real[0]).isEqualTo((byte) (isRedis70 ? RdbType.STREAM_LISTPACKS_2 : RdbType.STREAM_LISTPACKS_3));
        Value value = DumpPayload.decode(real, EncodingLimits.DEFAULT);
        assertThat(value).isInstanceOf(StreamValue.class);
        byte[] embedded = DumpPayload.encode(RdbDialect.REDIS_7_2, value);
        assertThat(Bytes.hex(toServerFormat(embedded))).isEqualTo(Bytes.hex(real));
        assertThat(DumpPayload.encode(RdbDialect.REDIS_7_2, DumpPayload.decode(embedded, EncodingLimits.DEFAULT)))
                .isEqualTo(embedded);
        assertThat(DumpPayload.encode(RdbDialect.REDIS_7_2, value.copy())).isEqualTo(embedded);
        return (StreamValue) value;
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void shouldDumpStreamsAsRedisDoes(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        client.call("XGROUP", "CREATE", "k", "empty", "$", "MKSTREAM");
        assertSameDump();
        for (int i = 1; i <= 600; i++) {
            switch (random.nextInt(12)) {
                case 0 -> client.call("XDEL", "k", random.nextInt(i) + "-1");
                case 1 -> client.call("XREADGROUP", "GROUP", "g", "c" + i % 3, "COUNT", "5", "STREAMS", "k", ">");
                case 2 -> client.call("XACK", "k", "g", random.nextInt(i) + "-1");
                case 3 -> client.call("XADD", "k", i + "-1", "other" + i % 5, "v".repeat(random.nextInt(300)));
                case 4 -> client.call("XGROUP", "CREATE", "k", "g", "0");
                case 5 -> client.call("XTRIM", "k", "MAXLEN", random.nextBoolean() ? "~" : "=", "250");
                case 6 -> client.call("XAUTOCLAIM", "k", "g", "claimer", "0", "0", "COUNT", "2");
                default ->
                    client.call("XADD", "k", i + "-" + random.nextInt(1, 5), "field", "" + i * 1000, "n", "text");
            }
            if (i % 50 == 0) {
                assertSameDump();
            }
        }
    }

    @Test
    void shouldDumpStreamsThatRedisRestores() {
        CallFixture embedded = new CallFixture(new StreamCommands());
        embedded.nowMs(System.currentTimeMillis());
        for (int i = 1; i < 500; i++) {
            embedded.run("XADD k " + i + "-1 field value" + i + " n " + i * 999);
        }
        embedded.run("XDEL k 5-1 7-1 499-1");
        embedded.run("XTRIM k MINID 3");
        embedded.run("XGROUP CREATE k g 0");
        embedded.run("XGROUP CREATE k h 7-7 ENTRIESREAD 7");
        embedded.run("XREADGROUP GROUP g c COUNT 50 STREAMS k >");
        embedded.run("XREADGROUP GROUP g d COUNT 2 STREAMS k >");
        embedded.run("XGROUP CREATECONSUMER k g idle");
        embedded.run("XCLAIM k g d 0 8-1 9-1 IDLE 5000 RETRYCOUNT 9");
        byte[] payload = toServerFormat(DumpPayload.encode(RdbDialect.REDIS_7_2, valueOf(embedded)));
        assertThat(RedisDumps.restore(client, "k", payload)).isEqualTo("+OK\r\n");
        for (String line : new String[] {
            "XRANGE k - +", "XREVRANGE k + -", "XINFO STREAM k", "XINFO GROUPS k", "XPENDING k g", "XPENDING k h"
        }) {
            byte[][] args = io.clusterjar.testing.RespText.splitArgs(line);
            assertThat(Bytes.text(embedded.run(args))).as(line).isEqualTo(Bytes.text(client.call(args)));
        }
    }

    private static StreamValue valueOf(CallFixture embedded) {
        KeyEntry entry = embedded.db().find(Bytes.latin1("k"));
        assertThat(entry).isNotNull();
        return (StreamValue) entry.value();
    }

    @Test
    void shouldDeriveFieldsMissingFromVersion1() {
        CallFixture embedded = new CallFixture(new StreamCommands());
        embedded.run("XADD k 3-3 a b");
        embedded.run("XADD k 4-4 a b");
        StreamValue made = valueOf(embedded);
        RdbOutput out = new RdbOutput(null, true, bytes -> true);
        out.raw(RdbType.STREAM_LISTPACKS);
        out.length(1);
        out.string(made.nodeId(0).toBytes());
        out.string(made.nodePack(0).bytes());
        for (long number : new long[] {2, 9, 9, 1}) { // length, last ID, one group
            out.length(number);
        }
        out.string(Bytes.latin1("g"));
        for (long number : new long[] {3, 3, 1}) { // the group's last ID, one pending entry
            out.length(number);
        }
        out.raw(new StreamId(3, 3).toBytes(), 0, 16);
        out.longLe(1234);
        out.length(5);
        out.length(1);
        out.string(Bytes.latin1("c"));
        out.longLe(5678);
        out.length(1);
        out.raw(new StreamId(3, 3).toBytes(), 0, 16);
        out.shortLe(9);
        out.longLe(0);
        StreamValue read = (StreamValue) DumpPayload.decode(out.toBytes(), EncodingLimits.DEFAULT);
        assertThat(read).isNotNull();
        assertThat(read.firstId()).isEqualTo(new StreamId(3, 3));
        assertThat(read.lastId()).isEqualTo(new StreamId(9, 9));
        assertThat(read.entriesAdded()).isEqualTo(2);
        assertThat(read.maxDeletedId()).isEqualTo(StreamId.MIN);
        StreamGroup group = read.group(Bytes.latin1("g"));
        assertThat(group).isNotNull();
        assertThat(group.entriesRead()).isEqualTo(1);
        assertThat(group.pending().get(new StreamId(3, 3)).deliveredAtMs()).isEqualTo(1234);
        StreamConsumer consumer = group.consumer(Bytes.latin1("c"));
        assertThat(consumer).isNotNull();
        assertThat(consumer.seenAtMs()).isEqualTo(5678);
        assertThat(consumer.activeAtMs()).isEqualTo(5678);
    }

    @Test
    void shouldLoadFilesReadInChunks() throws IOException {
        client.call("SELECT", "0");
        for (int i = 1; i <= 1000; i++) {
            client.call("XADD", "k", i + "-1", "field", "value".repeat(i % 30), "n", "" + i);
        }
        client.call("XGROUP", "CREATE", "k", "g", "0");
        client.call("XREADGROUP", "GROUP", "g", "c", "COUNT", "500", "STREAMS", "k", ">");
        assertThat(client.call("SAVE")).isEqualTo("+OK\r\n");
        String directory = client.call("CONFIG", "GET", "dir").split("\r\n")[4];
        byte[] file = Files.readAllBytes(Path.of(directory, "dump.rdb"));
        Keyspace real = load(file);
        byte[] again = RdbBytes.of(real);
        Keyspace embedded = load(again);
        KeyEntry entry = embedded.db(0).find(Bytes.latin1("k"));
        assertThat(entry).isNotNull();
        assertThat(Bytes.hex(toServerFormat(DumpPayload.encode(RdbDialect.REDIS_7_2, entry.value()))))
                .isEqualTo(Bytes.hex(RedisDumps.dump(client, "k")));
    }

    private static Keyspace load(byte[] file) {
        SplittableRandom random = new SplittableRandom(9);
        Keyspace keyspace = new Keyspace(16, 1, false);
        RdbLoader loader = new RdbLoader(keyspace, new FunctionLibraries(), EncodingLimits.DEFAULT, 1, false);
        ByteSource source = RdbBytes.chunked(file, () -> 1 + random.nextInt(random.nextBoolean() ? 10 : 5000));
        new RdbReader(source, loader, EncodingLimits.DEFAULT).read();
        return keyspace;
    }

    @Test
    void shouldRejectOrReadCorruptBytes() {
        CallFixture embedded = new CallFixture(new StreamCommands());
        embedded.run("XADD k 3-3 a b");
        embedded.run("XADD k 4-4 c d e f");
        embedded.run("XADD k 5-5 a 17");
        embedded.run("XDEL k 4-4");
        embedded.run("XGROUP CREATE k g 0");
        embedded.run("XREADGROUP GROUP g c STREAMS k >");
        byte[] payload = DumpPayload.encode(RdbDialect.REDIS_7_2, valueOf(embedded));
        SplittableRandom random = new SplittableRandom(7);
        int rejected = 0;
        int rounds = Tier.select(2_000, 5_000, 20_000);
        for (int i = 0; i < rounds; i++) {
            byte[] damaged = payload.clone();
            damaged[1 + random.nextInt(damaged.length - 11)] = (byte) random.nextInt(256);
            try {
                StreamValue read = (StreamValue) DumpPayload.decode(damaged, EncodingLimits.DEFAULT);
                if (read != null) {
                    walk(read);
                }
            } catch (CorruptRdbException expected) {
                rejected++;
            }
        }
        assertThat(rejected).isGreaterThan(rounds / 4);
        byte[] tooShort = java.util.Arrays.copyOf(payload, 60);
        assertThatThrownBy(() -> DumpPayload.decode(tooShort, EncodingLimits.DEFAULT))
                .isInstanceOf(CorruptRdbException.class);
    }

    /** Checks that a decoded stream can be iterated, encoded and trimmed without an exception. */
    private static void walk(StreamValue read) {
        for (boolean reverse : new boolean[] {false, true}) {
            io.clusterjar.engine.store.StreamCursor cursor = read.cursor(StreamId.MIN, StreamId.MAX, reverse);
            while (cursor.next()) {
                while (cursor.nextField()) {
                    cursor.pack().get(cursor.value());
                }
            }
        }
        DumpPayload.encode(RdbDialect.REDIS_7_2, read);
        read.radixTreeNodes();
        read.trimToLength(1, false, 0);
    }
}
