package io.clusterjar;

import io.clusterjar.internal.deployment.Server;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A sentinel in a deployment. It exposes the sentinel's view of the masters and supports the faults of
 * {@link ServerNode}.
 *
 * <p>A restart restores the {@code sentinel} lines of the sentinel's own file. When a {@code directory(path)} is
 * reopened, the last reported master is master again, and the builder's options override the files.
 *
 * <p>To crash the leader of a failover, first crash the master. Then send one sentinel
 * {@code SENTINEL SIMULATE-FAILURE crash-after-election}, or {@code crash-after-promotion}. Any sentinel can win the
 * election, so also send it {@code SENTINEL FAILOVER} before the sentinels start a failover themselves. It crashes, and
 * the others then fail over.
 *
 * @since 0.1.0
 */
public final class SentinelNode extends ServerNode {
    SentinelNode(RedisDeployment deployment, Server server) {
        super(deployment, server);
    }

    /**
     * Returns the sentinel's ID of 40 hexadecimal digits, or an empty string if it is down. The ID is stored in its
     * configuration file.
     */
    public String id() {
        return server().sentinel().id();
    }

    /** Returns the current epoch, or 0 if the sentinel is down. */
    public long currentEpoch() {
        return server().sentinel().currentEpoch();
    }

    /** Returns true in TILT mode. After a clock jump or a pause, a sentinel temporarily monitors without acting. */
    public boolean isTilted() {
        return server().sentinel().isTilted();
    }

    /**
     * Returns the master that this sentinel reports to clients. The result is empty if the sentinel is down, does not
     * monitor that name, or reports a node outside this deployment.
     *
     * @param master the master name
     * @since 0.1.0
     */
    public Optional<ClusterNode> masterNamed(String master) {
        return server().sentinel()
                .masterNamed(Objects.requireNonNull(master, "master"))
                .map(deployment()::nodeHandle);
    }

    /** Returns the configuration epoch of a master, or 0 if the sentinel is down or does not monitor it. */
    public long configEpochOf(String master) {
        return server().sentinel().configEpochOf(Objects.requireNonNull(master, "master"));
    }

    /** Returns true if this sentinel marks the master as objectively down (ODOWN). */
    public boolean seesDown(String master) {
        return server().sentinel().seesDown(Objects.requireNonNull(master, "master"));
    }

    /**
     * Returns true if this sentinel marks the node as objectively down (ODOWN). During a failover this is still the old
     * master, while {@link #masterNamed} already returns the promoted replica.
     *
     * @since 0.1.0
     */
    public boolean seesFailed(ClusterNode node) {
        return server().sentinel().seesFailed(requireIn(deployment(), "node", node));
    }

    /** Returns true if this sentinel has a failover of the master in progress. */
    public boolean isFailingOver(String master) {
        return server().sentinel().isFailingOver(Objects.requireNonNull(master, "master"));
    }

    /** Returns true if this sentinel marks the node as subjectively down (SDOWN). */
    public boolean suspects(ClusterNode node) {
        return server().sentinel().suspects(requireIn(deployment(), "node", node));
    }

    /**
     * Executes a command on this sentinel in-process. Network faults do not affect it.
     *
     * @param words the command and its arguments
     * @return a {@code String}, {@code Long}, {@code Double}, {@code Boolean}, {@code List}, {@code Map}, {@code Set}
     *     or null
     * @throws RedisErrorException if the sentinel replies with an error
     * @throws IllegalStateException if the sentinel is not running
     */
    public @Nullable Object execute(String... words) {
        return server().execute(words);
    }

    /** Returns a new in-process client of this sentinel. The caller must close it. */
    public LocalClient client() {
        return new LocalClient(deployment(), this, null);
    }
}
