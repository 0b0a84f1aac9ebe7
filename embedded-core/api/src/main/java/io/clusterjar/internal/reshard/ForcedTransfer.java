package io.clusterjar.internal.reshard;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.node.NodeVitals;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.internal.launch.NodeLifecycle;
import java.util.Arrays;

/**
 * Moves a key between running masters although one of them refuses writes, and therefore {@code MIGRATE} and
 * {@code DEL}. An operator would lift the limit for a moment, but that would also admit the writes of clients. Used at
 * a safepoint.
 */
final class ForcedTransfer {
    private static final byte[] DEL = Bytes.latin1("DEL");
    private static final byte[] REPLACE = Bytes.latin1("REPLACE");

    private ForcedTransfer() {}

    /** Returns true if {@code min-replicas-to-write} or {@code maxmemory} is what stops a {@code MIGRATE}. */
    static boolean isNeeded(Server from, Server to) {
        NodeVitals source = from.managedNode().redisNode().view().vitals();
        NodeVitals target = to.managedNode().redisNode().view().vitals();
        if (source.loading() || source.busy() || target.loading() || target.busy()) {
            return false;
        }
        long maxBytes = to.inspector().config().number(ConfigKey.MAXMEMORY);
        return source.lacksReplicas()
                || target.lacksReplicas()
                || (maxBytes > 0 && target.usedMemoryBytes() > maxBytes);
    }

    /** @param replace false to keep a copy that the target already has */
    static void move(Server from, Server to, byte[] key, boolean replace) {
        NodeLifecycle lifecycle = from.deployment().launcher().lifecycle();
        byte[][] restore = from.inspector().restoreCommand(key);
        if (restore.length > 0 && (replace || !to.inspector().hasKey(key))) {
            byte[][] command = Arrays.copyOf(restore, restore.length + 1);
            command[restore.length] = REPLACE;
            lifecycle.executeInternal(to.managedNode(), command);
            if (!to.inspector().hasKey(key)) {
                return; // the source keeps the only copy
            }
            to.inspector().history().onKeyReturned(key);
        }
        lifecycle.executeInternal(from.managedNode(), DEL, key);
        from.inspector().history().onKeyDropped(key);
    }
}
