package io.clusterjar.engine.cluster;

import io.clusterjar.engine.cluster.gossip.BusLink;
import io.clusterjar.engine.cluster.gossip.KnownNode;
import io.clusterjar.engine.port.time.RandomSource;
import io.clusterjar.engine.profile.ServerProfile;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Cluster state machines connected by an in-memory bus, in virtual time. */
final class SimulatedBus {
    static final long LATENCY_MS = 1;

    long nowMs = 1_700_000_000_000L;
    final List<FakeNode> nodes = new ArrayList<>();
    long nodeTimeoutMs = 2000;
    int validityFactor = 10;
    boolean site;
    ServerProfile profile = ServerProfile.REDIS_7_2;
    /** Receives every packet that is sent. */
    Consumer<byte[]> packetListener = packet -> {};

    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::atMs).thenComparingLong(Event::sequence));
    private long sequence;

    private record Event(long atMs, long sequence, Runnable task) {}

    void schedule(long delayMs, Runnable task) {
        events.add(new Event(nowMs + delayMs, sequence++, task));
    }

    void run(long durationMs) {
        runUntil(durationMs, () -> false);
    }

    boolean runUntil(long limitMs, BooleanSupplier done) {
        long end = nowMs + limitMs;
        while (!done.getAsBoolean()) {
            Event next = events.peek();
            if (next == null || next.atMs > end) {
                nowMs = end;
                return done.getAsBoolean();
            }
            events.poll();
            nowMs = next.atMs;
            next.task.run();
        }
        return true;
    }

    FakeNode addNode() {
        FakeNode node = new FakeNode(nodes.size());
        nodes.add(node);
        node.start();
        return node;
    }

    /** Forms a cluster as {@code redis-cli} does: masters first, then replicas assigned round-robin. */
    void formCluster(int masters, int replicasEach) {
        int count = masters * (replicasEach + 1);
        for (int i = 0; i < count; i++) {
            addNode();
        }
        for (int i = 0; i < masters; i++) {
            FakeNode m = nodes.get(i);
            int from = (int) Math.round(16384.0 / masters * i);
            int to = (int) Math.round(16384.0 / masters * (i + 1));
            for (int slot = from; slot < to; slot++) {
                m.stateMachine.state().assignSlot(slot, m.self());
            }
        }
        for (int i = 0; i < count; i++) {
            FakeNode m = nodes.get(i);
            m.stateMachine.state().configEpoch(m.self(), i + 1);
            m.stateMachine.state().currentEpoch(i + 1);
            if (i > 0) {
                m.stateMachine.membership().meet("10.0.0.1", 7000, 17000, nowMs);
            }
        }
        if (!runUntil(20_000, () -> nodes.stream().allMatch(m -> m.isConverged(count)))) {
            throw new AssertionError("no full mesh");
        }
        for (int i = masters; i < count; i++) {
            FakeNode m = nodes.get(i);
            m.stateMachine.membership().replicate(m.lookup(nodes.get((i - masters) % masters)));
            m.stateMachine.runDeferred(nowMs);
        }
        if (!runUntil(
                20_000,
                () -> nodes.stream().allMatch(m -> m.stateMachine.state().ok()))) {
            throw new AssertionError("not up");
        }
        run(3000);
    }

    static RandomSource random(long seed) {
        return new FixedSeedRandom(seed);
    }

    private static final class FixedSeedRandom implements RandomSource {
        private final long seed;
        private final SplittableRandom random;

        FixedSeedRandom(long seed) {
            this.seed = seed;
            random = new SplittableRandom(seed);
        }

        @Override
        public long nextLong() {
            return random.nextLong();
        }

        @Override
        public int nextInt(int bound) {
            return random.nextInt(bound);
        }

        @Override
        public double nextDouble() {
            return random.nextDouble();
        }

        @Override
        public RandomSource fork(String purpose) {
            return new FixedSeedRandom(seed * 31 + purpose.hashCode());
        }
    }

    /** A state machine with fake ports and settings. */
    final class FakeNode implements ClusterPorts, ClusterSettings, ClusterTrace {
        final int number;
        String ip;
        long queuedBytes;
        long sendBufferLimitBytes;
        final Map<Integer, Integer> keys = new HashMap<>();
        final List<String> log = new ArrayList<>();
        final List<MemoryLink> links = new ArrayList<>();
        ClusterStateMachine stateMachine;
        byte @Nullable [] disk;
        boolean up;
        boolean migration = true;
        boolean fullCoverage = true;

        @Nullable
        String masterAddress;

        long offset;
        long silenceMs;
        long pausedUntilMs;
        int saves;
        int dials;
        boolean outOfMemory;
        boolean loading;
        int generation;
        /** Nodes that are partitioned from this one, in both directions. */
        final List<FakeNode> unreachable = new ArrayList<>();

        FakeNode(int number) {
            this.number = number;
            ip = "10.0.0." + (number + 1);
            stateMachine = ClusterStateMachine.create(this, this, this, random(number + 1), nowMs);
        }

        void start() {
            up = true;
            int incarnation = ++generation;
            tick(incarnation);
        }

        private void tick(int incarnation) {
            schedule(100, () -> {
                if (up && incarnation == generation) {
                    if (!paused) {
                        stateMachine.onCron(nowMs);
                    }
                    tick(incarnation);
                }
            });
        }

        boolean paused;

        void crash() {
            up = false;
            generation++;
            for (MemoryLink link : List.copyOf(links)) {
                link.closePeer();
            }
            links.clear();
        }

        void restart() {
            masterAddress = null;
            stateMachine = ClusterStateMachine.restore(
                    disk, "nodes.conf", this, this, this, random(1000 + number + generation), nowMs);
            start();
        }

        KnownNode self() {
            return stateMachine.state().myself();
        }

        String id() {
            return self().id();
        }

        KnownNode lookup(FakeNode other) {
            KnownNode node = stateMachine.state().lookup(other.id());
            if (node == null) {
                throw new AssertionError(number + " does not know " + other.number);
            }
            return node;
        }

        boolean isConverged(int count) {
            return stateMachine.state().nodes().size() == count
                    && stateMachine.state().nodes().stream().noneMatch(KnownNode::inHandshake)
                    && nodes.stream()
                            .allMatch(m -> lookup(m).slots().equals(m.self().slots()));
        }

        void partitionFrom(FakeNode other) {
            unreachable.add(other);
            other.unreachable.add(this);
        }

        void heal() {
            for (FakeNode other : unreachable) {
                other.unreachable.remove(this);
            }
            unreachable.clear();
        }

        @Override
        public BusLink connect(KnownNode node, String ip, int busPort, long nowMs) {
            dials++;
            MemoryLink outbound = new MemoryLink(SimulatedBus.this, this, node, nowMs);
            links.add(outbound);
            schedule(LATENCY_MS, () -> {
                FakeNode target = nodes.stream()
                        .filter(m -> m.up && m.ip.equals(ip))
                        .findFirst()
                        .orElse(null);
                if (outbound.closed()) {
                    return;
                }
                if (target == null) {
                    links.remove(outbound);
                    stateMachine.onClosed(outbound, SimulatedBus.this.nowMs);
                } else if (!unreachable.contains(target)) {
                    MemoryLink inbound = new MemoryLink(SimulatedBus.this, target, null, SimulatedBus.this.nowMs);
                    target.links.add(inbound);
                    outbound.peer = inbound;
                    inbound.peer = outbound;
                    stateMachine.onConnected(outbound, SimulatedBus.this.nowMs);
                }
            });
            return outbound;
        }

        @Override
        public void awaitMemory() {
            outOfMemory = false;
        }

        @Override
        public void saveNodes(byte[] content, boolean fsync) {
            if (outOfMemory) {
                throw new OutOfMemoryError("as if");
            }
            disk = content;
            saves++;
        }

        @Override
        public void replicate(String ip, int port) {
            masterAddress = ip + ":" + port;
        }

        @Override
        public void stopReplicating() {
            masterAddress = null;
        }

        @Override
        public boolean isReplicating() {
            return masterAddress != null;
        }

        @Override
        public boolean isBusy() {
            return loading;
        }

        @Override
        public long replicationOffset() {
            return offset;
        }

        @Override
        public long masterIdleMs() {
            return silenceMs;
        }

        @Override
        public int keysInSlot(int slot) {
            return keys.getOrDefault(slot, 0);
        }

        @Override
        public void deleteKeysInSlot(int slot) {
            keys.remove(slot);
        }

        @Override
        public void deleteAllData() {
            keys.clear();
        }

        @Override
        public void dropShardChannels(int slot) {}

        @Override
        public void deliver(byte[] channel, byte[] message, boolean shard) {
            log.add((shard ? "shard " : "") + new String(channel) + "=" + new String(message));
        }

        @Override
        public void whenQuiescent(LongConsumer action) {
            action.accept(nowMs);
        }

        @Override
        public void pauseWrites(long untilMs) {
            pausedUntilMs = untilMs;
        }

        @Override
        public void resumeWrites() {
            pausedUntilMs = 0;
        }

        @Override
        public long nodeTimeoutMs() {
            return nodeTimeoutMs;
        }

        @Override
        public ServerProfile profile() {
            return profile;
        }

        @Override
        public boolean isSite() {
            return site;
        }

        @Override
        public boolean requireFullCoverage() {
            return fullCoverage;
        }

        @Override
        public boolean allowReplicaMigration() {
            return migration;
        }

        @Override
        public int migrationBarrier() {
            return 1;
        }

        @Override
        public boolean replicaNoFailover() {
            return false;
        }

        @Override
        public long linkSendBufferLimitBytes() {
            return sendBufferLimitBytes;
        }

        @Override
        public String announcedIp() {
            return "";
        }

        @Override
        public int announcedPort() {
            return 7000;
        }

        @Override
        public int announcedBusPort() {
            return 17000;
        }

        @Override
        public String announcedHostname() {
            return "";
        }

        @Override
        public String announcedNodename() {
            return "";
        }

        @Override
        public int validityFactor() {
            return validityFactor;
        }

        @Override
        public long replicaPingPeriodMs() {
            return 10_000;
        }

        @Override
        public void onElectionScheduled(long delayMs, int rank, long offset) {
            log.add("scheduled rank " + rank + " offset " + offset);
        }

        @Override
        public void onElectionStarted(long epoch, int rank, long offset) {
            log.add("started " + epoch);
        }

        @Override
        public void onElected(long epoch, int votes) {
            log.add("elected " + epoch);
        }

        @Override
        public void onElectionBlocked(String reason) {
            log.add("barred " + reason);
        }

        @Override
        public void onVoteGranted(String candidate, long epoch) {
            log.add("voted " + epoch);
        }

        @Override
        public void onVoteRefused(
                String candidate, long epoch, io.clusterjar.engine.cluster.election.VoteDecision refused) {
            log.add("refused " + refused);
        }
    }
}
