package io.clusterjar.edge.site;

import io.clusterjar.edge.EdgeRedis;
import io.clusterjar.edge.EdgeRedisBuilder;
import io.clusterjar.testing.FreePorts;
import io.clusterjar.testing.Poll;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** Three machines in this JVM. Each has its own deployment, so they communicate over real loopback sockets. */
final class LoopbackSite implements AutoCloseable {
    static final int MACHINES = 3;
    static final int PORTS_APART = 3;
    private static final int DEFAULT_REPLICAS = 2;
    private static final int NODES = PORTS_APART * (MACHINES + 1); // one more for a replacement

    final List<EdgeRedis> machines = new ArrayList<>();
    final List<String> peers = new ArrayList<>();
    private final int firstPort = FreePorts.consecutive(NODES);
    private final Path directory;
    private final int replicas;
    private final UnaryOperator<EdgeRedisBuilder> options;

    /** Creates a site that leaves the number of replicas unset. */
    LoopbackSite(Path directory, UnaryOperator<EdgeRedisBuilder> options) {
        this(directory, DEFAULT_REPLICAS, options);
    }

    LoopbackSite(Path directory, int replicas, UnaryOperator<EdgeRedisBuilder> options) {
        this.directory = directory;
        this.replicas = replicas;
        this.options = options;
        for (int i = 0; i < MACHINES; i++) {
            peers.add("127.0.0.1:" + port(i));
        }
    }

    /** Starts the machines, and waits until each master has its replicas in sync. */
    void start() throws Exception {
        startMachines();
        awaitPlacement();
    }

    void startMachines() {
        for (int i = 0; i < MACHINES; i++) {
            machines.add(start(i));
        }
    }

    EdgeRedis start(int machine) {
        return (replicas == DEFAULT_REPLICAS
                        ? builder(machine)
                        : builder(machine).replicas(replicas))
                .start();
    }

    /** Returns the options of a machine, without the number of replicas. */
    EdgeRedisBuilder builder(int machine) {
        return options.apply(EdgeRedis.builder(directory.resolve("machine-" + machine))
                .name("machine-" + machine)
                .port(port(machine))
                .peers(peers.toArray(String[]::new)));
    }

    void awaitPlacement() throws Exception {
        for (EdgeRedis machine : machines) {
            Poll.until(machine + " has a master with its replicas in sync", () -> {
                List<NodeLine> nodes = nodes(machine);
                String replication = String.valueOf(machine.client().execute("INFO", "replication"));
                return nodes.stream().filter(NodeLine::hasSlots).count() == MACHINES
                        && nodes.stream()
                                        .filter(node -> node.flags().contains("slave"))
                                        .count()
                                == (long) MACHINES * replicas
                        && replication.contains("role:master")
                        && replication
                                        .lines()
                                        .filter(line -> line.contains("state=online"))
                                        .count()
                                == replicas;
            });
        }
    }

    static List<NodeLine> nodes(EdgeRedis machine) {
        return NodeLine.parse(String.valueOf(machine.client().execute("CLUSTER", "NODES")));
    }

    int port(int machine) {
        return firstPort + PORTS_APART * machine;
    }

    @Override
    public void close() {
        machines.forEach(EdgeRedis::close);
    }
}
