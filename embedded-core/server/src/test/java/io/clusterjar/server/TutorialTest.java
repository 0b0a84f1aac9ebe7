package io.clusterjar.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.testing.ProcessExit;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** Follows the Redis Cluster setup instructions with this server in place of {@code redis-server}. */
@Tag("slow")
@Timeout(value = 4, unit = TimeUnit.MINUTES)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX signals")
class TutorialTest {
    private static final String CONFIGURATION = """
            port %d
            bind 127.0.0.1
            cluster-enabled yes
            cluster-config-file nodes.conf
            cluster-node-timeout 5000
            appendonly yes
            appendfsync always
            dir .
            daemonize yes
            pidfile redis.pid
            logfile redis.log
            enable-debug-command local
            """;

    private static final Pattern PROCESS = Pattern.compile("process_id:(\\d+)");
    private static final Pattern OFFSET = Pattern.compile("master_repl_offset:(\\d+)");
    private static final int SLOTS = 100;

    @TempDir
    private Path directory;

    private final Map<Integer, ProcessHandle> daemons = new LinkedHashMap<>();

    @AfterEach
    void end() {
        daemons.values().forEach(ProcessHandle::destroyForcibly);
        daemons.values().forEach(ProcessExit::await); // a daemon holds its ports until it exits
    }

    /** Waits until each parent process has exited and its daemon is serving. After a failure, the others still end. */
    private void start(Map<Integer, ForkedServer> parents) throws IOException, InterruptedException {
        List<String> failures = new ArrayList<>();
        for (Map.Entry<Integer, ForkedServer> each : parents.entrySet()) {
            try (ForkedServer first = each.getValue()) {
                if (first.awaitExit() != 0) {
                    failures.add(String.join("\n", first.printed) + "\n" + log(each.getKey()));
                    continue;
                }
            }
            Matcher process = PROCESS.matcher(call(each.getKey(), "INFO", "server"));
            assertThat(process.find()).isTrue();
            daemons.put(
                    each.getKey(),
                    ProcessHandle.of(Long.parseLong(process.group(1))).orElseThrow());
        }
        assertThat(failures).as("servers that did not start").isEmpty();
    }

    private void startInTheirDirectories(List<Integer> ports) throws IOException, InterruptedException {
        Map<Integer, ForkedServer> parents = new LinkedHashMap<>();
        for (int port : ports) {
            Path home = directory.resolve(Integer.toString(port));
            if (!Files.exists(home)) {
                Files.createDirectory(home);
                Files.writeString(home.resolve("redis.conf"), CONFIGURATION.formatted(port));
            }
            parents.put(port, ForkedServer.start(home, "./redis.conf"));
        }
        start(parents);
    }

