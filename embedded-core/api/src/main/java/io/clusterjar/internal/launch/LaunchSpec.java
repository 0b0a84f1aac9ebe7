package io.clusterjar.internal.launch;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.internal.launch.DataLoader.Source;
import io.clusterjar.internal.settings.ClockSettings;
import io.clusterjar.runtime.DiskFactory;
import io.clusterjar.runtime.os.FileAccess;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The immutable description of a deployment to start. Each node gets a copy of its configuration.
 *
 * @param name used in thread names and messages
 * @param definitions the nodes, in start order
 * @param seed the random seed, or null to generate one
 * @param journal true to record requests from the start
 * @param openBus true to let external nodes join the cluster
 * @param initialData the data that the nodes start with, or null
 * @param recordRequests whether to record requests for the findings, or null to let a test framework decide
 * @param clock the options of the cluster clock
 * @param production true for the nodes of an edge machine, which behave like server processes
 */
public record LaunchSpec(
        String name,
        List<NodeDefinition> definitions,
        DiskFactory disks,
        @Nullable Long seed,
        int eventLoops,
        boolean journal,
        boolean openBus,
        @Nullable Source initialData,
        @Nullable Boolean recordRequests,
        ClockSettings clock,
        boolean production) {
    public LaunchSpec {
        definitions = List.copyOf(definitions);
    }

    public LaunchSpec(
            String name, List<NodeDefinition> definitions, DiskFactory disks, @Nullable Long seed, int eventLoops) {
        this(name, definitions, disks, seed, eventLoops, false, false, null, null, ClockSettings.UNSET, false);
    }

    /** Defines one Redis node per port, all with the same configuration. */
    public static List<NodeDefinition> uniformNodes(ServerConfig config, int... ports) {
        List<NodeDefinition> definitions = new ArrayList<>(ports.length);
        for (int port : ports) {
            definitions.add(NodeDefinition.ofRedis(definitions.size(), config, port));
        }
        return definitions;
    }

    /** Returns a copy in which {@code change} has been applied to each node's configuration. */
    public LaunchSpec with(Consumer<ServerConfig> change) {
        List<NodeDefinition> changed = new ArrayList<>(definitions.size());
        for (NodeDefinition definition : definitions) {
            ServerConfig config = definition.config().copy();
            change.accept(config);
            changed.add(definition.with(config));
        }
        return withDefinitions(changed);
    }

    /**
     * Returns a copy with other numbers of Redis nodes, all on free ports. Masters are configured like the first node,
     * and replicas like the last.
     */
    public LaunchSpec onFreePorts(ClusterLayout shape) {
        ServerConfig master = configForAddedNodes();
        ServerConfig replica = definitions.getLast().config().copy();
        replica.set(ConfigKey.CLUSTER_PORT, 0);
        List<NodeDefinition> all = new ArrayList<>();
        for (int i = 0; i < shape.nodes(); i++) {
            all.add(NodeDefinition.ofRedis(i, i < shape.masters() ? master : replica, 0));
        }
        return withDefinitions(all);
    }

    FileAccess fileAccess() {
        return production ? FileAccess.OWNER_ONLY : FileAccess.DEFAULT;
    }

    Disk openDisk(NodeDefinition node, Memory memory) {
        return disks.disk(node.name(), memory, fileAccess());
    }

    /** Returns the configuration for added nodes: that of the first node, without its bus port. */
    ServerConfig configForAddedNodes() {
        ServerConfig config = definitions.getFirst().config().copy();
        config.set(ConfigKey.CLUSTER_PORT, 0);
        return config;
    }

    /** Returns the first port after the Redis nodes' consecutive ports that none of {@code nodes} has, or else 0. */
    int portForAddedNode(List<ManagedNode> nodes) {
        int first = definitions.getFirst().address().port();
        int next = first;
        for (NodeDefinition definition : definitions) {
            if (definition.kind() == NodeDefinition.Kind.REDIS
                    && definition.address().port() != next++) {
                return 0;
            }
        }
        List<Integer> taken = nodes.stream().map(node -> node.address().port()).toList();
        while (taken.contains(next)) {
            next++;
        }
        return first == 0 || next + Address.BUS_PORT_OFFSET > Address.MAX_PORT ? 0 : next;
    }

    public LaunchSpec withAdded(List<NodeDefinition> more) {
        List<NodeDefinition> all = new ArrayList<>(definitions);
        all.addAll(more);
        return withDefinitions(all);
    }

    private LaunchSpec withDefinitions(List<NodeDefinition> all) {
        return new LaunchSpec(
                name, all, disks, seed, eventLoops, journal, openBus, initialData, recordRequests, clock, production);
    }
}
