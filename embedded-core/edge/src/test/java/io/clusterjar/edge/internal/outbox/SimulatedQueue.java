package io.clusterjar.edge.internal.outbox;

import io.clusterjar.ClusterNode;
import io.clusterjar.ClusterjarException;
import io.clusterjar.edge.Upstream;
import io.clusterjar.edge.internal.options.EdgeHandles;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.internal.deployment.Server;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Both queues of a single machine in virtual time. The test takes their batches in place of a central server. */
public final class SimulatedQueue implements EventQueue.Storage, AutoCloseable {
    private final ClusterNode node;
    private final EventQueue queue;
    private final KeyQueue besideKeys;

    public SimulatedQueue(ClusterNode node, Server dataNode) {
        besideKeys = new KeyQueue(dataNode);
        this.node = node;
        queue = new EventQueue(
                this,
                new OutboxSettings(
                        EdgeHandles.settings(Upstream.at("central", 6379)), "events", 1_000_000, 64 << 20, 0, false));
    }

    /** Returns true if the event was acknowledged. */
    public boolean add(String id, byte[] padding) {
        return queue.addAll(List.of(List.of(Bytes.utf8(id), padding))).isEmpty();
    }

    /** Passes on the IDs of one batch of each queue, and removes them. Returns true if both were empty. */
    public boolean deliver(Consumer<String> central) {
        try {
            Optional<Batch> next = queue.nextBatch();
            next.ifPresent(batch -> {
                batch.events()
                        .forEach(event ->
                                central.accept(Bytes.text(event.fields().getFirst())));
                queue.remove(batch, batch.events().size(), Cursor.START);
            });
            List<KeyEvent> events = besideKeys.read(besideKeys.refresh());
            events.forEach(event -> central.accept(Bytes.text(event.fields().get(1))));
            besideKeys.remove(events);
            return next.isEmpty() && !besideKeys.hasEvents() && events.isEmpty();
        } catch (ClusterjarException | CentralStream.RejectedException storageFailed) {
            return false;
        }
    }

    @Override
    public ClusterNode node() {
        return node;
    }

    @Override
    public int losses() {
        return 0;
    }

    @Override
    public long countDamaged(long intactEvents) {
        throw new AssertionError("the outbox is damaged");
    }

    @Override
    public void close() {
        queue.close();
        besideKeys.close();
    }
}
