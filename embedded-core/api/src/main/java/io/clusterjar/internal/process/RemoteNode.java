package io.clusterjar.internal.process;

import io.clusterjar.engine.node.NodeStatus;
import io.clusterjar.engine.node.RedisInstance;
import io.clusterjar.engine.port.net.Address;
import java.util.Optional;

/** A node backed by {@code redis-server}, whose state is obtained by querying the server. */
abstract class RemoteNode implements RedisInstance {
    abstract ServerReport report();

    @Override
    public NodeStatus status() {
        return report().status();
    }

    @Override
    public String replicationId() {
        return report().replicationId();
    }

    @Override
    public boolean owns(int slot) {
        return ownerOf(slot).filter(address()::equals).isPresent();
    }

    @Override
    public Optional<Address> ownerOf(int slot) {
        return report().ownerOf(slot);
    }

    @Override
    public boolean hasOpenSlots() {
        return report().openSlots();
    }

    @Override
    public long slotMapDigest() {
        return report().slotMapDigest();
    }

    @Override
    public boolean listsAllReplicas() {
        return true;
    }

    @Override
    public void broadcastPong() {}

    @Override
    public void endIteration() {}

    @Override
    public void prepareShutdown() {}
}
