package io.clusterjar.edge.site;

import static io.clusterjar.edge.site.WritingApplication.PASSWORD;
import static io.clusterjar.edge.site.WritingApplication.PLAIN;
import static io.clusterjar.edge.site.WritingApplication.PORT;
import static io.clusterjar.edge.site.WritingApplication.REPLICATED;
import static io.clusterjar.testing.OptionalProgram.IP;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.testing.Namespace;
import io.clusterjar.testing.OtherJvm;
import io.clusterjar.testing.Poll;
import io.clusterjar.testing.RedisCli;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Three JVMs form a cluster over a bridge, and write through their in-process clients during real faults. All addresses,
 * firewall rules and mounts exist only in the test's own namespaces.
 */
@Tag("slow")
class ThreeJvmsTest {
    private static final String RELEASED_JAR = "clusterjar.test.releasedJar";
    private static final String SUBNET = "10.77.0.";
    private static final String CLIENT = SUBNET + 100;
    private static final List<String> PEERS = List.of(SUBNET + "1:" + PORT, SUBNET + "2:" + PORT, SUBNET + "3:" + PORT);
    /** Enough writes in a row to reach every shard. */
    private static final int PROGRESS = 30;

    private final List<Host> hosts = new ArrayList<>();
    /** The acknowledged keys that the test has not looked up yet. */
    private final Queue<String> acknowledged = new ConcurrentLinkedQueue<>();
    /** The keys that have survived a fault, and must survive all later ones. */
    private final Set<String> stored = new HashSet<>();

    private final List<String> errors = new CopyOnWriteArrayList<>();
    private final List<String> repeated = new CopyOnWriteArrayList<>();
    private final Queue<String> log = new ConcurrentLinkedQueue<>();
    private @Nullable Namespace hub;
    private String redisCli = "";
    private String lastView = "";
    private int replicas = 2;
    /** False if the applications leave the number of replicas to the library. */
    private boolean setsReplicas;

    private String library = "";
    private List<String> networkWorkers = List.of();

    @BeforeEach
    void createNetwork(@TempDir Path scratch) throws Exception {
        redisCli = RedisCli.binary();
        hub = new Namespace(scratch);
        hub.run(IP, "link", "add", "site", "type", "bridge");
        hub.run(IP, "address", "add", CLIENT + "/24", "dev", "site");
        hub.run(IP, "link", "set", "site", "up");
        for (int i = 1; i <= PEERS.size(); i++) {
            Host host = new Host(SUBNET + i, scratch);
            hosts.add(host);
            host.install(hub, "site", "host" + i);
        }
    }

    @AfterEach
    void removeNetwork() {
        hosts.forEach(Host::close);
        if (hub != null) {
            hub.close();
        }
    }

    @Test
    @Tag("long")
    @Timeout(480)
    void shouldKeepWritesThroughRollingRestartKillPartitionAndFullDisk() throws Throwable {
        runSite(this::restartKillPartitionAndFillDisk);
    }

    @Test
    @Tag("long")
    @Timeout(480)
    void shouldKeepReplicatedWritesThroughTheSameFaultsWithOneReplicaAndUnconfirmedReplies() throws Throwable {
        setReplicas(1);
        hosts.forEach(host -> host.confirmsReplies = false);
        runSite(this::restartKillPartitionAndFillDisk);
    }

    @Test
    @Timeout(480)
    void shouldKeepConfirmedWritesWhenAMachineReturnsLateWithAnothersAddressAndADamagedAof() throws Throwable {
        runSite(() -> {
            Host moved = hosts.get(1);
            Host late = hosts.get(2);
            String freed = moved.address;
            log.add("--- power cut");
            for (Host host : hosts) {
                host.kill();
            }
            String taken = late.address;
            late.moveTo(SUBNET + 50);
            moved.moveTo(taken);
            start(hosts.get(0));
            start(moved);
            awaitWrites(List.of(REPLICATED + hosts.get(0).run(), REPLICATED + moved.run()));

            log.add("--- return at " + freed);
            assertThat(late.damageAofs()).isEqualTo(3);
            late.moveTo(freed);
            Objects.requireNonNull(hub).run(IP, "neighbour", "flush", "all");
            start(late);

            verify(key -> false);
            assertThat(log)
                    .filteredOn(line -> line.contains("a file is damaged"))
                    .hasSizeGreaterThanOrEqualTo(3);
        });
    }

