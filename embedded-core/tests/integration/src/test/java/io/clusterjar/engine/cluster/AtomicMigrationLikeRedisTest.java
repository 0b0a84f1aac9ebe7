package io.clusterjar.engine.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.ServerVersion;
import io.clusterjar.testing.FreePorts;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RealServer;
import io.clusterjar.testing.RespClient;
import io.clusterjar.testing.RespText;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Compares atomic slot migration and {@code HOTKEYS SLOTS} with the real servers, in clusters of two masters. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AtomicMigrationLikeRedisTest {
    private static final String REDIS = """
            A CLUSTER MIGRATION IMPORT
            A CLUSTER MIGRATION IMPORT 9000
            A CLUSTER MIGRATION IMPORT 9000 9001 9002
            A CLUSTER MIGRATION IMPORT x 9000
            A CLUSTER MIGRATION IMPORT 9000 16384
            A CLUSTER MIGRATION IMPORT 9001 9000
            A CLUSTER MIGRATION IMPORT 9000 9005 9003 9009
            A CLUSTER MIGRATION IMPORT 9001 9000 x x
            A CLUSTER MIGRATION IMPORT 9 5 3 1
            A CLUSTER MIGRATION IMPORT 20 30 25 26 6 7 5 9
            A CLUSTER MIGRATION IMPORT 9000 16383
            A CLUSTER MIGRATION IMPORT 1 2
            A CLUSTER MIGRATION IMPORT 8000 9000
            A CLUSTER MIGRATION IMPORT 16383 16383
            A CLUSTER MIGRATION IMPORT 8000 16383
            A CLUSTER MIGRATION FOO x
            A CLUSTER MIGRATION STATUS ALL
            A CLUSTER MIGRATION STATUS ALL x
            A CLUSTER MIGRATION STATUS ID
            A CLUSTER MIGRATION STATUS ID x
            A CLUSTER MIGRATION STATUS x
            A CLUSTER MIGRATION STATUS x y z
            A CLUSTER MIGRATION CANCEL ALL
            A CLUSTER MIGRATION CANCEL ID x
            A CLUSTER MIGRATION CANCEL x
            A CLUSTER MIGRATION CANCEL x y z
            A TRIMSLOTS RANGES 1 1
            A TRIMSLOTS FOO 1 1 2
            A TRIMSLOTS RANGES x 1 2
            A TRIMSLOTS RANGES 0 1 2
            A TRIMSLOTS RANGES 2 1 2
            A TRIMSLOTS RANGES 1 2 1
            A TRIMSLOTS RANGES 1 1 16384
            A TRIMSLOTS RANGES 2 9000 9001 9001 9002
            A TRIMSLOTS RANGES 1 8000 9000
            A TRIMSLOTS RANGES 1 9000 9001
            A CLUSTER SETSLOT 1 MIGRATING <B>
            A CLUSTER MIGRATION IMPORT 9000 9000
            A CLUSTER SETSLOT 1 STABLE
            A SET b 1
            B CLUSTER MIGRATION IMPORT 3301 3302 3300 3300 7 7
            await completed
            A CLUSTER MIGRATION STATUS ALL
            B CLUSTER MIGRATION STATUS ALL
            B CLUSTER MIGRATION CANCEL ALL
            B GET b
            B HELLO 3
            B CLUSTER MIGRATION STATUS ALL
            """;

    private static final String HOT_KEYS = """
            A HOTKEYS START METRICS 1 NET SLOTS
            A HOTKEYS START METRICS 1 NET SLOTS 1
            A HOTKEYS START METRICS 1 NET SLOTS 0 1
            A HOTKEYS START METRICS 1 NET SLOTS x 1
            A HOTKEYS START METRICS 1 NET SLOTS 2 1
            A HOTKEYS START METRICS 1 NET SLOTS 1 x
            A HOTKEYS START METRICS 1 NET SLOTS 1 16384
            A HOTKEYS START METRICS 1 NET SLOTS 1 9000
            A HOTKEYS START METRICS 1 NET SLOTS 2 1 1
            A HOTKEYS START METRICS 1 NET SLOTS 1 1 SLOTS 1 2
            A HOTKEYS START METRICS 1 NET SLOTS 4 7365 2 1 100 COUNT 5
            A GET c
            A GET f
            A HOTKEYS STOP
            A HOTKEYS GET
            A HOTKEYS START METRICS 2 CPU NET SAMPLE 2 SLOTS 1 1
            A HOTKEYS STOP
            A HOTKEYS GET
            A HOTKEYS START METRICS 1 NET
            A HOTKEYS STOP
            A HOTKEYS GET
            A HOTKEYS RESET
            """;

    private static final String VALKEY = """
            A CLUSTER MIGRATESLOTS SLOTSRANGE 1
            A CLUSTER MIGRATESLOTS SLOTSRANGE 1 2
            A CLUSTER MIGRATESLOTS SLOTSRANGE 1 2 3
            A CLUSTER MIGRATESLOTS SLOTSRANGE 1 2 NODE
            A CLUSTER MIGRATESLOTS FOO 1 2 NODE <B>
            A CLUSTER MIGRATESLOTS SLOTSRANGE NODE <B>
            A CLUSTER MIGRATESLOTS SLOTSRANGE 1 NODE <B>
            A CLUSTER MIGRATESLOTS SLOTSRANGE -1 2 NODE <B>
            A CLUSTER MIGRATESLOTS SLOTSRANGE 1 16384 NODE <B>
            A CLUSTER MIGRATESLOTS SLOTSRANGE 2 1 NODE <B>
            A CLUSTER MIGRATESLOTS SLOTSRANGE 1 5 3 9 NODE <B>
            A CLUSTER MIGRATESLOTS SLOTSRANGE 9000 9001 NODE <B>
            A CLUSTER MIGRATESLOTS SLOTSRANGE 8000 9001 NODE <B>
            A CLUSTER MIGRATESLOTS SLOTSRANGE 16383 16383 NODE <B>
            A CLUSTER MIGRATESLOTS SLOTSRANGE 1 2 NODE <A>
            A CLUSTER MIGRATESLOTS SLOTSRANGE 1 2 NODE x
            A CLUSTER MIGRATESLOTS SLOTSRANGE 1 2 NODE 0123456789012345678901234567890123456789
            A CLUSTER MIGRATESLOTS SLOTSRANGE 1 2 NODE zzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzz
            A CLUSTER MIGRATESLOTS SLOTSRANGE 1 2 NODE <B> x
            A CLUSTER MIGRATESLOTS SLOTSRANGE 1 2 NODE <B> SLOTSRANGE 2 3 NODE <B>
            A CLUSTER CANCELSLOTMIGRATIONS
            A CLUSTER CANCELSLOTMIGRATIONS x
            A CLUSTER GETSLOTMIGRATIONS x
            A CLUSTER GETSLOTMIGRATIONS
            A TRIMSLOTS RANGES 1 9000 9001
            A CLUSTER SETSLOT 1 MIGRATING <B>
            A CLUSTER MIGRATESLOTS SLOTSRANGE 2 2 NODE <B>
            A CLUSTER SETSLOT 1 STABLE
            A SET b 1
            A CLUSTER MIGRATESLOTS SLOTSRANGE 3301 3302 3300 3300 7 7 NODE <B>
            await success
            A CLUSTER GETSLOTMIGRATIONS
            B CLUSTER GETSLOTMIGRATIONS
            B GET b
            B HELLO 3
            B CLUSTER GETSLOTMIGRATIONS
            """;

    /** Master A owns the slots 0 to 8191, and master B the others except 16383. */
    private record Pair(RespClient a, RespClient b) {}

    private record Pairs(EmbeddedCluster nodes, Pair real, Pair embedded, Pair mixed) {}

    private record Member(int port, String busPort) {}

    private final List<AutoCloseable> resources = new ArrayList<>();
    private final Map<RealServer, Pairs> pairs = new EnumMap<>(RealServer.class);

    /** Starts all clusters together, because a real master refuses writes for its first two seconds. */
    @BeforeAll
    void start() throws IOException {
        for (RealServer server : List.of(RealServer.REDIS_8_8, RealServer.VALKEY_9_1)) {
            Pair real = join(startReal(server), startReal(server));
            EmbeddedCluster nodes = closeLater(EmbeddedCluster.builder()
                    .version(ServerVersion.valueOf(server.name()))
                    .unformed(3)
                    .openBus()
                    .config("cluster-require-full-coverage", "no")
                    .start());
            Pair embedded = join(member(nodes, 0), member(nodes, 1));
            pairs.put(server, new Pairs(nodes, real, embedded, join(member(nodes, 2), startReal(server))));
        }
    }

    @AfterAll
    void stop() throws Exception {
        for (AutoCloseable resource : resources) {
            resource.close();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"REDIS_8_8", "VALKEY_9_1"})
    void shouldReplyLikeTheRealServerWhenSlotsMigrate(RealServer server) {
        compare(server, server == RealServer.REDIS_8_8 ? HOT_KEYS + REDIS : VALKEY);
    }

    @ParameterizedTest
    @EnumSource(names = {"REDIS_8_8", "VALKEY_9_1"})
    void shouldFailAndKeepTheKeysWhenOnlyOneNodeIsEmbedded(RealServer server) {
        Pair mixed = awaitFormed(server).mixed();
        assertMigrationFails(server, mixed.a(), mixed.b(), "b");
        assertMigrationFails(server, mixed.b(), mixed.a(), "a");
    }

    private void assertMigrationFails(RealServer server, RespClient source, RespClient target, String key) {
        String slot = Integer.toString(EmbeddedCluster.slotOf(key));
        boolean redis = server == RealServer.REDIS_8_8;
        assertThat(source.call("SET", key, "1")).isEqualTo("+OK\r\n");

        assertThat(
                        redis
                                ? target.call("CLUSTER", "MIGRATION", "IMPORT", slot, slot)
                                : source.call("CLUSTER", "MIGRATESLOTS", "SLOTSRANGE", slot, slot, "NODE", id(target)))
                .doesNotStartWith("-");
        awaitState(server, redis ? target : source, "failed");
        if (redis) { // Redis retries until the task is cancelled
            assertThat(target.call("CLUSTER", "MIGRATION", "CANCEL", "ALL")).isEqualTo(":1\r\n");
        }

        assertThat(source.call("INCR", key)).isEqualTo(":2\r\n");
        assertThat(target.call("GET", key)).startsWith("-MOVED " + slot);
        assertThat(target.call("CLUSTER", "COUNTKEYSINSLOT", slot)).isEqualTo(":0\r\n");
    }

    /** Sends each line to master A or B of both clusters. {@code await} waits for a state on both masters. */
    private void compare(RealServer server, String script) {
        Pairs all = awaitFormed(server);
        List<String> differences = new ArrayList<>();
        for (String line : script.lines().toList()) {
            String expected = run(server, all.real(), line);
            String actual = run(server, all.embedded(), line);
            if (!actual.equals(expected) && !line.contains("HELLO")) {
                differences.add(line + "\n  real: " + expected + "\n  ours: " + actual + "\n");
            }
        }
        assertThat(differences).isEmpty();
    }

    private String run(RealServer server, Pair pair, String line) {
        String request = line.substring(line.indexOf(' ') + 1);
        if (line.startsWith("await")) {
            awaitState(server, pair.a(), request);
            awaitState(server, pair.b(), request);
            return "";
        }
        if (request.contains("<")) {
            request = request.replace("<A>", id(pair.a())).replace("<B>", id(pair.b()));
        }
        byte[] reply = (line.startsWith("A") ? pair.a() : pair.b()).call(RespText.splitArgs(request));
        return new String(reply, StandardCharsets.ISO_8859_1)
                .replace("\r\n", " ")
                .replaceAll("[0-9a-f]{40}", "<id>")
                .replaceAll("(_time|[-_]ms|-us|cow_size) :\\d+", "$1");
    }

    private void awaitState(RealServer server, RespClient client, String state) {
        String status = server == RealServer.REDIS_8_8 ? "CLUSTER MIGRATION STATUS ALL" : "CLUSTER GETSLOTMIGRATIONS";
        awaitReply(server, client, status, "\n" + state + "\r");
    }

    private Pairs awaitFormed(RealServer server) {
        Pairs all = Objects.requireNonNull(pairs.get(server));
        for (Pair pair : List.of(all.real(), all.embedded(), all.mixed())) {
            for (RespClient client : List.of(pair.a(), pair.b())) {
                awaitReply(server, client, "CLUSTER INFO", "cluster_state:ok\r\ncluster_slots_assigned:16383");
            }
        }
        return all;
    }

    private void awaitReply(RealServer server, RespClient client, String request, String part) {
        Objects.requireNonNull(pairs.get(server))
                .nodes()
                .await()
                .atMost(Duration.ofSeconds(20))
                .untilAsserted(() -> assertThat(client.call(request.split(" "))).contains(part));
    }

    private static String id(RespClient client) {
        return client.call("CLUSTER", "MYID").lines().toList().get(1);
    }

    private Pair join(Member first, Member second) throws IOException {
        Pair pair = new Pair(connect(first), connect(second));
        pair.a().call("CLUSTER", "ADDSLOTSRANGE", "0", "8191");
        pair.b().call("CLUSTER", "ADDSLOTSRANGE", "8192", "16382");
        pair.a().call("CLUSTER", "SET-CONFIG-EPOCH", "1");
        pair.b().call("CLUSTER", "SET-CONFIG-EPOCH", "2");
        pair.a().call("CLUSTER", "MEET", "127.0.0.1", Integer.toString(second.port()), second.busPort());
        return pair;
    }

    private RespClient connect(Member member) throws IOException {
        return closeLater(new RespClient(new Socket(InetAddress.getLoopbackAddress(), member.port())));
    }

    private static Member member(EmbeddedCluster nodes, int index) {
        String ownLine = String.valueOf(nodes.node(index).execute("CLUSTER", "NODES"));
        return new Member(nodes.node(index).port(), ownLine.replaceAll("(?s).*?@(\\d+)[^\n]*myself.*", "$1"));
    }

    private Member startReal(RealServer server) throws IOException {
        String busPort = Integer.toString(FreePorts.next());
        String options = "--cluster-enabled yes --cluster-require-full-coverage no --repl-diskless-sync-delay 0"
                + " --cluster-port " + busPort;
        return new Member(
                closeLater(RealRedis.start(server, options.split(" "))).port(), busPort);
    }

    private <T extends AutoCloseable> T closeLater(T resource) {
        resources.add(resource);
        return resource;
    }
}
