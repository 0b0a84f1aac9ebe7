package io.clusterjar.engine.module;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.protocol.RespValue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs a module's keyless command on all shards of a cluster. The client blocks meanwhile. Each master passes the same
 * request to the same handler, which recognises its part by {@link #step()}.
 *
 * <p>The client gets an error, never a partial result, if a shard replies with one, cannot be reached, or does not
 * answer within {@code cluster-node-timeout} or five seconds, whichever is longer. A step that is
 * {@linkplain ModuleContext#postpone postponed} is sent again, and restarts that time.
 */
public interface Shards {
    /** The part of a request that one master runs. */
    interface Step {
        /** Returns true if the reply must cover this key. Each key of the cluster belongs to exactly one step. */
        boolean includes(byte[] key);

        /** Returns true for a further step that covers only the keys that a slot migration has already moved here. */
        boolean isSupplement();
    }

    /** Combines the replies of the steps, which are in RESP2. */
    @FunctionalInterface
    interface Merger {
        /** Replies to the client. It must not write, and it cannot block. */
        CallOutcome reply(Call call, List<RespValue> replies);
    }

    /** Returns the step that the current command is, or null if a client sent the command. */
    @Nullable
    Step step();

    /** Returns true if the command concerns only this node: there is one shard, or it comes from a master or an AOF. */
    boolean isLocal(Call call);

    /**
     * Throws the error that {@link #gather} or {@link #broadcast} would throw at once: the caller cannot block, or the
     * cluster is down. Call it before a local change.
     */
    void requireAvailable(Call call);

    /** Runs a read-only request on each master that has keys, including this node. */
    CallOutcome gather(Call call, Merger merger);

    /**
     * Runs a write on each other master. This is not atomic: after an error, some masters may have applied it. The
     * errors of masters without slots are ignored.
     */
    CallOutcome broadcast(Call call, Merger merger);
}