    /** Needs the {@code clusterjar.jar} of the previous release. With two replicas, the writes are confirmed. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    @Timeout(480)
    @EnabledIfSystemProperty(named = RELEASED_JAR, matches = ".+")
    void shouldKeepWritesWhenARollingRestartUpgradesTheLibrary(int replicaCount) throws Throwable {
        setReplicas(replicaCount);
        library = System.getProperty(RELEASED_JAR);
        runSite(() -> {
            library = "";
            restartEachMachine();
            survive("kill -9", hosts.get(0), Host::kill, this::start);
        });
    }

    /** Needs the {@code clusterjar.jar} of a release whose defaults are one replica and unconfirmed replies. */
    @Test
    @Timeout(480)
    @EnabledIfSystemProperty(named = RELEASED_JAR, matches = ".+")
    void shouldKeepWritesWhenTheProbesLeadASiteWithDefaultOptionsThroughAnUpgrade() throws Throwable {
        replicas = 1;
        library = System.getProperty(RELEASED_JAR);
        runSite(() -> {
            library = "";
            for (Host host : hosts) {
                Poll.until(host.address + " need not wait to stop", () -> probe(host, "/stoppable") == 409);
                log.add("--- SIGTERM of " + host.address);
                host.terminate();
                if (host == hosts.get(1)) { // outlasts the patience of the upgraded machine's health
                    Poll.until("a shard waits for its copy", () -> probe(hosts.get(0), "/ready") == 503);
                }
                start(host);
                Poll.until(host.address + " has synced", () -> probe(host, "/synced") == 200);
            }
            verify(key -> false);
            for (Host host : hosts) {
                Poll.until(
                        host.address + " has no reason",
                        () -> get(host, "/ready").matches("(?s).*\r\n\r\nready\\s*"));
            }
            assertThat(log).noneMatch(line -> line.contains("closes before its handover has finished"));
            survive("kill -9", hosts.get(0), Host::kill, this::start);
        });
    }

    @Test
    @Tag("long")
    @Timeout(480)
    void shouldGiveLettuceALinearizableHistoryWhenRepliesAreConfirmed() throws Throwable {
        runLettuce("PASS", () -> {
            survive("kill -9", hosts.get(0), Host::kill, this::start);
            survive("pause", hosts.get(1), host -> host.signal("STOP"), host -> host.signal("CONT"));
            survive("no output", hosts.get(2), host -> host.dropOutgoing(CLIENT), Host::heal);
            survive("no input", hosts.get(0), host -> host.dropIncoming(CLIENT), Host::heal);
        });
    }

    @Test
    @Tag("long")
    @Timeout(480)
    void shouldFindAViolationInTheHistoryOfLettuceWhenRepliesAreNotConfirmed() throws Throwable {
        hosts.forEach(host -> host.confirmsReplies = false);
        runLettuce(
                "VIOLATION", () -> survive("no output", hosts.get(2), host -> host.dropOutgoing(CLIENT), Host::heal));
    }

    private void setReplicas(int count) {
        replicas = count;
        setsReplicas = true;
    }

    /** Returns the status of an HTTP probe, or 0 if the port is closed. */
    private int probe(Host host, String path) throws Exception {
        String response = get(host, path);
        return response.startsWith("HTTP/") ? Integer.parseInt(response.split(" ", -1)[1]) : 0;
    }

    private String get(Host host, String path) throws Exception {
        String url = "http://" + host.address + ":" + WritingApplication.HTTP_PORT + path;
        lastView = Objects.requireNonNull(hub)
                .tryRun(List.of("curl", "--silent", "--include", "--noproxy", "*", "--max-time", "5", url), "")
                .output();
        return lastView;
    }

