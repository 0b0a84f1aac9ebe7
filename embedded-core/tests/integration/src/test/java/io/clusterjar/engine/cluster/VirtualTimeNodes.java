package io.clusterjar.engine.cluster;

import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.node.RedisNode;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.CloseCause;
import io.clusterjar.engine.port.net.Stream;
import io.clusterjar.engine.port.net.StreamHandler;
import io.clusterjar.engine.port.net.StreamPlane;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.internal.launch.ClusterLayout;
import io.clusterjar.internal.launch.DeploymentLayout;
import io.clusterjar.internal.launch.LaunchSpec;
import io.clusterjar.internal.launch.Launcher;
import io.clusterjar.internal.launch.ManagedNode;
import io.clusterjar.internal.launch.NodeDefinition;
import io.clusterjar.runtime.VirtualTimeRuntime;
import io.clusterjar.runtime.disk.MemoryDisk;
import io.clusterjar.runtime.simthread.VirtualClient;
import io.clusterjar.runtime.virtualnet.Endpoints;
import io.clusterjar.runtime.virtualnet.LinkRules;
import io.clusterjar.runtime.virtualnet.Links;
import io.clusterjar.testing.RespText;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** Cluster nodes in virtual time, each on port 7000 of its own host, with clients that return raw RESP. */
final class VirtualTimeNodes implements AutoCloseable {
    private static final long TIMEOUT_MS = 200;

    final List<Node> nodes = new ArrayList<>();
    private final Map<String, MemoryDisk> disks = new LinkedHashMap<>();
    private final VirtualTimeRuntime runtime = new VirtualTimeRuntime(1);
    private final VirtualClient clientEndpoint = runtime.client("tests");
    private final Launcher launcher;

    private VirtualTimeNodes(int count, DeploymentLayout layout, String... settings) {
        this(ServerProfile.REDIS_7_2, count, layout, settings);
    }

    private VirtualTimeNodes(ServerProfile profile, int count, DeploymentLayout layout, String... settings) {
        ServerConfig config = new ServerConfig(profile);
        config.set("cluster-enabled", "yes");
        config.set("cluster-node-timeout", "2000");
        config.set("protected-mode", "no");
        for (String setting : settings) {
            int equals = setting.indexOf('=');
            config.set(setting.substring(0, equals), setting.substring(equals + 1));
        }
        List<NodeDefinition> definitions = new ArrayList<>();
        for (int i = 1; i <= count; i++) {
            definitions.add(new NodeDefinition(
                    NodeDefinition.Kind.REDIS, "node-" + i, config, new Address("10.0.0." + i, 7000), RedisNode::new));
        }
        launcher = Launcher.start(
                new LaunchSpec(
                        "nodes",
                        definitions,
                        (name, memory, access) -> disks.computeIfAbsent(name, MemoryDisk::new),
                        1L,
                        1),
                runtime,
                layout);
        launcher.nodes().forEach(managedNode -> nodes.add(new Node(managedNode)));
    }

    /** Starts a converged cluster, as the builder does. */
    static VirtualTimeNodes cluster(int masters, int replicasEach, String... settings) {
        ClusterLayout shape = new ClusterLayout(masters, replicasEach);
        return new VirtualTimeNodes(shape.nodes(), shape, settings);
    }

    static VirtualTimeNodes cluster(ServerProfile profile, int masters, int replicasEach, String... settings) {
        ClusterLayout shape = new ClusterLayout(masters, replicasEach);
        return new VirtualTimeNodes(profile, shape.nodes(), shape, settings);
    }

    /** Starts masters without cluster mode. */
    static VirtualTimeNodes standalone(ServerProfile profile, int count) {
        return new VirtualTimeNodes(profile, count, members -> {}, "cluster-enabled=no", "repl-diskless-sync-delay=0");
    }

    /** Starts nodes that have not met. */
    static VirtualTimeNodes unconnected(int count) {
        return new VirtualTimeNodes(count, members -> {});
    }

    static VirtualTimeNodes unconnected(ServerProfile profile, int count, String... settings) {
        return new VirtualTimeNodes(profile, count, members -> {}, settings);
    }

    /** Starts a node that already holds a key. */
    static VirtualTimeNodes withKey(String key) {
        Args set = Args.of(RespText.splitArgs("SET " + key + " 1"));
        return new VirtualTimeNodes(1, members -> members.get(0).redisNode().executeInternal(set));
    }

    boolean runUntil(long limitMs, BooleanSupplier done) {
        return runtime.time().advanceUntil(done, Duration.ofMillis(limitMs));
    }

    void run(long ms) {
        runtime.advance(Duration.ofMillis(ms));
    }

    @Override
    public void close() {
        launcher.close();
    }

    /** A handle to a node that stays valid across restarts. */
    final class Node {
        private final ManagedNode managedNode;

        private Node(ManagedNode managedNode) {
            this.managedNode = managedNode;
        }

        MemoryDisk disk() {
            return disks.get(managedNode.name());
        }

        Address address() {
            return managedNode.address();
        }

        void crash() {
            launcher.lifecycle().crash(managedNode);
        }

        /** Adds latency to the bus packets that this node receives. */
        void delayBus(long latencyMs) {
            Links inbound = Links.between(Endpoints.all(), Endpoints.of(managedNode.name()))
                    .oneWay()
                    .on(StreamPlane.BUS);
            runtime.network().apply(inbound, LinkRules.latency(Duration.ofMillis(latencyMs), Duration.ZERO));
        }

        void restart() {
            launcher.restart(managedNode, false);
        }

        boolean isMaster() {
            return managedNode.status().master();
        }

        long keys() {
            return managedNode.status().keys();
        }

        long configEpoch() {
            return managedNode.status().configEpoch();
        }

        String id() {
            return managedNode.status().id();
        }

        Client client() {
            return new Client(managedNode.address());
        }

        String call(String line) {
            return client().call(line);
        }
    }

    /** A client that sends a command line and waits for the reply in virtual time. */
    final class Client implements StreamHandler {
        private final ByteArrayOutputStream received = new ByteArrayOutputStream();
        private final Stream stream;
        private boolean closed;

        private Client(Address node) {
            stream = clientEndpoint.connect(node, this);
        }

        @Override
        public void onData(Stream from, byte[] bytes, int offset, int length) {
            received.write(bytes, offset, length);
        }

        @Override
        public void onClose(Stream from, CloseCause cause) {
            closed = true;
        }

        void close() {
            stream.reset();
        }

        boolean isClosed() {
            return closed;
        }

        void send(String line) {
            RespWriter request = new RespWriter();
            byte[][] args = RespText.splitArgs(line);
            request.array(args.length);
            for (byte[] arg : args) {
                request.bulk(arg);
            }
            stream.write(request.buffer(), 0, request.length());
        }

        String call(String line) {
            received.reset();
            send(line);
            runUntil(TIMEOUT_MS, () -> received.size() > 0);
            return text();
        }

        String text() {
            String text = received.toString(StandardCharsets.ISO_8859_1);
            received.reset();
            return text;
        }
    }
}
