package io.clusterjar;

import io.clusterjar.launch.Place;

/**
 * A proxy that clients connect to in place of the servers: what {@link RedisDeployment#proxy} starts. Immutable.
 *
 * @since 0.1.0
 */
public abstract sealed class ProxySpec permits Twemproxy, Predixy {
    ProxySpec() {}

    /** What it is called: {@code twemproxy} or {@code predixy}, with a number behind. */
    abstract String title();

    /** Where it lives, before the nodes of {@code deployment}. */
    abstract Place place(RedisDeployment deployment, String name);

    static int checkedPort(int port) {
        if (port < 0 || port > io.clusterjar.net.Address.MAX_PORT) {
            throw new IllegalArgumentException("port=" + port + " is not within 0 to 65535");
        }
        return port;
    }
}
