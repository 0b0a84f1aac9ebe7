package io.clusterjar;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.proxy.predixy.PredixyServer;
import io.clusterjar.engine.proxy.twemproxy.TwemproxyServer;
import io.clusterjar.internal.deployment.Server;
import java.util.Map;
import java.util.Objects;

/**
 * A running proxy in a deployment. It supports the node faults of {@link ServerNode}, and network faults apply to its
 * links to the servers.
 *
 * <p>A proxy survives {@link RedisDeployment#reset}, so tests that share a deployment should close their proxies:
 *
 * <pre>{@code
 * try (ProxyNode proxy = redis.proxy(Twemproxy.config(Path.of("nutcracker.yml")))) { ... }
 * }</pre>
 *
 * <p>A twemproxy, or a predixy with fixed groups, keeps the masters that it started with. If it was started after a
 * failover, close it before a reset, or its clients will get {@code READONLY} errors.
 *
 * @since 0.1.0
 */
public final class ProxyNode extends ServerNode implements AutoCloseable {
    ProxyNode(RedisDeployment deployment, Server server) {
        super(deployment, server);
    }

    /**
     * Returns the port of a twemproxy pool.
     *
     * @param pool the name of the pool in the configuration
     * @throws IllegalArgumentException if there is no such pool
     * @throws IllegalStateException if the proxy is down or is not a twemproxy
     */
    public int port(String pool) {
        Objects.requireNonNull(pool, "pool");
        Map<String, Address> addresses =
                deployment().internal().query(() -> twemproxy().poolAddresses());
        Address address = addresses.get(pool);
        if (address == null) {
            throw new IllegalArgumentException("pool=" + pool + " is not one of " + addresses.keySet());
        }
        return address.port();
    }

    /**
     * Returns the statistics port of a twemproxy.
     *
     * @throws IllegalStateException if the proxy is down or is not a twemproxy
     */
    public int statsPort() {
        return deployment().internal().query(() -> twemproxy().statsAddress().port());
    }

    /**
     * Returns the current statistics: JSON for twemproxy, {@code INFO} text for predixy.
     *
     * @throws IllegalStateException if the proxy is down
     */
    public String stats() {
        return deployment()
                .internal()
                .query(() -> managedNode().instance() instanceof PredixyServer predixy
                        ? predixy.info()
                        : twemproxy().stats());
    }

    /**
     * Returns a new in-process client of this proxy, which also works in virtual time. For a twemproxy it uses the
     * first pool. The caller must close it.
     */
    public LocalClient client() {
        return new LocalClient(deployment(), this, null);
    }

    /**
     * Stops the proxy permanently, releases its ports and removes it from {@link RedisDeployment#servers}. Use
     * {@link #stop} if you want to restart it. This method is idempotent.
     */
    @Override
    public void close() {
        controller().removeProxy(server());
    }

    private TwemproxyServer twemproxy() {
        if (managedNode().instance() instanceof TwemproxyServer twemproxy) {
            return twemproxy;
        }
        throw new ClusterjarException(name() + " is not a twemproxy");
    }
}
