package io.clusterjar.engine.cluster;

import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RespClient;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** A cluster of redis-server processes, formed in the same way as by {@code redis-cli --cluster create}. */
final class RealErrorTarget extends ErrorTarget {
    private static final long TIMEOUT_NS = 60_000_000_000L;
    private static final long POLL_INTERVAL_NS = 10_000_000;
    /** A node timeout that avoids false failures and handshake timeouts on a busy machine. */
    private static final int LONG_NODE_TIMEOUT_MS = 20_000;

    private final List<RealRedis> servers = new ArrayList<>();
    private final List<RespClient> control = new ArrayList<>();
    private final List<String> ids = new ArrayList<>();
    private final Set<Integer> dead = new HashSet<>();

    private RealErrorTarget() {}

    static RealErrorTarget start() {
        RealErrorTarget target = new RealErrorTarget();
        try {
            for (int i = 0; i < NODES; i++) {
                target.servers.add(RealRedis.start(
                        "--cluster-enabled",
                        "yes",
                        "--cluster-node-timeout",
                        Integer.toString(LONG_NODE_TIMEOUT_MS),
                        "--repl-diskless-sync-delay",
                        "0"));
                target.control.add(target.servers.get(i).connect());
                target.ids.add(target.call(i, "CLUSTER", "MYID").split("\r\n")[1]);
            }
            target.form();
            return target;
        } catch (RuntimeException | Error e) {
            target.close();
            throw e;
        }
    }

    private void form() {
        String[][] shares = {{"0", "5460"}, {"5461", "10922"}, {"10923", "16383"}};
        for (int i = 0; i < NODES; i++) {
            if (i < shares.length) {
                call(i, "CLUSTER", "ADDSLOTSRANGE", shares[i][0], shares[i][1]);
            }
            call(i, "CLUSTER", "SET-CONFIG-EPOCH", Integer.toString(i + 1));
            for (int other = 0; other < i; other++) {
                call(i, "CLUSTER", "MEET", "127.0.0.1", Integer.toString(port(other)));
            }
        }
        await(
                "all know all",
                () -> everyNode("CLUSTER", "NODES")
                        .allMatch(nodes -> !nodes.contains("handshake")
                                && nodes.lines()
                                                .filter(line -> line.contains("connected"))
                                                .count()
                                        == NODES));
        for (int i = shares.length; i < NODES; i++) {
            call(i, "CLUSTER", "REPLICATE", ids.get(i - shares.length));
        }
        nodeTimeout(2000); // Speeds up gossip: nodes ping every half timeout.
        await(
                "cluster_state:ok",
                () -> everyNode("CLUSTER", "INFO").allMatch(info -> info.contains("cluster_state:ok")));
        await(
                "replicas known",
                () -> everyNode("CLUSTER", "NODES")
                        .allMatch(nodes -> nodes.lines()
                                        .filter(line -> line.contains("slave"))
                                        .count()
                                == NODES - shares.length));
        nodeTimeout(LONG_NODE_TIMEOUT_MS);
        await(
                "links up",
                () -> everyNode("INFO", "replication")
                        .skip(shares.length)
                        .allMatch(info -> info.contains("master_link_status:up")));
    }

    private void nodeTimeout(int ms) {
        for (int i = 0; i < NODES; i++) {
            if (!dead.contains(i)) {
                call(i, "CONFIG", "SET", "cluster-node-timeout", Integer.toString(ms));
            }
        }
    }

    private java.util.stream.Stream<String> everyNode(String... args) {
        return java.util.stream.IntStream.range(0, NODES).mapToObj(i -> call(i, args));
    }

    private String call(int node, String... args) {
        return control.get(node).call(args);
    }

    private static void await(String what, BooleanSupplier condition) {
        long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > deadlineNs) {
                throw new AssertionError("real servers: not in time: " + what);
            }
            LockSupport.parkNanos(POLL_INTERVAL_NS);
        }
    }

    @Override
    int port(int node) {
        return servers.get(node).port();
    }

    @Override
    String id(int node) {
        return ids.get(node);
    }

    @Override
    void crash(int node) {
        dead.add(node);
        servers.get(node).close();
        nodeTimeout(1000);
    }

    @Override
    void awaitDown(int node) {
        await("cluster_state:fail", () -> call(node, "CLUSTER", "INFO").contains("cluster_state:fail"));
    }

    @Override
    public void close() {
        super.close();
        control.forEach(RespClient::close);
        servers.forEach(RealRedis::close);
    }
}
