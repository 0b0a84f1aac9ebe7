package io.clusterjar.launch;

import io.clusterjar.config.ConfigKey;
import io.clusterjar.config.ServerConfig;
import io.clusterjar.runtime.Disks;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The immutable description of a deployment to start. Each node gets a copy of its configuration.
 *
 * @param name used in thread names and messages
 * @param places the nodes, in start order
 * @param seed the random seed, or null to generate one
 * @param journal true to record requests from the start
 * @param openBus true to let external nodes join the cluster
 */
public record LaunchSpec(
        String name,
        List<Place> places,
        Disks disks,
        @Nullable Long seed,
        int eventLoops,
        boolean journal,
        boolean openBus) {
    public LaunchSpec {
        places = List.copyOf(places);
    }

    public LaunchSpec(String name, List<Place> places, Disks disks, @Nullable Long seed, int eventLoops) {
        this(name, places, disks, seed, eventLoops, false, false);
    }

    /** Defines one Redis node per port, all with the same configuration. */
    public static List<Place> alike(ServerConfig config, int... ports) {
        List<Place> places = new ArrayList<>(ports.length);
        for (int port : ports) {
            places.add(Place.ofRedis(places.size(), config, port));
        }
        return places;
    }

    /** Returns a copy in which {@code change} has been applied to each node's configuration. */
    public LaunchSpec with(Consumer<ServerConfig> change) {
        List<Place> changed = new ArrayList<>(places.size());
        for (Place place : places) {
            ServerConfig config = place.config().copy();
            change.accept(config);
            changed.add(place.with(config));
        }
        return new LaunchSpec(name, changed, disks, seed, eventLoops, journal, openBus);
    }

    /** Returns a copy with this number of Redis nodes, configured like the first. All nodes use free ports. */
    public LaunchSpec onFreePorts(int nodes) {
        List<Place> all = alike(parametersOfOthers(), new int[nodes]);
        places.stream()
                .filter(place -> place.kind() != Place.Kind.REDIS)
                .map(Place::onFreePort)
                .forEach(all::add);
        return new LaunchSpec(name, all, disks, seed, eventLoops, journal, openBus);
    }

    /** Returns the configuration for added nodes: that of the first node, without its bus port. */
    ServerConfig parametersOfOthers() {
        ServerConfig config = places.get(0).config().copy();
        config.set(ConfigKey.CLUSTER_PORT, 0);
        return config;
    }

    public LaunchSpec and(List<Place> more) {
        List<Place> all = new ArrayList<>(places);
        all.addAll(more);
        return new LaunchSpec(name, all, disks, seed, eventLoops, journal, openBus);
    }
}
