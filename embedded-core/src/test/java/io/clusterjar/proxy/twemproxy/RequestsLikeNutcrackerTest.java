package io.clusterjar.proxy.twemproxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.net.Address;
import io.clusterjar.proxy.ProxyWorld;
import io.clusterjar.testing.RealNutcracker;
import io.clusterjar.time.SeededRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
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
    private static final long NANOS_BY_DEFAULT = 1_500_000_000;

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
    private static final String[] WORDS = {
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
    private static ProxyWorld world;
    private static RealNutcracker nutcracker;
    private static Nutcracker ours;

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
        world = new ProxyWorld();
        ours = world.host(
                "proxy",
                ports -> new Nutcracker(
                        ports, "host", List.of(PoolConfig.of("pool0", values, lines)), new Address("127.0.0.1", 0)));
    }

    @AfterAll
    static void stop() {
        if (world != null) {
            world.close();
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
        try (ProxySocket theirs = new ProxySocket(nutcracker.port(0));
                ProxySocket own = new ProxySocket(ours.address().port())) {
            long endNs = System.nanoTime() + NANOS_BY_DEFAULT;
            for (int i = 0; REQUESTS > 0 ? i < REQUESTS : System.nanoTime() < endNs; i++) {
                List<String> words = new ArrayList<>();
                words.add(NAMES.get(random.nextInt(NAMES.size())));
                for (int word = random.nextInt(6); word > 0; word--) {
                    words.add(WORDS[random.nextInt(WORDS.length)]);
                }
                String request = ProxySocket.request(words);

                String expected = theirs.say(request, 1);

                assertThat(own.say(request, 1)).as("%d: %s", i, words).isEqualTo(expected);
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
    void shouldAnswerAsNutcrackerWhenBytesAre(String bytes) {
        try (ProxySocket theirs = new ProxySocket(nutcracker.port(0));
                ProxySocket own = new ProxySocket(ours.address().port())) {
            String expected = theirs.say(bytes, 3);

            assertThat(own.say(bytes, 3)).isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {16_335, 16_336})
    void shouldTakeKeysAsLongAsNutcrackerDoes(int lengthBytes) {
        String key = "k".repeat(lengthBytes);
        try (ProxySocket theirs = new ProxySocket(nutcracker.port(0));
                ProxySocket own = new ProxySocket(ours.address().port())) {
            for (List<String> words : List.of(
                    List.of("GET", key),
                    List.of("SETNX", "long", key),
                    List.of("MGET", "a", key),
                    List.of("MSET", "long", key, key, "v"),
                    List.of("SDIFF", "a", key),
                    List.of("EVAL", "return 1", "1", key))) {
                String request = ProxySocket.request(words);
                assertThat(own.say(request, 1)).as(words.get(0)).isEqualTo(theirs.say(request, 1));
            }
        }
    }
}
