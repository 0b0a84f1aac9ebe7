package io.clusterjar.control.action;

import io.clusterjar.Await;
import io.clusterjar.ClusterNode;
import io.clusterjar.control.session.Code;
import io.clusterjar.control.session.Operation;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A wait for a condition.
 *
 * @param nodes the node of the condition, and its other node
 * @param shard the shard of a condition on a master
 * @param timeout the real time, or null for the default
 * @param frozen whether the clock was frozen
 */
public record Wait(
        WaitCondition condition,
        List<ClusterNode> nodes,
        @Nullable Shard shard,
        @Nullable Duration timeout,
        boolean fastForward,
        boolean frozen)
        implements Operation {
    /** Returns a wait that advances the clock. */
    public static Wait until(WaitCondition condition, ClusterNode... nodes) {
        return new Wait(condition, List.of(nodes), null, null, true, false);
    }

    /** Returns a wait that advances the clock until a shard has another master. */
    public static Wait untilReplaced(Shard shard, ClusterNode master) {
        return new Wait(WaitCondition.MASTER_CHANGED, List.of(master), shard, null, true, false);
    }

    /** Returns the same wait, independent of real time. */
    public Wait fastForwarded() {
        return new Wait(condition, nodes, shard, timeout, true, frozen);
    }

    /** Returns the statement. A running clock passes through the same events either way, so a test need not wait. */
    public Code java() {
        Code await = Code.of("#.await()");
        if (timeout != null && timeout.compareTo(Await.DEFAULT_DEADLINE) > 0) {
            await = await.call("atMost", timeout);
        }
        if (fastForward || !frozen) {
            await = await.call("fastForward");
        }
        if (condition == WaitCondition.SUSPECTED) {
            return await.plus(
                    ".until($, () -> #.nodes().stream().anyMatch(peer -> peer.isRunning() && peer.suspects($)));",
                    nodes.getFirst().name() + " is suspected",
                    nodes.getFirst());
        }
        if (shard != null) {
            return shard.java(await).call(condition.method(), nodes).plus(";");
        }
        return nodes.isEmpty()
                ? await.call(condition.method()).plus(";")
                : await.call("node", nodes.get(0))
                        .call(condition.method(), nodes.subList(1, nodes.size()))
                        .plus(";");
    }

    @Override
    public Forms render() {
        CommandLine cli = CommandLine.of("await", condition).arguments(nodes);
        if (shard != null) {
            shard.addTo(cli);
        }
        return new Forms(
                condition.describe(nodes),
                cli.option("--timeout", timeout)
                        .option("--fast-forward", fastForward)
                        .text(),
                java());
    }
}
