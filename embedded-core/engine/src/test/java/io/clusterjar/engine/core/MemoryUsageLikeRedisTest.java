package io.clusterjar.engine.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.clusterjar.engine.admin.EngineCommands;
import io.clusterjar.engine.command.CommandGroup;
import io.clusterjar.engine.command.hash.HashCommands;
import io.clusterjar.engine.command.list.ListCommands;
import io.clusterjar.engine.command.set.SetCommands;
import io.clusterjar.engine.command.stream.StreamCommands;
import io.clusterjar.engine.command.zset.SortedSetCommands;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.testing.BesideRedis;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RespClient;
import io.clusterjar.testing.RespText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that {@code MEMORY USAGE} is close to redis-server's result for every type and encoding. */
@BesideRedis
class MemoryUsageLikeRedisTest {
    private static final int LARGE = 3000;
    private static final int BATCH_SIZE = 50;
    /** Sampling order differs, and so do table sizes during rehashing. */
    private static final double TOLERANCE_PERCENT = 15;
    /** Skip list nodes have random sizes, which a small sample does not average out. */
    private static final double SMALL_SAMPLE_TOLERANCE_PERCENT = 60;

    private final Engine engine = engine();

    @Test
    void shouldEstimateMemoryAsRedisDoes(RealRedis redis) {
        try (RespClient real = redis.connect()) {
            for (String line : lines()) {
                real.call(RespText.splitArgs(line));
                engine.inProcessCalls().execute(0, Args.of(RespText.splitArgs(line)));
            }
            for (byte[] key : RespText.bulkStrings(real.call(RespText.splitArgs("keys *")))) {
                String name = new String(key, StandardCharsets.ISO_8859_1);
                for (String samples : new String[] {"", " samples 1000", " samples 0"}) {
                    String usage = "memory usage " + name + samples;
                    long expected = integer(real.call(RespText.splitArgs(usage)));
                    assertThat(integer(engine.inProcessCalls().execute(0, Args.of(RespText.splitArgs(usage)))))
                            .as(usage)
                            .isCloseTo(
                                    expected,
                                    withinPercentage(
                                            samples.isEmpty() ? SMALL_SAMPLE_TOLERANCE_PERCENT : TOLERANCE_PERCENT));
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "set k v",
                "set k 12345",
                "set k v ex 1000",
                "set a-longer-key v",
                "append k w",
                "incrbyfloat k 1.5",
                "rpush k a",
                "sadd k a",
                "sadd k 1",
                "zadd k 1 a",
                "hset k a b",
                "xadd k 1-1 a b"
            })
    void shouldMatchExactlyWhenValueIsSmall(String line, RealRedis redis) {
        byte[][] write = RespText.splitArgs(line);
        byte[][] query = {Bytes.latin1("memory"), Bytes.latin1("usage"), write[1]};
        try (RespClient real = redis.connect()) {
            real.call("FLUSHALL");
            real.call(write);
            engine.inProcessCalls().execute(0, Args.of(write));
            assertThat(RespText.show(engine.inProcessCalls().execute(0, Args.of(query))))
                    .isEqualTo(RespText.show(real.call(query)));
        }
    }

    private static List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add("set int 12345");
        lines.add("set short hello");
        lines.add("set a-key-with-a-name-that-is-rather-long-for-a-key " + "x".repeat(44));
        lines.add("set raw " + "x".repeat(45));
        lines.add("set long " + "x".repeat(20_000));
        lines.add("hset hash-pack f v g w");
        lines.add("zadd zset-pack 1 a 2.5 b");
        lines.add("sadd set-ints 1 2 300");
        lines.add("sadd set-longs 1 2 30000000000");
        for (int i = 0; i < LARGE; i += BATCH_SIZE) {
            lines.add(call("hset hash-table", i, n -> "field:" + n + " " + "v".repeat(30)));
            lines.add(call("rpush quicklist", i, n -> "element:" + n));
            lines.add(call("sadd set-table", i, n -> "member:" + n));
            lines.add(call("zadd zset-table", i, n -> n + " member:" + n));
        }
        for (int i = 1; i <= LARGE; i++) {
            lines.add("xadd stream " + (1_700_000_000_000L + 137L * i) + "-0 field value:" + i);
        }
        lines.add("xadd stream-small 1-1 f v");
        lines.add("xgroup create stream g 0");
        lines.add("xreadgroup group g alice count 700 streams stream >");
        lines.add("xreadgroup group g bob count 10 streams stream >");
        return lines;
    }

    private static String call(String begin, int from, IntFunction<String> element) {
        StringBuilder line = new StringBuilder(begin);
        for (int i = from; i < from + BATCH_SIZE; i++) {
            line.append(' ').append(element.apply(i));
        }
        return line.toString();
    }

    private static Engine engine() {
        CommandGroup[] groups = {
            new HashCommands(), new ListCommands(), new SetCommands(), new SortedSetCommands(), new StreamCommands()
        };
        EngineFixture fixture = new EngineFixture(List.of(), groups);
        new EngineCommands(fixture.engine());
        return fixture.engine();
    }

    private static long integer(byte[] reply) {
        return Long.parseLong(
                new String(reply, StandardCharsets.ISO_8859_1).substring(1).strip());
    }
}
