package io.clusterjar.engine.cluster;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.ServerVersion;
import io.clusterjar.testing.FreePorts;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RealServer;
import io.clusterjar.testing.RedisCli;
import io.clusterjar.testing.RespClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A cluster of three embedded nodes and three redis-server processes, formed by {@code redis-cli --cluster create}. It
 * has three masters, of both kinds, with one replica each.
 */
final class MixedCluster implements AutoCloseable {
    /** Used while waiting for failure detection or gossip. It also determines the ping interval. */
    private static final Duration NODE_TIMEOUT = Duration.ofMillis(1000);
    /** Used at other times, so that a busy machine causes no false failures. */
    private static final Duration LONG_NODE_TIMEOUT = Duration.ofSeconds(20);

    /** Used at the start, to leave time for handshakes. */
    private static final Duration FIRST_NODE_TIMEOUT = Duration.ofSeconds(3);

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String OK = "+OK\r\n";

    final EmbeddedCluster embedded;
    final List<Peer> peers = new ArrayList<>();
    private final List<RealRedis> realServers = new ArrayList<>();
    private final List<BusTap> taps = new ArrayList<>();

    /** An embedded node or a redis-server process. */
    interface Peer {
        int port();

        void crash();

        void restart();

        default String call(String... args) {
            try (RespClient client = new RespClient(new Socket(InetAddress.getLoopbackAddress(), port()))) {
                return client.call(args);
            } catch (IOException e) {
                throw new java.io.UncheckedIOException(e);
            }
        }

        default String id() {
            return body(call("CLUSTER", "MYID"));
        }

        /** Returns the fields of the node's own line in {@code CLUSTER NODES}. */
        default List<String> ownLine() {
            return call("CLUSTER", "NODES")
                    .lines()
                    .filter(line -> line.contains("myself"))
                    .findFirst()
                    .map(line -> Arrays.asList(line.split(" ")))
                    .orElseThrow();
        }

        default boolean isMaster() {
            return ownLine().get(2).contains("master");
        }
    }

    private record EmbeddedPeer(ClusterNode node) implements Peer {
        @Override
        public int port() {
            return node.port();
        }

        @Override
        public void crash() {
            node.crash();
        }

        @Override
        public void restart() {
            node.restart();
        }
    }

    private record RealPeer(RealRedis redis) implements Peer {
        @Override
        public int port() {
            return redis.port();
        }

        @Override
        public void crash() {
            redis.crash();
        }

        @Override
        public void restart() {
            redis.restart();
        }
    }

    static MixedCluster start(RealServer server, ServerVersion version) throws IOException, InterruptedException {
        MixedCluster cluster = new MixedCluster(EmbeddedCluster.builder()
                .version(version)
                .unformed(3)
                .openBus()
                .nodeTimeout(FIRST_NODE_TIMEOUT)
                .start());
        try {
            for (ClusterNode node : cluster.embedded.nodes()) {
                cluster.peers.add(new EmbeddedPeer(node));
                cluster.peers.add(new RealPeer(cluster.startReal(server)));
            }
            cluster.form();
            return cluster;
        } catch (RuntimeException | Error | IOException | InterruptedException e) {
            cluster.close();
            throw e;
        }
    }

    private MixedCluster(EmbeddedCluster embedded) {
        this.embedded = embedded;
    }

    private RealRedis startReal(RealServer server) throws IOException {
        BusTap tap = new BusTap();
        taps.add(tap);
        int bus = FreePorts.next();
        tap.forwardTo(bus);
        List<String> options = new ArrayList<>(List.of("--cluster-enabled", "yes", "--cluster-port", "" + bus));
        options.addAll(List.of("--cluster-announce-bus-port", "" + tap.port()));
        options.addAll(List.of("--cluster-node-timeout", "" + FIRST_NODE_TIMEOUT.toMillis()));
        options.addAll(List.of("--repl-diskless-sync-delay", "0"));
        RealRedis redis = RealRedis.start(server, options.toArray(String[]::new));
        realServers.add(redis);
        return redis;
    }

    private void form() throws IOException, InterruptedException {
        List<String> create = new ArrayList<>(List.of("create"));
        peers.forEach(peer -> create.add("127.0.0.1:" + peer.port()));
        create.addAll(List.of("--cluster-replicas", "1"));
        cli(create.toArray(String[]::new));
        awaitConverged();
    }

    /** Runs a {@code redis-cli --cluster} subcommand, which must succeed. */
    String cli(String... args) throws IOException, InterruptedException {
        List<String> line = new ArrayList<>(List.of(RedisCli.binary(), "--cluster"));
        line.addAll(List.of(args));
        line.add("--cluster-yes");
        Process process = new ProcessBuilder(line).redirectErrorStream(true).start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
        if (!process.waitFor(60, TimeUnit.SECONDS) || process.exitValue() != 0) {
            throw new AssertionError(line + " has failed: " + output);
        }
        return output;
    }

