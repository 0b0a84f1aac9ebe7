package io.clusterjar.api.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClientView;
import io.clusterjar.ClusterNode;
import io.clusterjar.DeploymentBuilder;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.EmbeddedSentinelBuilder;
import io.clusterjar.Fault;
import io.clusterjar.Journal;
import io.clusterjar.OldAddress;
import io.clusterjar.Predixy;
import io.clusterjar.RedisDeployment;
import io.clusterjar.ServerVersion;
import io.clusterjar.testing.RespClient;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;

/** Deployments that bind more than loopback. They run only in the network namespace of {@link AnnouncedHostTest}. */
final class AnnouncedHostScenarios {
    static final String HOST = "10.200.0.1";
    static final String HOST_V6 = "fd00:200::1";

    private static final String NAME = "redis.test";
    private static final String FORWARDED = "forwarded.test";
    static final String HOSTS_FILE = "127.0.0.1 localhost " + FORWARDED + "\n" + HOST + " " + NAME + "\n127.0.1.1 "
            + BindScenarios.OWN_NAME + "\n";

    private static final String LOOPBACK = "127.0.0.1";
    private static final String ALL = "0.0.0.0";
    /** The namespace has no route to this address. */
    private static final String ELSEWHERE = "10.201.0.1";

    private record Layout(String bind, String host) {
        EmbeddedClusterBuilder cluster() {
            return nodes(EmbeddedCluster.builder().replicas(1), "cluster-announce-ip");
        }

        EmbeddedSentinelBuilder sentinel() {
            return nodes(EmbeddedSentinel.builder().replicas(2), "replica-announce-ip")
                    .sentinelConfig("bind", bind)
                    .sentinelConfig("protected-mode", "no")
                    .sentinelConfig("announce-ip", host)
                    .sentinelConfig("resolve-hostnames", host.endsWith(".test") ? "yes" : "no")
                    .sentinelConfig("announce-hostnames", host.endsWith(".test") ? "yes" : "no");
        }

        <B extends DeploymentBuilder<B>> B nodes(B builder, String parameter) {
            return builder.config("bind", bind).config("protected-mode", "no").config(parameter, host);
        }
    }

    private static final Layout WILDCARD = new Layout(ALL, HOST);

    private AnnouncedHostScenarios() {}

    /** Writes the stack trace of each scenario to its file in the given directory. The file is empty if it passes. */
    public static void main(String[] args) throws IOException {
        Path scratch = Path.of(args[0]);
        for (Map.Entry<String, Executable> scenario : all(scratch).entrySet()) {
            StringWriter failure = new StringWriter();
            try {
                scenario.getValue().execute();
            } catch (Throwable e) {
                e.printStackTrace(new PrintWriter(failure));
            }
            Files.writeString(failureFile(scratch, scenario.getKey()), failure.toString());
        }
    }

    static Path failureFile(Path scratch, String scenario) {
        return scratch.resolve(scenario + ".failure");
    }

    static Map<String, Executable> all(Path scratch) {
        Map<String, Executable> all = new LinkedHashMap<>();
        for (Layout layout : List.of(
                WILDCARD,
                new Layout(HOST, HOST),
                new Layout(LOOPBACK + " " + HOST, HOST),
                new Layout("* -::*", HOST_V6),
                new Layout(HOST_V6, HOST_V6),
                new Layout(ALL, NAME),
                new Layout(NAME, HOST),
                new Layout(FORWARDED, FORWARDED))) {
            all.put("cluster " + layout, () -> cluster(layout));
            all.put("sentinel " + layout, () -> sentinel(layout));
            all.put("standalone " + layout, () -> standalone(layout));
        }
        all.put("TLS", AnnouncedHostScenarios::tls);
        all.put("open bus", AnnouncedHostScenarios::openBus);
        all.put("new port and version", AnnouncedHostScenarios::newPortAndVersion);
        all.put("predixy", AnnouncedHostScenarios::predixy);
        all.put("reopened cluster", () -> reopen(WILDCARD.cluster().directory(scratch.resolve("cluster"))));
        all.put("reopened Sentinel", () -> reopen(WILDCARD.sentinel().directory(scratch.resolve("sentinel"))));
        all.put("reopened with two masters", () -> reopenWithTwoMasters(scratch.resolve("split")));
        all.put("only the listed hosts", AnnouncedHostScenarios::onlyListedHosts);
        all.put("bind of another machine", AnnouncedHostScenarios::bindOfAnotherMachine);
        all.put("port in use on the host", AnnouncedHostScenarios::portInUse);
        all.put("protected host", AnnouncedHostScenarios::protectedHost);
        all.putAll(BindScenarios.all(scratch));
        all.put("unreachable host", () -> unreachable(new Layout(ALL, ELSEWHERE)));
        all.put("host that bind does not cover", () -> unreachable(new Layout(LOOPBACK, HOST)));
        all.put("IPv6 host with the IPv4 wildcard", () -> unreachable(new Layout(ALL, HOST_V6)));
        return all;
    }

