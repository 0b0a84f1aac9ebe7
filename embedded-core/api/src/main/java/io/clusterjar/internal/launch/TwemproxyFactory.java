package io.clusterjar.internal.launch;

import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.node.NodePorts;
import io.clusterjar.engine.node.ProcessControl;
import io.clusterjar.engine.node.ServerInstance;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.proxy.twemproxy.PoolConfig;
import io.clusterjar.engine.proxy.twemproxy.TwemproxyServer;
import java.util.ArrayList;
import java.util.List;

/** Creates each incarnation of a twemproxy on the ports chosen for the first. Called at safepoints. */
public final class TwemproxyFactory implements NodeDefinition.InstanceFactory {
    private final String name;
    private List<PoolConfig> pools;
    private Address stats;

    public TwemproxyFactory(String name, List<PoolConfig> pools, Address stats) {
        this.name = name;
        this.pools = pools;
        this.stats = stats;
    }

    @Override
    public ServerInstance create(
            NodePorts ports, ServerConfig config, Address address, InstanceTrace trace, ProcessControl incarnation) {
        TwemproxyServer proxy = new TwemproxyServer(ports, name, pools, stats);
        List<PoolConfig> boundPools = new ArrayList<>();
        for (PoolConfig pool : pools) {
            boundPools.add(pool.withListen(proxy.poolAddresses().getOrDefault(pool.name(), pool.listen())));
        }
        pools = boundPools;
        stats = proxy.statsAddress();
        return proxy;
    }
}