    private void nodeTimeout(Duration timeout, Predicate<Peer> which) {
        for (Peer peer : peers.stream().filter(which).toList()) {
            String set = peer.call("CONFIG", "SET", "cluster-node-timeout", "" + timeout.toMillis());
            require(peer, set.equals(OK), "its new node timeout");
        }
    }

    /**
     * Waits until all nodes report {@code cluster_state:ok} and agree on slot owners, and each master has an online
     * replica.
     */
    void awaitConverged() {
        nodeTimeout(NODE_TIMEOUT, peer -> true);
        embedded.await().atMost(TIMEOUT).untilAsserted(() -> {
            String owners = owners(peers.get(0).call("CLUSTER", "NODES"));
            for (Peer peer : peers) {
                require(peer, peer.call("CLUSTER", "INFO").contains("cluster_state:ok"), "cluster_state:ok");
                String nodes = peer.call("CLUSTER", "NODES");
                require(peer, !nodes.contains("fail") && !nodes.contains("handshake"), "that nobody has failed");
                require(peer, owners(nodes).equals(owners), "the owners that the first peer knows");
                String info = peer.call("INFO", "replication");
                boolean synced = info.contains(info.contains("role:master") ? "state=online" : "master_link_status:up");
                require(peer, synced, "replication");
            }
            require(peers.get(0), masters().size() == 3, "three masters");
        });
        nodeTimeout(LONG_NODE_TIMEOUT, peer -> true);
    }

    /** Returns the slot owners in a form that is comparable between nodes. */
    private static String owners(String nodes) {
        return nodes.lines()
                .map(line -> line.split(" "))
                .filter(fields -> fields.length > 8)
                .map(fields -> fields[0]
                        + Stream.of(fields)
                                .skip(8)
                                .filter(slots -> !slots.startsWith("["))
                                .toList())
                .sorted()
                .collect(Collectors.joining());
    }

    /** Waits until all surviving nodes see three masters and report {@code cluster_state:ok}. */
    void awaitSuccessorOf(Peer dead) {
        nodeTimeout(NODE_TIMEOUT, peer -> peer != dead);
        embedded.await()
                .atMost(TIMEOUT)
                .until(
                        "another master serves",
                        () -> peers.stream()
                                .filter(peer -> peer != dead)
                                .allMatch(peer -> peer.call("CLUSTER", "INFO").contains("cluster_state:ok")
                                        && hasSuccessor(peer.call("CLUSTER", "NODES"))));
        nodeTimeout(LONG_NODE_TIMEOUT, peer -> peer != dead);
    }

    private static boolean hasSuccessor(String nodes) {
        long owners = nodes.lines()
                .filter(line -> line.contains("master") && !line.contains("fail"))
                .filter(line -> line.split(" ").length > 8)
                .count();
        return nodes.contains("fail") && owners == 3;
    }

    private static void require(Peer peer, boolean holds, String what) {
        if (!holds) {
            throw new AssertionError("127.0.0.1:" + peer.port() + " does not show " + what + ": "
                    + peer.call("CLUSTER", "NODES") + peer.call("INFO", "replication"));
        }
    }

    List<Peer> masters() {
        return peers.stream().filter(Peer::isMaster).toList();
    }

    /** Writes one key per master and waits until its replica acknowledges it. */
    void awaitReplicated(String... keyOfEach) {
        for (String key : keyOfEach) {
            callOwner(client -> {
                String set = client.call("SET", key, "here");
                return set.equals(OK) ? client.call("WAIT", "1", "50000") : set;
            });
        }
    }

    /** Runs the request on each master until one does not redirect, and expects one replica's acknowledgement. */
    private void callOwner(java.util.function.Function<RespClient, String> request) {
        for (Peer peer : masters()) {
            try (RespClient client = new RespClient(new Socket(InetAddress.getLoopbackAddress(), peer.port()))) {
                String reply = request.apply(client);
                if (!reply.startsWith("-MOVED")) {
                    if (!reply.equals(":1\r\n")) {
                        throw new AssertionError("no replica of 127.0.0.1:" + peer.port() + " follows: " + reply);
                    }
                    return;
                }
            } catch (IOException e) {
                throw new java.io.UncheckedIOException(e);
            }
        }
        throw new AssertionError("nobody takes the key");
    }

    /** Returns all packets recorded on the bus ports of the redis-server processes. */
    Stream<byte[]> packets() {
        return taps.stream().flatMap(tap -> tap.packets().stream());
    }

    private static String body(String bulk) {
        return bulk.substring(bulk.indexOf('\n') + 1).strip();
    }

    @Override
    public void close() throws IOException {
        embedded.close();
        for (RealRedis redis : realServers) {
            redis.close();
        }
        for (BusTap tap : taps) {
            tap.close();
        }
    }
}
