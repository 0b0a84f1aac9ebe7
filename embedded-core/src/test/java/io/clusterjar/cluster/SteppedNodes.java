package io.clusterjar.cluster;

import io.clusterjar.config.ServerConfig;
import io.clusterjar.launch.ClusterShape;
import io.clusterjar.launch.Formation;
import io.clusterjar.launch.LaunchSpec;
import io.clusterjar.launch.Launcher;
import io.clusterjar.launch.Member;
import io.clusterjar.launch.Place;
import io.clusterjar.net.Address;
import io.clusterjar.net.CloseCause;
import io.clusterjar.net.Stream;
import io.clusterjar.net.StreamHandler;
import io.clusterjar.node.RedisNode;
import io.clusterjar.persistence.MemoryDisk;
import io.clusterjar.protocol.Args;
import io.clusterjar.protocol.RespWriter;
import io.clusterjar.runtime.SteppedWorld;
import io.clusterjar.runtime.strand.VirtualClient;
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
final class SteppedNodes implements AutoCloseable {
    private static final long PATIENCE_MS = 200;

    final List<Node> nodes = new ArrayList<>();
    private final Map<String, MemoryDisk> disks = new LinkedHashMap<>();
    private final SteppedWorld world = new SteppedWorld(1);
    private final VirtualClient outside = world.client("tests");
    private final Launcher launcher;

    private SteppedNodes(int count, Formation form, String... settings) {
        ServerConfig config = new ServerConfig();
        config.set("cluster-enabled", "yes");
        config.set("cluster-node-timeout", "2000");
        config.set("protected-mode", "no");
        for (String setting : settings) {
            int equals = setting.indexOf('=');
            config.set(setting.substring(0, equals), setting.substring(equals + 1));
        }
        List<Place> places = new ArrayList<>();
        for (int i = 1; i <= count; i++) {
            places.add(
                    new Place(Place.Kind.REDIS, "node-" + i, config, new Address("10.0.0." + i, 7000), RedisNode::new));
        }
        launcher = Launcher.start(
                new LaunchSpec("nodes", places, (name, memory) -> disks.computeIfAbsent(name, MemoryDisk::new), 1L, 1),
                world,
                form);
        launcher.members().forEach(member -> nodes.add(new Node(member)));
    }

    /** Starts a converged cluster, as the builder does. */
    static SteppedNodes cluster(int masters, int replicasEach, String... settings) {
        ClusterShape shape = new ClusterShape(masters, replicasEach);
        return new SteppedNodes(shape.nodes(), shape, settings);
    }

    /** Starts nodes that have not met. */
    static SteppedNodes strangers(int count) {
        return new SteppedNodes(count, members -> {});
    }

    /** Starts a node that already holds a key. */
    static SteppedNodes withKey(String key) {
        Args set = Args.of(RespText.words("SET " + key + " 1"));
        return new SteppedNodes(1, members -> members.get(0).node().carryOut(set));
    }

    boolean runUntil(long limitMs, BooleanSupplier done) {
        return world.time().advanceUntil(done, Duration.ofMillis(limitMs));
    }

    void run(long ms) {
        world.advance(Duration.ofMillis(ms));
    }

    @Override
    public void close() {
        launcher.close();
    }

    /** A handle to a node that stays valid across restarts. */
    final class Node {
        private final Member member;

        private Node(Member member) {
            this.member = member;
        }

        MemoryDisk disk() {
            return disks.get(member.name());
        }

        Address address() {
            return member.address();
        }

        void crash() {
            launcher.lives().crash(member);
        }

        void restart() {
            launcher.restart(member, false);
        }

        boolean isMaster() {
            return member.facts().master();
        }

        long keys() {
            return member.facts().keys();
        }

        long configEpoch() {
            return member.facts().configEpoch();
        }

        String id() {
            return member.facts().id();
        }

        Client client() {
            return new Client(member.address());
        }

        String call(String line) {
            return client().call(line);
        }
    }

    /** A client that sends a command line and waits for the reply in virtual time. */
    final class Client implements StreamHandler {
        private final ByteArrayOutputStream received = new ByteArrayOutputStream();
        private final Stream stream;

        private Client(Address node) {
            stream = outside.connect(node, this);
        }

        @Override
        public void onData(Stream from, byte[] bytes, int offset, int length) {
            received.write(bytes, offset, length);
        }

        @Override
        public void onClose(Stream from, CloseCause cause) {}

        void send(String line) {
            RespWriter request = new RespWriter();
            byte[][] words = RespText.words(line);
            request.array(words.length);
            for (byte[] word : words) {
                request.bulk(word);
            }
            stream.write(request.buffer(), 0, request.length());
        }

        String call(String line) {
            received.reset();
            send(line);
            runUntil(PATIENCE_MS, () -> received.size() > 0);
            return text();
        }

        String text() {
            String text = received.toString(StandardCharsets.ISO_8859_1);
            received.reset();
            return text;
        }
    }
}
