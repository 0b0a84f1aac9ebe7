package io.clusterjar.frameworks.recovery;

import io.clusterjar.RedisDeployment;
import io.clusterjar.frameworks.Reflected;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/**
 * Recovers a Redisson client. It runs the topology scan early, and waits until Redisson has reconnected and
 * subscribed again.
 */
public final class RedissonRecovery implements RecoverableClient {
    private static final Duration PING_TIMEOUT = Duration.ofSeconds(1);

    /** The first scan may have begun before the cleanup, and the second may change masters but not yet replicas. */
    private static final int MIN_SCANS = 3;

    /** Redisson retries a subscription every second, and keeps no record of it meanwhile. */
    private static final Duration RESUBSCRIBE_TIMEOUT = Duration.ofSeconds(5);

    /** Redisson gives up a poll 3s after its timeout, so this covers timeouts below 7s. */
    private static final Duration LOST_POLL_TIMEOUT = Duration.ofSeconds(10);

    /** Redisson closes the channel at once, unless the connection was borrowed for something other than a poll. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

    private final Reflected client;
    private final RedisDeployment deployment;
    private Set<String> recordedChannels = Set.of();

    public RedissonRecovery(Object client, RedisDeployment deployment) {
        this.client = new Reflected(client);
        this.deployment = deployment;
    }

    @Override
    public void recordSubscriptions() {
        recordedChannels = channels();
    }

    @Override
    public void recover() {
        if (client.call("isShuttingDown").isTrue() || shards().isEmpty()) {
            return;
        }
        if (manager().hasField("monitorFuture")) {
            Set<Integer> replicas = NodePorts.ofReplicas(deployment);
            for (int scans = 0; scans < MIN_SCANS || hasMasterAt(replicas); scans++) {
                scan();
            }
        }
        Polling.atMost(
                RESUBSCRIBE_TIMEOUT,
                "Redisson has subscribed again",
                () -> missingChannels().isEmpty());
        Polling.until("all connections of Redisson are open", this::pingAll);
        List<Reflected> stalled =
                connections().stream().filter(RedissonRecovery::isStalled).toList();
        if (!stalled.isEmpty()) {
            stalled.forEach(RedissonRecovery::awaitRelease);
            Polling.until("all connections of Redisson are open", this::pingAll);
        }
        Set<String> missing = missingChannels();
        if (!missing.isEmpty()) {
            throw new IllegalStateException(
                    "Redisson has lost its subscription to " + missing + ", unless the last test unsubscribed");
        }
    }

    private Set<String> missingChannels() {
        Set<String> missing = new TreeSet<>(recordedChannels);
        missing.removeAll(channels());
        return missing;
    }

    private Reflected manager() {
        return client.field("connectionManager");
    }

    /** Reads the fields, because {@code getEntrySet()} would connect a lazy client. */
    private List<Reflected> shards() {
        Reflected manager = manager();
        if (manager.isA("ClusterConnectionManager")) {
            return manager.field("client2entry").elements();
        }
        Reflected only = manager.field("masterSlaveEntry");
        return only.isNull() ? List.of() : List.of(only);
    }

    private boolean hasMasterAt(Set<Integer> ports) {
        return shards().stream()
                .map(shard -> shard.call("getClient").call("getAddr").as(InetSocketAddress.class))
                .anyMatch(address -> ports.contains(address.getPort()));
    }

    /** Starts the scheduled scan unless it is running, and waits until it has scheduled the next. */
    private void scan() {
        Reflected scheduled = manager().field("monitorFuture");
        if (scheduled.call("cancel").isTrue()) {
            scheduled.call("task").call("run", scheduled);
        }
        Polling.until(
                "Redisson has found the masters",
                () -> !manager().field("monitorFuture").equals(scheduled));
    }

