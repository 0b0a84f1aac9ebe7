package io.clusterjar.edge.internal.cluster;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.site.StatusFlag;
import io.clusterjar.engine.site.request.SiteRequest;
import io.clusterjar.engine.site.rules.CopyStatus;
import io.clusterjar.engine.site.slots.SlotStatus;
import io.clusterjar.internal.deployment.Server;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;

/**
 * An observation without anything to do or to report, and a cheap check that it still applies. The check reads the
 * status of each master, and every other time the node tables of this machine. Gossip brings failures and changes of
 * roles to the tables, and a master's status covers its replicas and any resize. Used by one thread at a time.
 */
final class SettledSite {
    /** The age at which the whole site is observed again, for what the check misses, such as a change of a name. */
    static final long MAX_AGE_MS = 10_000;

    /** The step of a node's wall clock that counts as a change. It exceeds the time that an observation takes. */
    private static final long CLOCK_STEP_MS = 5000;

    private static final String[] STATUS =
            SiteRequest.STATUS.command(SlotStatus.ARGUMENT).toArray(String[]::new);

    private final Observation seen;
    private final Map<Address, Server> local;
    private final NodeAccess access;
    private final long seenAtMs;
    private boolean readsTables = true;

    SettledSite(Observation seen, Map<Address, Server> local, NodeAccess access) {
        this.seen = seen;
        this.local = local;
        this.access = access;
        seenAtMs = access.nowMs();
    }

    /** Returns false if the site must be observed again. */
    boolean isUnchanged() {
        readsTables = !readsTables;
        try {
            if (access.nowMs() - seenAtMs >= MAX_AGE_MS) {
                return false;
            }
            for (NodeReport node : seen.reports()) {
                if (!isUnchanged(node)) {
                    return false;
                }
            }
            return true;
        } catch (IOException | IllegalStateException unavailable) {
            return false; // the observation reports the cause
        }
    }

    private boolean isUnchanged(NodeReport node) throws IOException {
        Server own = local.get(node.address());
        if (readsTables && own != null && !hasTable(node, String.valueOf(own.administer("CLUSTER", "NODES")))) {
            return false;
        }
        return !node.self().isMaster()
                || hasStatus(node, access.require(node.address(), STATUS).text());
    }

    private static boolean hasTable(NodeReport node, String text) {
        return NodeReport.parseView(node.address(), text).equals(node.view());
    }

    /** Ignores the offset, so that writes are no change. */
    private boolean hasStatus(NodeReport node, String text) {
        CopyStatus before = node.status();
        CopyStatus now = CopyStatus.parse(text);
        return before != null
                && now.state() == before.state()
                && now.ballot().equals(before.ballot())
                && now.promise().equals(before.promise())
                && Objects.equals(now.position() == null ? null : now.position().term(), node.term())
                && now.lost().equals(before.lost())
                && now.current().equals(before.current())
                && now.moving().equals(before.moving())
                && now.blocked() == before.blocked()
                && Math.abs(now.clockMs() - before.clockMs() - (access.nowMs() - seenAtMs)) < CLOCK_STEP_MS
                && StatusFlag.parse(text).equals(node.flags())
                && SlotStatus.parse(text).equals(node.slots());
    }
}
