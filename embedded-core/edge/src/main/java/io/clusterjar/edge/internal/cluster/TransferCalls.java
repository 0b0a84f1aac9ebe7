package io.clusterjar.edge.internal.cluster;

import io.clusterjar.DeploymentClosedException;
import io.clusterjar.edge.internal.machine.UpstreamSettings;
import io.clusterjar.edge.internal.transfer.NodeCalls;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.internal.client.Reply;
import io.clusterjar.internal.client.SocketConnection;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.runtime.SystemNameService;
import io.clusterjar.runtime.os.NameResolver;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** Gives a backup or a restore the connections of a {@link NodeAccess}. Used by one thread. */
public final class TransferCalls implements NodeCalls {
    private final NodeAccess access;
    private final List<Address> seeds;
    private final BooleanSupplier closed;

    TransferCalls(NodeAccess access, List<Address> seeds, BooleanSupplier closed) {
        this.closed = closed;
        this.access = access;
        this.seeds = seeds;
    }

    /** Runs a transfer on the node of a single machine, without a socket. */
    public static <T> T inProcess(Server node, Function<NodeCalls, T> transfer) {
        try (NodeAccess access = new SiteAccess(node)) {
            return transfer.apply(
                    new TransferCalls(access, List.of(node.clientAddress()), node.deployment()::isClosed));
        }
    }

    /** Runs a transfer from another process, through any node of a single machine or a site. */
    public static <T> T fromOutside(UpstreamSettings member, Function<NodeCalls, T> transfer) {
        SocketConnection.Options options =
                member.options((int) NodeAccess.REPLY_TIMEOUT.toMillis(), SocketAccess.MAX_REPLY_BYTES);
        try (NameResolver names = new NameResolver(new SystemNameService("clusterjar-edge-names"), System::nanoTime);
                NodeAccess access = new SocketAccess(names, () -> options)) {
            return transfer.apply(
                    new TransferCalls(access, List.of(new Address(member.host(), member.port())), () -> false));
        }
    }

    @Override
    public List<Address> seeds() {
        return seeds;
    }

    @Override
    public Reply call(Address node, Duration timeout, byte[]... command) throws IOException {
        if (closed.getAsBoolean()) {
            throw new DeploymentClosedException("The machine has closed during the backup");
        }
        return access.call(node, timeout, command);
    }

    @Override
    public long nowMs() {
        return access.nowMs();
    }

    @Override
    public void sleep(long durationMs) throws InterruptedException {
        access.sleep(durationMs);
    }
}