    /** Returns true if every connection answers. Closes the channel of one that does not, so that it reconnects. */
    private boolean pingAll() {
        List<Reflected> connections = connections();
        if (!areActive(connections)) {
            return false;
        }
        Map<Reflected, Future<?>> pings = new LinkedHashMap<>();
        Reflected codec = client.constant("org.redisson.client.codec.StringCodec", "INSTANCE");
        Reflected ping = client.constant("org.redisson.client.protocol.RedisCommands", "PING");
        for (Reflected connection : connections) {
            Reflected command = connection.call("getCurrentCommand");
            if (command.isNull() || !command.call("isBlockingCommand").isTrue()) {
                pings.put(
                        connection.call("getChannel"),
                        connection.call("async", codec, ping, new Object[0]).as(Future.class));
            }
        }
        Polling.atMost(
                PING_TIMEOUT,
                "Redisson's connections answer",
                () -> pings.entrySet().stream()
                        .allMatch(it -> it.getValue().isDone()
                                || !it.getKey().call("isActive").isTrue()));
        pings.entrySet()
                .removeIf(it ->
                        it.getValue().isDone() && it.getKey().call("isActive").isTrue());
        pings.keySet().forEach(channel -> channel.call("close"));
        // A blocked connection gets no PING, and its reset can have arrived only with the replies to the others.
        return pings.isEmpty() && areActive(connections);
    }

    private static boolean areActive(List<Reflected> connections) {
        return connections.stream().allMatch(it -> it.call("isActive").isTrue());
    }

    /**
     * Returns true if the connection is borrowed, but has no command. When Redisson gives up a poll, it releases the
     * connection and then closes its channel. A poll that is written in between is not resent. When Redisson gives up
     * that one too, the third can take an element of the next test, and lose it with the channel.
     */
    private static boolean isStalled(Reflected connection) {
        return !connection.isA("RedisPubSubConnection")
                && !connection.call("isClosed").isTrue()
                && connection.call("getUsage").as(Integer.class) > 0
                && connection.call("getCurrentCommand").isNull();
    }

    /** The limit counts from the last release, because client tracking or an open batch also keeps a connection. */
    private static void awaitRelease(Reflected connection) {
        long releasedNs = releasedNs(connection);
        Reflected channel = connection.call("getChannel");
        Polling.atMost(
                LOST_POLL_TIMEOUT.minusNanos(Math.max(0, System.nanoTime() - releasedNs)),
                "Redisson has given up a lost poll",
                () -> !isStalled(connection) || releasedNs(connection) != releasedNs);
        if (releasedNs(connection) != releasedNs) { // Until the channel closes, the next poll can lose an element.
            Polling.atMost(
                    CLOSE_TIMEOUT,
                    "Redisson has closed the channel of a lost poll",
                    () -> !channel.call("isActive").isTrue());
        }
    }

    private static long releasedNs(Reflected connection) {
        return connection.call("getLastUsageTime").as(Long.class);
    }

    private List<Reflected> connections() {
        Set<Reflected> nodes = new LinkedHashSet<>();
        for (Reflected shard : shards()) {
            nodes.add(shard.field("masterEntry"));
            shard.call("getAllEntries").elements().stream()
                    .filter(node -> !node.call("isFreezed").isTrue())
                    .forEach(nodes::add);
        }
        return nodes.stream()
                .flatMap(node -> Stream.of(node.field("connectionsHolder"), node.field("pubSubConnectionsHolder")))
                .flatMap(holder -> holder.field("allConnections").elements().stream())
                .filter(connection -> !connection.call("isClosed").isTrue())
                .toList();
    }

    /** Returns the channels and patterns that have a connection. */
    private Set<String> channels() {
        Set<String> names = new HashSet<>();
        Map<?, ?> subscriptions = manager()
                .field("subscribeService")
                .field("name2PubSubConnection")
                .as(Map.class);
        subscriptions.forEach((key, entry) -> {
            if (!new Reflected(entry).field("conn").call("isClosed").isTrue()) {
                names.add(String.valueOf(new Reflected(key).field("channelName").value()));
            }
        });
        return names;
    }
}
