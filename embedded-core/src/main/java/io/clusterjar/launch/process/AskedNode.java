package io.clusterjar.launch.process;

import io.clusterjar.net.Address;
import io.clusterjar.node.NodeFacts;
import io.clusterjar.node.RedisResident;
import java.util.Optional;

/** A node backed by {@code redis-server}, whose state is obtained by querying the server. */
abstract class AskedNode implements RedisResident {
    abstract Report report();

    @Override
    public NodeFacts facts() {
        return report().facts();
    }

    @Override
    public String historyId() {
        return report().historyId();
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
    public boolean listsReplicas() {
        return true;
    }

    @Override
    public void announce() {}

    @Override
    public void endTurn() {}

    @Override
    public void prepareToEnd() {}
}
