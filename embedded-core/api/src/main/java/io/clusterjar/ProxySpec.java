package io.clusterjar;

import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.launch.NodeDefinition;

/**
 * The immutable configuration of a proxy, for {@link RedisDeployment#proxy}.
 *
 * @since 0.1.0
 */
public abstract sealed class ProxySpec permits Twemproxy, Predixy {
    ProxySpec() {}

    /** Returns the prefix of the proxy's name: {@code twemproxy} or {@code predixy}. */
    abstract String namePrefix();

    /** Returns the server definition of a proxy in front of {@code deployment}. */
    abstract NodeDefinition definition(Deployment deployment, String name);

    static int checkedPort(int port) {
        if (port < 0 || port > io.clusterjar.engine.port.net.Address.MAX_PORT) {
            throw new IllegalArgumentException("port=" + port + " is not within 0 to 65535");
        }
        return port;
    }
}