    private void runLettuce(String verdict, Executable faults) throws Throwable {
        runSite(() -> {
            List<String> command = OtherJvm.command(
                    System.getProperty("java.home"),
                    Host.JVM_OPTIONS,
                    LettuceWorkload.class,
                    PEERS.toArray(String[]::new));
            Process client = Objects.requireNonNull(hub).command(command).start();
            try {
                Thread reader = new Thread(() ->
                        client.inputReader(StandardCharsets.UTF_8).lines().forEach(line -> onOutput(CLIENT, line)));
                reader.start();
                networkWorkers = LettuceWorkload.WORKERS;
                awaitWrites(networkWorkers);
                faults.execute();
                client.getOutputStream().close();
                reader.join();
            } finally {
                client.destroyForcibly();
            }
            assertThat(log)
                    .filteredOn(line -> line.contains(LettuceWorkload.VERDICT))
                    .singleElement()
                    .asString()
                    .contains(LettuceWorkload.VERDICT + verdict);
        });
    }

    private void runSite(Executable faults) throws Throwable {
        try {
            for (Host host : hosts) {
                start(host);
            }
            verify(key -> false);

            faults.execute();

            Namespace.Result check = cli("", "--cluster", "check", PEERS.get(0));
            assertThat(check.output()).contains("All nodes agree", "All 16384 slots covered");
            assertThat(check.exitCode()).as(check.output()).isZero();
        } catch (AssertionError e) {
            throw new AssertionError(e.getMessage() + "\n" + lastView + "\n" + String.join("\n", log), e);
        }
    }

    private void restartKillPartitionAndFillDisk() throws Exception {
        restartEachMachine();
        survive("kill -9", hosts.get(0), Host::kill, this::start);
        survive("partition", hosts.get(1), Host::partition, Host::heal);
        survive("full disk", hosts.get(2), Host::fillDisk, Host::freeDisk);
    }

    private void restartEachMachine() throws Exception {
        for (Host host : hosts) {
            log.add("--- SIGTERM of " + host.address);
            host.terminate();
            assertThat(masters(other(host)))
                    .as("the masters after the handover")
                    .noneMatch(master -> master.host().equals(host.address));
            start(host);
            verify(key -> false);
        }
        // A master that steps down ends a pending wait, even though its successor has the write.
        for (String error : errors) {
            assertThat(error)
                    .startsWith("error " + REPLICATED)
                    .contains(
                            "executed it, but " + (replicas == 1 ? "WAIT failed: UNBLOCKED" : "it was not confirmed"));
            stored.add(error.split(" ", -1)[1]);
        }
        verify(key -> false);
    }

    private interface Action {
        void applyTo(Host host) throws Exception;
    }

    /** Without confirmed replies, a failover may lose writes to the failed master that did not wait for a replica. */
    private void survive(String name, Host victim, Action fault, Action repair) throws Exception {
        NodeLine failed = masters(victim).stream()
                .filter(master -> master.host().equals(victim.address))
                .findFirst()
                .orElseThrow();
        log.add("--- " + name + " of " + victim.address);
        fault.applyTo(victim);
        Poll.until(
                "the master on " + victim.address + " is replaced",
                () -> masters(other(victim)).stream()
                                .filter(master -> !master.host().equals(victim.address))
                                .count()
                        == hosts.size());
        if (replicas > 1 || !victim.confirmsReplies) { // otherwise two shards wait for their second copy
            awaitWrites(hosts.stream()
                    .filter(host -> host != victim)
                    .map(host -> PLAIN + host.run())
                    .toList());
        }
        log.add("--- repair of " + victim.address);
        repair.applyTo(victim);
        verify(key -> !victim.confirmsReplies && key.startsWith(PLAIN) && failed.owns(EmbeddedCluster.slotOf(key)));
    }

