package io.clusterjar.edge.internal.cluster;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.StreamPlane;
import io.clusterjar.internal.client.Reply;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.internal.deployment.VirtualResolver;
import io.clusterjar.internal.launch.InProcessConnections;
import io.clusterjar.runtime.VirtualTimeRuntime;
import io.clusterjar.runtime.os.NameResolver;
import io.clusterjar.runtime.virtualnet.LinkId;
import io.clusterjar.runtime.virtualnet.VirtualNetwork;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Reaches the nodes of a deployment that several machines share, in real or virtual time. A call fails if the virtual
 * network cuts the link between the calling machine and the node.
 */
final class SiteAccess implements NodeAccess {
    private final Deployment deployment;
    private final Server origin;
    private final InProcessConnections connections;
    private final VirtualResolver names;

    /** Creates the access of the machine whose first node is {@code origin}. */
    SiteAccess(Server origin) {
        this(origin, new VirtualResolver(origin.deployment(), origin.name()));
    }

    /** Creates an access that shares the machine's name cache. */
    SiteAccess(Server origin, VirtualResolver names) {
        this.names = names;
        this.origin = origin;
        deployment = origin.deployment();
        connections = InProcessConnections.administrative(deployment.launcher());
    }

    @Override
    public Reply call(Address node, Duration timeout, byte[]... command) throws IOException {
        Server target = node.port() == 0 // a single machine, which may have opened its port since
                ? origin
                : deployment.serverRegistry().nodeAt(node).orElse(null);
        if (target == null || !deployment.query(() -> isReachable(target))) {
            throw new IOException("unreachable");
        }
        try {
            return new Reply(connections.call(target.managedNode(), timeout, command));
        } catch (IllegalStateException | UncheckedIOException stopped) {
            throw new IOException(stopped.getMessage(), stopped);
        }
    }

    private boolean isReachable(Server target) {
        VirtualNetwork network = deployment.launcher().runtime().network();
        return target.isRunning()
                && (target == origin
                        || !(network.isCutUntilHealed(new LinkId(origin.name(), target.name(), StreamPlane.CLIENT))
                                || network.isCutUntilHealed(
                                        new LinkId(target.name(), origin.name(), StreamPlane.CLIENT))));
    }

    @Override
    public NameResolver.Answer resolve(String host) {
        return names.resolve(host);
    }

    @Override
    public long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(
                deployment.launcher().runtime().time().nowNs());
    }

    @Override
    public void sleep(long durationMs) throws InterruptedException {
        if (deployment.launcher().runtime() instanceof VirtualTimeRuntime virtual) {
            virtual.threads().sleep(Duration.ofMillis(durationMs));
        } else {
            Thread.sleep(durationMs);
        }
    }

    @Override
    public void close() {
        connections.close();
    }
}
