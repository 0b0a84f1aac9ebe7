package io.clusterjar.engine.site.events;

import io.clusterjar.engine.core.Engine;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.util.Bytes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * The batches that the machine of this replica's master has delivered, until this machine takes them. The master sets
 * and deletes a key in one script, so a batch reaches every copy through the replication stream, and no client sees it.
 * Confined to the node's thread.
 */
public final class DeliveredCopies {
    /** Follows the name of a list of events in the key that carries a batch. */
    public static final String KEY_SUFFIX = ":delivered";

    /** The limit of the batches that wait. The oldest is dropped first. */
    static final int MAX_BYTES = 4 << 20;

    private final Engine engine;
    private final Deque<byte[]> batches = new ArrayDeque<>();
    private long bytes;

    DeliveredCopies(Engine engine) {
        this.engine = engine;
    }

    void beforeWrite(EngineCall call) {
        Args args = call.args();
        if (args.count() == 3
                && Bytes.startsWith(args.buffer(), args.offset(1), args.length(1), EventKeys.PREFIX)
                && call.command().name().equals("set")
                && args.text(1).endsWith(KEY_SUFFIX)
                && engine.role().isReplica()
                && !engine.role().isLoading()
                && engine.env().config().edge().siteCopies() > 0
                && engine.env().config().edge().outboxLimits() != null) {
            batches.add(args.copy(2));
            bytes += args.length(2);
            while (bytes > MAX_BYTES) {
                bytes -= batches.remove().length;
            }
        }
    }

    /** Removes and returns the batches, oldest first. */
    public List<byte[]> take() {
        List<byte[]> taken = new ArrayList<>(batches);
        batches.clear();
        bytes = 0;
        return taken;
    }
}