    /** Waits until the site is healthy and all writers run, and then looks up every acknowledged write. */
    private void verify(Predicate<String> mayBeLost) throws Exception {
        Poll.until("each machine has one master and its replicas in sync", this::isSettled);
        awaitWrites(hosts.stream()
                .flatMap(host -> List.of(PLAIN + host.run(), REPLICATED + host.run()).stream())
                .toList());
        awaitWrites(networkWorkers);
        List<String> written = new ArrayList<>();
        for (String key = acknowledged.poll(); key != null; key = acknowledged.poll()) {
            written.add(key);
        }
        Set<String> present = new HashSet<>();
        for (NodeLine master : masters(hosts.get(0))) {
            present.addAll(send(master.host(), master.port(), "KEYS *").lines().toList());
        }
        written.stream()
                .filter(key -> networkWorkers.stream().noneMatch(key::startsWith))
                .filter(key -> present.contains(key) || !mayBeLost.test(key))
                .forEach(stored::add);
        assertThat(stored.stream().filter(key -> !present.contains(key)))
                .as("the lost writes")
                .isEmpty();
        assertThat(repeated).as("the writes that were executed twice").isEmpty();
    }

    private void awaitWrites(List<String> writers) throws Exception {
        List<Long> before = writers.stream().map(this::writesOf).toList();
        for (int i = 0; i < writers.size(); i++) {
            String writer = writers.get(i);
            long goal = before.get(i) + PROGRESS;
            Poll.until(writer + " writes", () -> writesOf(writer) >= goal);
        }
    }

    private long writesOf(String writer) {
        return acknowledged.stream().filter(key -> key.startsWith(writer + ":")).count();
    }

    private boolean isSettled() throws Exception {
        Set<Set<String>> opinions = new HashSet<>();
        for (Host host : hosts) {
            for (int port = PORT; port <= PORT + replicas; port++) {
                String status = send(host.address, port, "CLUSTER INFO\nINFO replication\nCLUSTER NODES");
                List<NodeLine> nodes = NodeLine.parse(status);
                if (!status.contains("cluster_state:ok")
                        || status.contains("master_link_status:down")
                        || !isPlaced(nodes)) {
                    return false;
                }
                opinions.add(Set.copyOf(
                        nodes.stream().map(node -> node.id() + node.masterId()).toList()));
            }
        }
        return opinions.size() == 1;
    }

    private boolean isPlaced(List<NodeLine> nodes) {
        List<NodeLine> masters = nodes.stream().filter(NodeLine::hasSlots).toList();
        return nodes.size() == (1 + replicas) * hosts.size()
                && nodes.stream().allMatch(NodeLine::isHealthy)
                && masters.stream().map(NodeLine::host).distinct().count() == hosts.size()
                && masters.stream()
                        .allMatch(master -> nodes.stream()
                                .anyMatch(node -> node.masterId().equals(master.id())
                                        && !node.host().equals(master.host())));
    }

    private List<NodeLine> masters(Host observer) throws Exception {
        return NodeLine.parse(send(observer.address, PORT, "CLUSTER NODES")).stream()
                .filter(NodeLine::hasSlots)
                .toList();
    }

    private Host other(Host host) {
        return hosts.get((hosts.indexOf(host) + 1) % hosts.size());
    }

    private String send(String address, int port, String commands) throws Exception {
        String output = cli(commands + "\n", "-h", address, "-p", "" + port).output();
        if (commands.contains("CLUSTER NODES")) {
            lastView = address + ":" + port + " replied:\n" + output;
        }
        return output;
    }

    private Namespace.Result cli(String input, String... arguments) throws Exception {
        List<String> line = new ArrayList<>(List.of(redisCli, "--no-auth-warning", "-a", PASSWORD));
        line.addAll(List.of(arguments));
        return Objects.requireNonNull(hub).tryRun(line, input);
    }

    private void start(Host host) throws IOException {
        host.start(
                PEERS,
                setsReplicas ? replicas : WritingApplication.DEFAULTS,
                library,
                line -> onOutput(host.address, line));
    }

    private void onOutput(String address, String line) {
        if (line.startsWith("ack ")) {
            acknowledged.add(line.substring("ack ".length()));
            return;
        }
        if (line.startsWith("error ")) {
            errors.add(line);
        } else if (line.startsWith("repeated ")) {
            repeated.add(line);
        }
        log.add(address + ": " + line);
    }
}
