package io.clusterjar.engine.proxy.twemproxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.time.SeededRandom;
import io.clusterjar.engine.proxy.ProxyFixture;
import io.clusterjar.testing.RealNutcracker;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Sends the same requests through the embedded proxy and a real nutcracker, each using its own database, and compares
 * replies, timeouts and disconnects. {@code -Dclusterjar.test.requests=N} sets the number of random requests.
 */
@Timeout(value = 1, unit = TimeUnit.HOURS) // allows for a large clusterjar.test.requests
class RequestsLikeNutcrackerTest {
    private static final int REQUESTS = Integer.getInteger("clusterjar.test.requests", 0);
    /** Duration of the random test if no request count is set. */
    private static final long DEFAULT_DURATION_NS = 1_500_000_000;

    private static final List<String> NAMES = List.of(
                    "get set mget del unlink touch mset exists incr decr append strlen getdel getex setnx setex psetex getset"
                            .split(" "),
                    "hset hget hdel hmget hmset hgetall hkeys hvals hlen hexists hincrby hstrlen hsetnx".split(" "),
                    "lpush rpush lpop rpop llen lrange lindex linsert lrem ltrim lset lmove rpoplpush lpos".split(" "),
                    "sadd srem scard sismember smismember smove sinter sunion sdiff sinterstore".split(" "),
                    "zadd zrem zcard zscore zrank zrange zrangebyscore zcount zincrby zpopmin zunionstore zmscore"
                            .split(" "),
                    "type persist expire move pfadd pfcount setbit getbit bitcount bitpos getrange setrange copy sort"
                            .split(" "),
                    "eval evalsha ping command select multi exec keys scan info config rename flushall echo hello auth"
                            .split(" "))
            .stream()
            .flatMap(Arrays::stream)
            .toList();
    private static final String[] ARGS = {
        "a",
        "b",
        "c",
        "{a}b",
        "k1",
        "k2",
        "k3",
        "k4",
        "0",
        "1",
        "2",
        "-1",
        "10",
        "x",
        "",
        "3.5",
        "withscores",
        "return 1"
    };

    private static final List<EmbeddedRedis> SERVERS = new ArrayList<>();
    private static ProxyFixture fixture;
    private static RealNutcracker nutcracker;
    private static TwemproxyServer proxy;

    @BeforeAll
    static void start() {
        StringBuilder file = new StringBuilder("redis: true\nhash_tag: \"{}\"\nredis_db: 1\nservers:\n");
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            SERVERS.add(EmbeddedRedis.builder().start());
            lines.add("127.0.0.1:" + SERVERS.get(i).port() + ":1 s" + i);
            file.append("  - " + lines.get(i) + "\n");
        }
        nutcracker = RealNutcracker.start(List.of(file.toString()));
        Map<String, String> values =
                new HashMap<>(Map.of("listen", "127.0.0.1:0", "redis", "true", "hash_tag", "{}", "redis_db", "2"));
        fixture = new ProxyFixture();
        proxy = fixture.host(
                "proxy",
                ports -> new TwemproxyServer(
                        ports, "host", List.of(PoolConfig.of("pool0", values, lines)), new Address("127.0.0.1", 0)));
    }

    /** A key that the random requests have left could expire between the two requests of a comparison. */
    @BeforeEach
    void flush() {
        SERVERS.forEach(server -> server.node(0).execute("FLUSHALL"));
    }

    @AfterAll
    static void stop() {
        if (fixture != null) {
            fixture.close();
        }
        if (nutcracker != null) {
            nutcracker.close();
        }
        SERVERS.forEach(EmbeddedRedis::close);
        SERVERS.clear();
    }

    @Test
    void shouldAnswerAsNutcrackerWhenRequestsAreRandom() {
        SeededRandom random = new SeededRandom(7);
        try (ProxySocket reference = new ProxySocket(nutcracker.port(0));
                ProxySocket embedded = new ProxySocket(proxy.address().port())) {
            long endNs = System.nanoTime() + DEFAULT_DURATION_NS;
            for (int i = 0; REQUESTS > 0 ? i < REQUESTS : System.nanoTime() < endNs; i++) {
                List<String> args = new ArrayList<>();
                args.add(NAMES.get(random.nextInt(NAMES.size())));
                for (int word = random.nextInt(6); word > 0; word--) {
                    args.add(ARGS[random.nextInt(ARGS.length)]);
                }
                String request = ProxySocket.request(args);

                String expected = reference.exchange(request, 1);

                assertThat(embedded.exchange(request, 1)).as("%d: %s", i, args).isEqualTo(expected);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "PING\r\n",
                "*1\r\n$4\r\nPING\r\n*1\r\n$4\r\nPING\r\n",
                "*1\r\n$4\r\nPING\r\n*1\r\n$5\r\nMULTI\r\n",
                "*2\r\n$4\r\nPING\r\n$1\r\nx\r\n",
                "*2\r\n$3\r\nGET\r\n$1\r\na\r\n*1\r\n$4\r\nPING\r\n",
                "*1\r\n$4\r\nQUIT\r\n*1\r\n$4\r\nPING\r\n",
                "*1\r\n$4\r\nQUIT\r\n",
                "*2\r\n$3\r\nGET\r\n$1\r\na\r\n*1\r\n$4\r\nQUIT\r\n",
                "*0\r\n",
                "*-1\r\n",
                "*1\r\n$0\r\n\r\n",
                "*2\r\n$3\r\nGET\r\n$0\r\n\r\n",
                "*3\r\n$4\r\nMGET\r\n$1\r\na\r\n$0\r\n\r\n",
                "*2\r\n$7\r\nCOMMAND\r\n$4\r\nDOCS\r\n",
                "*2\r\n$4\r\nAUTH\r\n$1\r\nx\r\n",
                "*3\r\n$4\r\nAUTH\r\n$1\r\nx\r\n$1\r\ny\r\n",
                "*4\r\n$4\r\nEVAL\r\n$8\r\nreturn 1\r\n$1\r\n0\r\n$1\r\na\r\n",
                "*4\r\n$4\r\nEVAL\r\n$8\r\nreturn 1\r\n$1\r\n2\r\n$1\r\na\r\n",
                "*4\r\n$4\r\nEVAL\r\n$8\r\nreturn 1\r\n$1\r\n1\r\n$1\r\na\r\n",
                "*2\r\n$3\r\nGET\r\n$1\r\nab\r\n",
            })
    void shouldAnswerRawRequestsLikeNutcracker(String bytes) {
        try (ProxySocket reference = new ProxySocket(nutcracker.port(0));
                ProxySocket embedded = new ProxySocket(proxy.address().port())) {
            String expected = reference.exchange(bytes, 3);

            assertThat(embedded.exchange(bytes, 3)).isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {16_335, 16_336})
    void shouldLimitKeyLengthLikeNutcracker(int lengthBytes) {
        String key = "k".repeat(lengthBytes);
        try (ProxySocket reference = new ProxySocket(nutcracker.port(0));
                ProxySocket embedded = new ProxySocket(proxy.address().port())) {
            for (List<String> args : List.of(
                    List.of("GET", key),
                    List.of("SETNX", "long", key),
                    List.of("MGET", "a", key),
                    List.of("MSET", "long", key, key, "v"),
                    List.of("SDIFF", "a", key),
                    List.of("EVAL", "return 1", "1", key))) {
                String request = ProxySocket.request(args);
                assertThat(embedded.exchange(request, 1)).as(args.get(0)).isEqualTo(reference.exchange(request, 1));
            }
        }
    }
}