    private static void cluster(Layout layout) throws IOException {
        try (EmbeddedCluster cluster = layout.cluster().journal(true).start()) {
            ClientView view = cluster.clientView("app");
            ClusterNode owner = cluster.masterOf("a");
            try (RespClient client = connect(layout.host, view.portOf(cluster.node(0)))) {
                assertThat(client.call("GET", "a")).endsWith(" " + layout.host + ":" + view.portOf(owner) + "\r\n");
            }
            try (RespClient client = connect(layout.host, cluster.node(0).port())) {
                assertThat(client.call("GET", "a")).endsWith(" " + layout.host + ":" + owner.port() + "\r\n");
            }
            try (Journal journal = cluster.journal()) {
                assertThat(journal.entries().stream().flatMap(entry -> entry.redirectedTo().stream()))
                        .containsExactly(owner, owner);
            }
            cluster.client().set("b", "kept");
            failOver(cluster, layout.host);
            assertThat(cluster.client().get("b")).isEqualTo("kept");

            ClusterNode added = cluster.addMaster();
            cluster.addReplica(added);
            cluster.reshard("b").to(added);
            assertThat(cluster.client().get("b")).isEqualTo("kept");
            assertAnnounces(cluster, layout.host);

            cluster.reset();
            failOver(cluster, layout.host);
        }
    }

    private static void sentinel(Layout layout) throws IOException {
        try (EmbeddedSentinel redis = layout.sentinel().start()) {
            ClientView view = redis.clientView("app");
            int port = view.portOf(redis.sentinel(0));
            try (RespClient client = connect(layout.host, port)) {
                assertThat(client.call("SENTINEL", "GET-MASTER-ADDR-BY-NAME", "mymaster"))
                        .contains(layout.host, "\n" + view.portOf(redis.node(0)) + "\r");
                client.call("SUBSCRIBE", "+switch-master");
                failOver(redis, layout.host);
                assertThat(new String(client.read(), StandardCharsets.UTF_8))
                        .contains("mymaster " + layout.host + " " + view.portOf(redis.node(0)) + " " + layout.host);
            }
            assertThat((List<?>) redis.sentinel(0).execute("SENTINEL", "REPLICAS", "mymaster"))
                    .hasSize(2);
            redis.reset();
            failOver(redis, layout.host);
        }
    }