    private String log(int port) {
        try {
            return Files.readString(directory.resolve(port + "/redis.log"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String cli(String... args) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("redis-cli"));
        command.addAll(List.of(args));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(30, TimeUnit.SECONDS)).isTrue();
        assertThat(process.exitValue()).as(output).isZero();
        return output;
    }

    private static String cluster(String verb, int port, String... args) throws IOException, InterruptedException {
        List<String> all = new ArrayList<>(List.of("--cluster", verb, at(port)));
        all.addAll(List.of(args));
        return cli(all.toArray(String[]::new));
    }

    private static String create(List<Integer> ports) throws IOException, InterruptedException {
        List<String> args = new ArrayList<>();
        ports.stream().skip(1).forEach(port -> args.add(at(port)));
        args.addAll(List.of("--cluster-replicas", "1", "--cluster-yes"));
        return cluster("create", ports.get(0), args.toArray(String[]::new));
    }

    private static String at(int port) {
        return "127.0.0.1:" + port;
    }

    private static void requireTool() {
        boolean installed = Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .anyMatch(entry -> Files.isExecutable(Path.of(entry, "redis-cli")));
        if (!installed && "required".equals(System.getenv("CLUSTERJAR_TEST_SERVERS"))) {
            throw new AssertionError("redis-cli is not installed");
        }
        Assumptions.assumeTrue(installed, "redis-cli is not installed");
    }

    private static void await(String description, BooleanSupplier condition) {
        long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).as(description).isLessThan(endNs);
            LockSupport.parkNanos(10_000_000);
        }
    }

    private static String call(int port, String command, String... rest) {
        try (Jedis jedis = ForkedServer.client(port)) {
            Object reply = jedis.sendCommand(() -> command.getBytes(StandardCharsets.UTF_8), rest);
            return reply instanceof byte[] bytes ? new String(bytes, StandardCharsets.UTF_8) : String.valueOf(reply);
        }
    }

    private static boolean isMaster(int port) {
        return call(port, "INFO", "replication").contains("role:master");
    }

    private static boolean serves(int port) {
        return call(port, "CLUSTER", "INFO").contains("cluster_state:ok");
    }

    private boolean isConverged() {
        return daemons.keySet().stream()
                .allMatch(port -> serves(port)
                        && !call(port, "CLUSTER", "NODES").contains("fail")
                        && call(port, "INFO", "replication").matches("(?s).*(state=online|master_link_status:up).*"));
    }

    /**
     * Increments counters continuously and compares them with local counts, like the tutorial's
     * {@code consistency-test}.
     */
    private static final class Checker implements AutoCloseable {
        private static final int COUNTERS = 20;

        private final RedisClusterClient jedis;
        private final long[] acknowledged = new long[COUNTERS];
        private final long[] unknown = new long[COUNTERS];
        private final Thread thread = new Thread(this::count, "consistency-test");
        private volatile boolean stopped;

        Checker(Set<HostAndPort> nodes) {
            jedis = RedisClusterClient.builder()
                    .nodes(nodes)
                    .maxAttempts(100)
                    .maxTotalRetriesDuration(Duration.ofSeconds(40))
                    .clientConfig(DefaultJedisClientConfig.builder()
                            .timeoutMillis(30_000) // a retry increments twice; a dead process refuses immediately
                            .build())
                    .build();
            thread.start();
        }

        private void count() {
            for (int i = 0; !stopped; i = (i + 1) % COUNTERS) {
                countOnce(i);
            }
        }

        private synchronized void countOnce(int i) {
            try {
                jedis.incr("counter:" + i);
                acknowledged[i]++;
            } catch (RuntimeException e) {
                unknown[i]++;
            }
        }

        /** Runs {@code action} while writes are paused. */
        synchronized void whilePaused(Runnable action) {
            action.run();
        }

        void stopAndVerify() throws InterruptedException {
            stopped = true;
            thread.join();
            for (int i = 0; i < COUNTERS; i++) {
                assertThat(Long.parseLong(jedis.get("counter:" + i)))
                        .isBetween(acknowledged[i], acknowledged[i] + unknown[i])
                        .isPositive();
            }
        }

        @Override
        public void close() {
            stopped = true;
            jedis.close();
        }
    }

    /**
     * Follows <a href="https://redis.io/docs/latest/operate/oss_and_stack/management/scaling/">Scale with Redis
     * Cluster</a>: six processes, a crash, a restart, a manual failover, and adding and removing two nodes.
     */
    @Test
    void shouldCompleteClusterTutorial() throws Exception {
        requireTool();
        List<Integer> all = ForkedServer.freePorts(8);
        List<Integer> ports = all.subList(0, 6);
        startInTheirDirectories(ports);
        assertThat(create(ports)).contains("[OK] All 16384 slots covered.");
        await("a whole cluster", this::isConverged);

        Set<HostAndPort> nodes = new LinkedHashSet<>();
        ports.forEach(port -> nodes.add(new HostAndPort("127.0.0.1", port)));
        try (Checker checker = new Checker(nodes)) {
            int first = ports.get(0);
            checker.whilePaused(() -> {
                await("the replica has all", () -> hasReplicated(first));
                assertThatThrownBy(() -> call(first, "DEBUG", "SEGFAULT")).isInstanceOf(JedisConnectionException.class);
            });
            ProcessHandle crashed = daemons.remove(first);
            ProcessExit.await(crashed);
            int promoted = awaitPromotedReplica(ports);
            assertThat(log(promoted))
                    .containsPattern(
                            ":S .* Start of election delayed for \\d+ milliseconds \\(rank #0, offset \\d+\\)\\.")
                    .contains("Failover election won: I'm the new master.");

            startInTheirDirectories(List.of(first));
            await("a whole cluster again", this::isConverged);
            assertThat(isMaster(first)).isFalse();
            assertThat(log(first)).contains("MASTER <-> REPLICA sync: Finished with success");
            failOverTo(first);
            await("a whole cluster with the first node as master", () -> !isMaster(promoted) && isConverged());

            growAndShrink(first, all.get(6), all.get(7));
            checker.stopAndVerify();
        }
        assertThat(cluster("check", ports.get(1))).contains("[OK] All nodes agree", "[OK] All 16384 slots covered.");
    }

    /** Returns true if the master's only replica has acknowledged the current offset. */
    private static boolean hasReplicated(int master) {
        String info = call(master, "INFO", "replication");
        Matcher offset = OFFSET.matcher(info);
        return offset.find() && info.contains(",offset=" + offset.group(1) + ",");
    }

    /** Retries the manual failover, which times out after 5 s. */
    private static void failOverTo(int port) {
        long[] nextNs = {System.nanoTime()};
        await("the fail-over by hand", () -> {
            if (!isMaster(port) && System.nanoTime() - nextNs[0] >= 0) {
                assertThat(call(port, "CLUSTER", "FAILOVER")).isEqualTo("OK");
                nextNs[0] = System.nanoTime() + TimeUnit.SECONDS.toNanos(6);
            }
            return isMaster(port);
        });
    }

    private int awaitPromotedReplica(List<Integer> ports) {
        List<Integer> replicas = ports.subList(3, 6);
        await(
                "a replica has taken over",
                () -> replicas.stream().anyMatch(TutorialTest::isMaster)
                        && daemons.keySet().stream().allMatch(TutorialTest::serves));
        return replicas.stream().filter(TutorialTest::isMaster).findFirst().orElseThrow();
    }

    private void growAndShrink(int first, int master, int replica) throws Exception {
        startInTheirDirectories(List.of(master, replica));
        assertThat(cluster("add-node", master, at(first))).contains("[OK] New node added correctly.");
        String id = call(master, "CLUSTER", "MYID");
        await(
                "all know the new master",
                () -> daemons.keySet().stream()
                        .filter(port -> port != replica)
                        .allMatch(port -> call(port, "CLUSTER", "NODES").contains(id)));
        assertThat(cluster("add-node", replica, at(first), "--cluster-slave", "--cluster-master-id", id))
                .contains("[OK] New node added correctly.");
        await("eight nodes", this::isConverged);
        reshard("all", id, first);
        assertThat(cluster("info", first)).contains("in 4 masters");

        String target = call(first, "CLUSTER", "MYID");
        reshard(id, target, first);
        for (int port : List.of(replica, master)) {
            assertThat(cluster("del-node", first, call(port, "CLUSTER", "MYID")))
                    .contains("CLUSTER RESET SOFT");
            daemons.remove(port).destroy();
        }
        await("six nodes", this::isConverged);
    }

    private void reshard(String from, String to, int port) throws Exception {
        String slots = Integer.toString(SLOTS);
        cluster("reshard", port, "--cluster-from", from, "--cluster-to", to, "--cluster-slots", slots, "--cluster-yes");
        await("all know whose the slots are", () -> agree(port));
    }

    /** Returns true if all nodes agree on the slots, according to the exit status of {@code redis-cli}. */
    private static boolean agree(int port) {
        try {
            return new ProcessBuilder("redis-cli", "--cluster", "check", at(port))
                            .redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .start()
                            .waitFor()
                    == 0;
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** Covers the start, create, stop and clean steps of {@code utils/create-cluster}. */
    @Test
    @Tag("long")
    void shouldBeStartedStoppedAndCleanedByCreateCluster() throws Exception {
        requireTool();
        List<Integer> ports = ForkedServer.freePorts(6);
        Map<Integer, ForkedServer> parents = new LinkedHashMap<>();
        for (int port : ports) {
            String options =
                    "--port %1$d --protected-mode yes --cluster-enabled yes --cluster-config-file nodes-%1$d.conf"
                            + " --cluster-node-timeout 2000 --appendonly yes --appendfilename appendonly-%1$d.aof"
                            + " --bind 127.0.0.1"
                            + " --appenddirname appendonlydir-%1$d --dbfilename dump-%1$d.rdb --logfile %1$d.log --daemonize yes";
            parents.put(
                    port, ForkedServer.start(directory, options.formatted(port).split(" ")));
        }
        start(parents);
        assertThat(create(ports)).contains("[OK] All 16384 slots covered.");
        await("a whole cluster", this::isConverged);

        for (int port : ports) {
            cli("-p", Integer.toString(port), "shutdown", "nosave");
        }
        daemons.values().forEach(ProcessExit::await);

        try (Stream<Path> left = Files.list(directory)) {
            assertThat(left.map(file -> file.getFileName().toString().replaceAll("\\d+", "*"))
                            .filter(name -> !name.startsWith("."))) // empty lock files for nodes.conf
                    .containsOnly("*.log", "appendonlydir-*", "nodes-*.conf");
        }
    }
}
