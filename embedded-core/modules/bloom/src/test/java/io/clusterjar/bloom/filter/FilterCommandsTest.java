package io.clusterjar.bloom.filter;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.RedisModule;
import io.clusterjar.ServerVersion;
import io.clusterjar.engine.config.ModuleParameter;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.testing.RespClient;
import io.clusterjar.testing.Tier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.RedisClient;

/** Checks what the recordings cannot: replication and limits. After each test, the replica must equal its master. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FilterCommandsTest {
    private static final String TOO_LARGE = "-ERR the filter would exceed the limit of 536870912 bytes\r\n";
    private static final String TOO_MUCH_WORK =
            "-ERR the command exceeds the limit of 250000000 steps; send fewer items at once\r\n";

    private final EmbeddedRedis redis = EmbeddedRedis.builder()
            .version(ServerVersion.REDIS_8_8)
            .modules(RedisModule.BLOOM)
            .replicas(1)
            .config("enable-debug-command", "yes")
            .config("propagation-error-behavior", "panic")
            .start();
    private final ClusterNode master = redis.initialMaster();
    private final ClusterNode replica = redis.replicas().get(0);
    private final RespClient client = connect(master);

    FilterCommandsTest() throws IOException {}

    private static RespClient connect(ClusterNode node) throws IOException {
        return new RespClient(new Socket(InetAddress.getLoopbackAddress(), node.port()));
    }

    private String call(String words) {
        return client.call(words.split(" "));
    }

    private static String items(int from, int to) {
        return IntStream.range(from, to).mapToObj(i -> "i" + i).collect(Collectors.joining(" "));
    }

    @BeforeEach
    void reset() {
        master.execute("FLUSHALL");
        for (ModuleParameter parameter : FilterParameters.all()) {
            master.execute("CONFIG", "SET", parameter.name(), parameter.defaultValue());
            replica.execute("CONFIG", "SET", parameter.name(), parameter.defaultValue());
        }
    }

    @AfterEach
    void assertReplicaIsIdentical() {
        redis.await().replicated();
        assertThat(replica.execute("DEBUG", "DIGEST")).isEqualTo(master.execute("DEBUG", "DIGEST"));
    }

    @AfterAll
    void stop() {
        client.close();
        redis.close();
    }

    @Test
    void shouldEvictIdenticallyAfterAReloadAndAFullResynchronization() {
        call("CF.RESERVE k 256 MAXITERATIONS 50");
        long fullSyncs = fullSyncs();
        Random random = new Random(1);
        for (int round = 0; round < 6; round++) {
            assertThat(call("CF.INSERT k ITEMS " + items(round * 200, round * 200 + 200)))
                    .doesNotContain("-");
            for (int i = 0; i < 40; i++) {
                call("CF.DEL k i" + random.nextInt(round * 200 + 200));
            }
            assertReplicaIsIdentical();
            switch (round) {
                case 1 -> master.execute("DEBUG", "RELOAD");
                case 2 -> assertThat(call("CF.COMPACT k")).isEqualTo("+OK\r\n");
                case 3 -> {
                    master.execute("DEBUG", "CHANGE-REPL-ID");
                    master.execute("CLIENT", "KILL", "TYPE", "replica");
                }
                default -> {}
            }
        }
        assertThat(fullSyncs()).isGreaterThan(fullSyncs);
    }

    private long fullSyncs() {
        return Long.parseLong(call("INFO stats").split("sync_full:|\\r\\nsync_partial_ok", -1)[1]);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldReplicateFiltersWhenTheParametersDiffer(boolean onMaster) {
        String settings = "CONFIG SET bf-error-rate 0.2 bf-initial-size 3 bf-expansion-factor 5 cf-initial-size 16"
                + " cf-bucket-size " + (onMaster ? 1 : 8) + " cf-max-iterations 2 cf-expansion-factor 2";
        (onMaster ? master : replica).execute(settings.split(" "));
        replica.execute("CONFIG", "SET", "cf-max-expansions", "1");

        assertThat(call("BF.MADD a " + items(0, 20))
                        + call("BF.RESERVE b 0.1 5 NONSCALING")
                        + call("BF.INSERT c CAPACITY 4 ITEMS " + items(0, 20))
                        + call("CF.ADD d x")
                        + call("CF.RESERVE e " + (onMaster ? 2 : 4))
                        + call("CF.INSERT f CAPACITY " + (onMaster ? 2 : 4) + " ITEMS " + items(0, 20)))
                .doesNotContain("-");
    }

    @Test
    void shouldReportAMissingKeyArgumentInACluster() throws IOException {
        try (EmbeddedCluster cluster =
                        EmbeddedCluster.builder().modules(RedisModule.BLOOM).start();
                RespClient node = connect(cluster.masters().get(0))) {
            for (String command : new String[] {"BF.DEBUG", "CF.DEBUG", "CF.COMPACT"}) {
                assertThat(node.call(command)).startsWith("-ERR wrong number of arguments");
            }
        }
    }

    @Test
    void shouldReplicateWritesThatFail() {
        call("BF.RESERVE b 0.001 1 NONSCALING");
        call("CF.RESERVE c 4 EXPANSION 0");

        assertThat(call("BF.MADD b x y z")).isEqualTo("*2\r\n:1\r\n-ERR non scaling filter is full\r\n");
        assertThat(call("BF.ADD b y")).startsWith("-");
        assertThat(call("CF.INSERT c ITEMS x x x x x")).endsWith(":-1\r\n");
        assertThat(call("CF.ADD c x")).isEqualTo("-Filter is full\r\n");
        call("CONFIG SET cf-max-expansions 1");
        assertThat(call("CF.ADD created x")).isEqualTo("-Maximum expansions reached\r\n");
        assertThat(call("EXISTS created")).isEqualTo(":1\r\n");
    }

    @Test
    void shouldRefuseCompactionOnAReplicaAndInAReadOnlyScript() throws IOException {
        call("CF.INSERT k ITEMS a b");
        call("CF.DEL k a");
        redis.await().replicated();

        try (RespClient reader = connect(replica)) {
            assertThat(reader.call("CF.COMPACT", "k")).startsWith("-READONLY");
        }
        assertThat(client.call("EVAL_RO", "return redis.call('CF.COMPACT', KEYS[1])", "1", "k"))
                .contains("Write commands are not allowed");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "BF.RESERVE k 0.01 1073741824",
                "BF.INSERT k CAPACITY 1073741824 ERROR 1e-300 ITEMS a",
                "CF.RESERVE k 536870914",
                "CF.INSERT k CAPACITY 1073741824 ITEMS a"
            })
    void shouldRefuseEnormousFilters(String request) {
        assertThat(call(request)).isEqualTo(TOO_LARGE);
        assertThat(call("EXISTS k")).isEqualTo(":0\r\n");
    }

    @Test
    void shouldKeepTheEarlierItemsWhenGrowthIsRefused() {
        call("BF.RESERVE b 1e-100 1000 EXPANSION 32768");
        call("CF.RESERVE c 32768 EXPANSION 32768");

        assertThat(call("BF.MADD b " + items(0, 1005))).isEqualTo("*1001\r\n" + ":1\r\n".repeat(1000) + TOO_LARGE);
        assertThat(call("BF.ADD b more")).isEqualTo(TOO_LARGE);
        assertThat(call("CF.INSERT c ITEMS x x x x x y")).isEqualTo("*5\r\n" + ":1\r\n".repeat(4) + TOO_LARGE);
        assertThat(call("BF.CARD b") + call("CF.COUNT c x") + call("CF.COUNT c y"))
                .isEqualTo(":1000\r\n:4\r\n:0\r\n");
    }

    @Test
    void shouldLimitTheSubFiltersOfABloomFilter() {
        assertThat(call("BF.INSERT k CAPACITY 1 EXPANSION 1 ITEMS " + items(0, 10_000)))
                .endsWith("-ERR the filter would exceed the limit of 1024 sub-filters\r\n");
        assertThat(call("BF.INFO k FILTERS")).isEqualTo("*1\r\n:1024\r\n");
        assertThat(call("DEBUG RELOAD")).isEqualTo("+OK\r\n");
    }

    @Test
    @Tag("slow")
    void shouldLimitTheWorkOfOneCommand() {
        // A lookup is charged 2 * 250 * 1000 steps, although an insertion finds room in the first bucket.
        CuckooFilter filter = new CuckooFilter(new CuckooShape(4, 250, 20, 1), 0, 0);
        for (int i = 0; i < 1000; i++) {
            filter.append(new byte[1000]);
        }
        call("CONFIG SET cf-max-expansions 2000");
        client.call(Bytes.latin1("CF.LOADCHUNK"), Bytes.latin1("k"), Bytes.decimal(1), filter.header());

        assertThat(call("CF.INSERT k ITEMS " + items(0, 600)))
                .isEqualTo("*502\r\n" + ":1\r\n".repeat(501) + TOO_MUCH_WORK);
        assertThat(call("CF.MEXISTS k " + items(0, 502))).isEqualTo(TOO_MUCH_WORK);
    }

    @Test
    @Tag("slow")
    void shouldCopyAFilterThatNeedsSeveralChunks() {
        call("CF.RESERVE k 20000000");
        call("CF.INSERT k ITEMS " + items(0, 50));

        int chunks = 0;
        try (RedisClient jedis = RedisClient.create("127.0.0.1", redis.port())) {
            for (var chunk = jedis.cfScanDump("k", 0);
                    chunk.getKey() != 0;
                    chunk = jedis.cfScanDump("k", chunk.getKey())) {
                assertThat(chunk.getValue().length).isLessThanOrEqualTo(Requests.MAX_CHUNK_BYTES);
                jedis.cfLoadChunk("copy", chunk.getKey(), chunk.getValue());
                chunks++;
            }
        }

        assertThat(chunks).isEqualTo(3);
        assertThat(call("CF.MEXISTS copy " + items(0, 50))).isEqualTo("*50\r\n" + ":1\r\n".repeat(50));
        call("DEL k");
    }

    @ParameterizedTest
    @ValueSource(strings = {"BF", "CF"})
    void shouldRefuseOrServeMutatedHeaders(String family) {
        Budget budget = new Budget(bytes -> {});
        Filter filter = family.equals("BF")
                ? BloomFilter.create(4, 0.01, 2, false, budget)
                : CuckooFilter.create(CuckooShape.of(8, 2, 20, 2), budget);
        byte[] valid = filter.header();
        Random random = new Random(1);
        int loaded = 0;
        int rounds = Tier.select(100, 400);
        for (int i = 0; i < rounds; i++) {
            byte[] header = Arrays.copyOf(valid, i % 20 == 0 ? random.nextInt(100) + 1 : valid.length);
            header[random.nextInt(header.length)] = (byte) (random.nextBoolean() ? 0xff : random.nextInt(4));
            String key = "k" + i;
            String reply = Bytes.text(
                    client.call(Bytes.latin1(family + ".LOADCHUNK"), Bytes.latin1(key), Bytes.decimal(1), header));
            assertThat(reply).isIn("+OK\r\n", "-ERR received bad data\r\n", "-Invalid header\r\n", TOO_LARGE);
            if (reply.startsWith("+")) {
                loaded++;
                assertThat(call(family + ".ADD " + key + " x") + call(family + ".EXISTS " + key + " x"))
                        .isEqualTo(":1\r\n:1\r\n");
            }
        }

        assertThat(loaded).isBetween(rounds / 10, rounds * 9 / 10);
        assertThat(call("DEBUG RELOAD")).isEqualTo("+OK\r\n");
    }
}