    /** Protected mode refuses every client at the host, unless there is a password. */
    private static void protectedHost() throws Throwable {
        EmbeddedSentinelBuilder builder =
                EmbeddedSentinel.builder().replicas(1).config("bind", ALL).config("replica-announce-ip", HOST);
        assertThat(warningsOf(() -> assertThat(firstMasterHost(builder)).isEqualTo(LOOPBACK)))
                .singleElement()
                .asString()
                .contains("replica-announce-ip=" + HOST, "protected-mode");
        assertThat(firstMasterHost(builder.password("secret"))).isEqualTo(HOST);
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                .replicas(1)
                .config("bind", ALL)
                .config("replica-announce-ip", HOST)
                .start()) {
            assertThat(redis.node(1).execute("ROLE")).asString().contains(LOOPBACK);
        }
    }

    static Object firstMasterHost(EmbeddedSentinelBuilder builder) {
        try (EmbeddedSentinel redis = builder.start()) {
            return ((List<?>) redis.sentinel(0).execute("SENTINEL", "GET-MASTER-ADDR-BY-NAME", "mymaster")).get(0);
        }
    }

    private static void standalone(Layout layout) {
        try (EmbeddedRedis redis = layout.nodes(EmbeddedRedis.builder().replicas(2), "replica-announce-ip")
                .managedFailover(Duration.ofSeconds(5))
                .start()) {
            failOver(redis, layout.host);
            redis.reset();
            assertAnnounces(redis, layout.host);
        }
    }

    /** Isolates a master, and then crashes its successor. The test clock drives both failovers. */
    private static void failOver(RedisDeployment deployment, String host) {
        assertAnnounces(deployment, host);
        ClusterNode first = deployment.findMasterOf(keyOf(deployment)).orElseThrow();
        Fault isolation = deployment.network().isolate(first);
        ClusterNode second = awaitSuccessor(deployment, first);
        isolation.close();
        deployment.await().fastForward().node(first).isReplicaOf(second);
        assertAnnounces(deployment, host);

        second.crash();
        ClusterNode third = awaitSuccessor(deployment, second);
        second.restart();
        deployment.await().fastForward().node(second).isReplicaOf(third);
        assertAnnounces(deployment, host);
    }

    private static String keyOf(RedisDeployment deployment) {
        return deployment instanceof EmbeddedSentinel ? "mymaster" : "b";
    }

    private static ClusterNode awaitSuccessor(RedisDeployment deployment, ClusterNode old) {
        return deployment.await().fastForward().masterOf(keyOf(deployment)).isNot(old);
    }

    private static void assertAnnounces(RedisDeployment deployment, String host) {
        assertNoLoopback(deployment);
        deployment.await().fastForward().converged();
        deployment.clock().advance(Duration.ofSeconds(30));
        assertNoLoopback(deployment);
        assertThat(TopologyReports.of(deployment).get("node-1 ROLE")).contains(host);
    }

    private static void assertNoLoopback(RedisDeployment deployment) {
        TopologyReports.of(deployment).forEach((request, reply) -> {
            if (!request.endsWith("master()")) {
                assertThat(reply).as(request).doesNotContain(LOOPBACK);
            }
        });
    }

    private static void tls() throws IOException {
        for (DeploymentBuilder<?> builder : List.of(WILDCARD.cluster(), new Layout(HOST, HOST).sentinel())) {
            try (RedisDeployment deployment = builder.tls().start()) {
                failOver(deployment, HOST);
                try (RespClient client = new RespClient(deployment
                        .tls()
                        .sslContext()
                        .getSocketFactory()
                        .createSocket(HOST, deployment.node(0).port()))) {
                    assertThat(client.call("ROLE")).contains(HOST);
                }
            }
        }
    }

    private static void openBus() {
        try (EmbeddedCluster cluster = WILDCARD.cluster().openBus().start()) {
            failOver(cluster, HOST);
        }
    }

    private static void newPortAndVersion() {
        try (EmbeddedCluster cluster = WILDCARD.cluster().start()) {
            cluster.node(1).restartAtNewAddress(OldAddress.REFUSED);
            cluster.await().fastForward().converged();
            cluster.rollingUpgrade(ServerVersion.REDIS_7_4);
            failOver(cluster, HOST);
        }
    }

    private static void predixy() throws IOException {
        for (DeploymentBuilder<?> builder : List.of(WILDCARD.cluster(), WILDCARD.sentinel())) {
            try (RedisDeployment deployment = builder.start();
                    RespClient client = connect(
                            LOOPBACK, deployment.proxy(Predixy.defaults()).port())) {
                assertThat(client.call("SET", "b", "kept")).isEqualTo("+OK\r\n");
                failOver(deployment, HOST);
                assertThat(client.call("GET", "b")).contains("kept");
            }
        }
    }

    private static void reopen(DeploymentBuilder<?> builder) {
        String successor;
        try (RedisDeployment deployment = builder.start()) {
            deployment.node(0).crash();
            successor = awaitSuccessor(deployment, deployment.node(0)).name();
        }
        try (RedisDeployment deployment = builder.start()) {
            assertThat(deployment.findMasterOf(keyOf(deployment))).contains(deployment.node(successor));
            deployment.await().fastForward().converged();
            failOver(deployment, HOST);
        }
    }

    /** Only the sentinels' files show which of the two masters is the current one. */
    private static void reopenWithTwoMasters(Path directory) {
        String successor;
        try (EmbeddedSentinel redis = WILDCARD.sentinel().directory(directory).start()) {
            redis.network().isolate(redis.node(0));
            successor = awaitSuccessor(redis, redis.node(0)).name();
        }
        try (EmbeddedSentinel redis =
                new Layout(HOST_V6, HOST_V6).sentinel().directory(directory).start()) {
            assertThat(redis.masterNamed("mymaster").name()).isEqualTo(successor);
            assertAnnounces(redis, HOST_V6);
        }
    }

    private static void onlyListedHosts() throws IOException {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().config("bind", HOST).start()) {
            assertThat(redis.node(0).host()).isEqualTo(LOOPBACK);
            try (RespClient local = connect(LOOPBACK, redis.port());
                    RespClient remote = connect(HOST, redis.port())) {
                assertThat(local.call("PING")).isEqualTo("+PONG\r\n");
                assertThat(remote.call("PING")).startsWith("-DENIED");
            }
            new ServerSocket(redis.port(), 1, InetAddress.getByName(HOST_V6)).close(); // the port is free there
        }
    }

    private static void bindOfAnotherMachine() throws Throwable {
        assertThat(warningsOf(
                        () -> assertServesOnLoopback(EmbeddedRedis.builder().config("bind", ELSEWHERE))))
                .singleElement()
                .asString()
                .contains("bind=" + ELSEWHERE + " is not an address of this machine");
    }

    private static void portInUse() throws Throwable {
        try (ServerSocket other = new ServerSocket(7100, 1, InetAddress.getByName(HOST))) {
            assertThat(warningsOf(() -> assertServesOnLoopback(
                            EmbeddedRedis.builder().config("bind", HOST).port(other.getLocalPort()))))
                    .singleElement()
                    .asString()
                    .contains("node-1 cannot listen on " + HOST + ":7100");

            Layout layout = new Layout(HOST, HOST);
            for (DeploymentBuilder<?> builder : List.of(
                    layout.cluster(), layout.nodes(EmbeddedRedis.builder().replicas(1), "replica-announce-ip"))) {
                try (RedisDeployment redis = builder.port(other.getLocalPort()).start()) {
                    assertThat(redis.node(0).execute("INFO", "replication"))
                            .asString()
                            .contains("connected_slaves:1");
                }
            }
        }
    }

    private static void assertServesOnLoopback(DeploymentBuilder<?> builder) throws IOException {
        try (RedisDeployment redis = builder.start();
                RespClient client = connect(LOOPBACK, redis.node(0).port())) {
            assertThat(client.call("PING")).isEqualTo("+PONG\r\n");
        }
    }

    /** The nodes announce a host at which they do not listen, so they stay on loopback and cannot fail over. */
    private static void unreachable(Layout layout) throws Throwable {
        try (EmbeddedRedis redis = layout.nodes(EmbeddedRedis.builder().replicas(1), "replica-announce-ip")
                .start()) {
            assertThat(redis.node(1).execute("ROLE")).asString().contains(LOOPBACK);
            assertThat(redis.node(0).execute("ROLE")).asString().contains(layout.host);
        }
        assertThat(warningsOf(() -> layout.cluster().start().close()))
                .singleElement()
                .asString()
                .contains("cluster-announce-ip=" + layout.host + " is not an address");
    }

    static List<String> warningsOf(Executable action) throws Throwable {
        List<String> warnings = new CopyOnWriteArrayList<>();
        List<Logger> loggers = Stream.of("AnnouncedAddresses", "MachineAddresses")
                .map(name -> Logger.getLogger("io.clusterjar.internal.settings." + name))
                .toList();
        loggers.forEach(logger -> logger.setFilter(entry -> !warnings.add(entry.getMessage())));
        try {
            action.execute();
        } finally {
            loggers.forEach(logger -> logger.setFilter(null));
        }
        return warnings;
    }

    private static RespClient connect(String host, int port) throws IOException {
        return new RespClient(new Socket(host, port));
    }
}
