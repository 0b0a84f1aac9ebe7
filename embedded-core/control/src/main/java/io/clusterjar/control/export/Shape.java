package io.clusterjar.control.export;

import io.clusterjar.AwaitTimeoutException;
import io.clusterjar.ClusterNode;
import io.clusterjar.RedisDeployment;
import io.clusterjar.RedisErrorException;
import io.clusterjar.RedisModule;
import io.clusterjar.SentinelNode;
import io.clusterjar.access.Handles;
import io.clusterjar.control.session.Code;
import io.clusterjar.control.session.TopologyStrategy;
import io.clusterjar.internal.deployment.LoadedModules;
import io.clusterjar.internal.managed.ControlPlane;
import io.clusterjar.internal.managed.ManagedOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The deployment as it was built, with its settings at the start of a recording.
 *
 * @param calls the builder calls that start an equal deployment, without credentials or files
 * @param config the parameters that differ from their defaults
 * @param detectionMs the time after which a fault starts to have consequences, such as a failover or refused writes
 * @param notes what the builder calls do not reproduce
 * @param missingNodes the names of added nodes, which the builder calls do not start
 * @param shards the index of the initial master of each node that the builder calls start
 */
record Shape(
        List<Code> calls,
        Map<String, String> config,
        long detectionMs,
        List<String> notes,
        List<String> missingNodes,
        List<Integer> shards) {
    /** The parameters that decide the outcome of faults, each with its default in an embedded node. */
    private static final String DEFAULTS = """
            appendfsync=everysec appendonly=no cluster-allow-reads-when-down=no cluster-allow-replica-migration=yes
            cluster-migration-barrier=1 cluster-node-timeout=15000 cluster-replica-no-failover=no
            cluster-replica-validity-factor=10 cluster-require-full-coverage=yes hz=10 key-load-delay=0
            maxmemory=0 maxmemory-policy=noeviction min-replicas-max-lag=10 min-replicas-to-write=0
            repl-backlog-size=1048576 repl-backlog-ttl=3600 repl-diskless-sync=yes repl-diskless-sync-delay=0
            repl-ping-replica-period=10 repl-timeout=60 replica-priority=100 replica-read-only=yes
            replica-serve-stale-data=yes save= stop-writes-on-bgsave-error=yes tcp-keepalive=300 timeout=0
            """;

    private static final long DEFAULT_DETECTION_MS = 15_000;
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(5);

    static Shape of(TopologyStrategy topology) {
        RedisDeployment deployment = topology.deployment();
        List<String> notes = new ArrayList<>();
        List<ClusterNode> nodes = deployment.nodes();
        List<String> names = topology.masterNames();
        List<Integer> shards = Handles.deployment(deployment).topology().initialShards();
        int masters = (int) shards.stream().distinct().count();
        List<Code> calls = new ArrayList<>(List.of(
                Code.of(".masters($)", names.isEmpty() ? masters : names),
                Code.of(".replicas($)", shards.size() / masters - 1),
                // The seed determines the node IDs, which decide replica migration and a sentinel's choice of replica.
                Code.of(".seed(" + deployment.timeline().seed() + "L)")));
        List<String> missing = nodes.stream()
                .filter(node -> indexOf(node) >= shards.size())
                .map(ClusterNode::name)
                .toList();

        Map<String, String> config = Map.of();
        ClusterNode sample =
                nodes.stream().filter(ClusterNode::isRunning).findFirst().orElse(null);
        if (sample != null) {
            calls.add(Code.of(".version($)", sample.version()));
            List<RedisModule> modules = new LoadedModules(Handles.deployment(deployment)).constants();
            if (!modules.isEmpty()) {
                calls.add(Code.of(".modules($)", modules));
            }
            config = read(deployment, () -> sample.execute("CONFIG", "GET", "*"), notes);
        }
        ControlPlane control = Handles.deployment(deployment).controlPlane();
        if (control != null) {
            calls.add(Code.of(".stableEndpoints($)", control.options().lag()));
        }
        long detectionMs = switch (topology.kind()) {
            case CLUSTER -> number(config, "cluster-node-timeout", DEFAULT_DETECTION_MS);
            case SENTINEL -> addSentinels(topology, calls, notes);
            case STANDALONE -> control == null ? DEFAULT_DETECTION_MS : addFailover(control.options(), calls);
        };
        if (number(config, "min-replicas-to-write", 0) > 0) {
            detectionMs = Math.min(detectionMs, number(config, "min-replicas-max-lag", 0) * 1000);
        }
        Map<String, String> changed = changed(config, topology.hasSlots() ? DEFAULTS : DEFAULTS + "databases=16");
        changed.forEach((name, value) -> calls.add(Code.of(".config($, $)", name, value)));
        if (nodes.stream().anyMatch(node -> node.isRunning() && node.keyCount() > 0)) {
            notes.add("The deployment had keys before the recording started. This test starts without them.");
        }
        return new Shape(calls, changed, detectionMs, notes, missing, shards);
    }

    /** Returns the position in which a node was created, which stays the same when other nodes are removed. */
    static int indexOf(ClusterNode node) {
        return Integer.parseInt(node.name().substring(node.name().lastIndexOf('-') + 1)) - 1;
    }

    private static Map<String, String> changed(Map<String, String> config, String defaults) {
        Map<String, String> changed = new LinkedHashMap<>();
        for (String entry : defaults.strip().split("\\s+", -1)) {
            String[] parameter = entry.split("=", 2);
            changed.put(parameter[0], config.getOrDefault(parameter[0], parameter[1]));
            changed.remove(parameter[0], parameter[1]);
        }
        return changed;
    }

    /** Returns true if the nodes write their data to disk. */
    boolean persists() {
        return config.containsKey("appendonly") || config.containsKey("save");
    }

    /** Returns true if a limit on replicas or memory can make a master refuse writes. */
    boolean mayRefuseWrites() {
        return config.keySet().stream()
                .anyMatch(name -> name.startsWith("min-replicas") || name.startsWith("maxmemory"));
    }

    /** Adds the managed failover if there is one, and returns its detection time. */
    private static long addFailover(ManagedOptions options, List<Code> calls) {
        Duration detectionTime = options.detectionTime();
        if (detectionTime == null) {
            return DEFAULT_DETECTION_MS;
        }
        calls.add(Code.of(".managedFailover($, $)", detectionTime, options.oldConnections()));
        return detectionTime.toMillis();
    }

    /** Adds the sentinels' settings, and returns {@code down-after-milliseconds}. */
    private static long addSentinels(TopologyStrategy topology, List<Code> calls, List<String> notes) {
        calls.add(Code.of(".sentinels($)", topology.sentinels().size()));
        String name = topology.masterNames().getFirst();
        Map<String, String> settings = topology.sentinels().stream()
                .filter(SentinelNode::isRunning)
                .findFirst()
                .map(sentinel -> read(topology.deployment(), () -> sentinel.execute("SENTINEL", "MASTER", name), notes))
                .orElse(Map.of());
        long downAfterMs = number(settings, "down-after-milliseconds", DEFAULT_DETECTION_MS);
        if (!settings.isEmpty()) {
            calls.add(Code.of(".quorum($)", number(settings, "quorum", 0)));
            calls.add(Code.of(".downAfter($)", Duration.ofMillis(downAfterMs)));
            calls.add(Code.of(".failoverTimeout($)", Duration.ofMillis(number(settings, "failover-timeout", 0))));
        }
        return downAfterMs;
    }

    private static long number(Map<String, String> values, String name, long fallback) {
        String value = values.get(name);
        return value == null ? fallback : Long.parseLong(value);
    }

    /** Returns the names and values of a reply, or nothing if the command is disabled or the node is busy. */
    private static Map<String, String> read(
            RedisDeployment deployment, Supplier<@Nullable Object> command, List<String> notes) {
        Map<String, String> values = new LinkedHashMap<>();
        try {
            // The timeout also ends the command's wait for a running script.
            deployment.await().atMost(READ_TIMEOUT).until("the settings are read", () -> {
                values.putAll(readNow(command, notes));
                return true;
            });
        } catch (AwaitTimeoutException _) {
            notes.add("A node was busy, so this test uses the default settings.");
        }
        return values;
    }

    private static Map<String, String> readNow(Supplier<@Nullable Object> command, List<String> notes) {
        Map<String, String> values = new LinkedHashMap<>();
        try {
            Object reply = command.get();
            if (reply instanceof Map<?, ?> map) {
                map.forEach((name, value) -> values.put(String.valueOf(name), String.valueOf(value)));
            } else if (reply instanceof List<?> list) {
                for (int i = 0; i + 1 < list.size(); i += 2) {
                    values.put(String.valueOf(list.get(i)), String.valueOf(list.get(i + 1)));
                }
            }
        } catch (RedisErrorException e) {
            notes.add("The settings could not be read, so this test uses the defaults: " + e.code());
        }
        return values;
    }
}
