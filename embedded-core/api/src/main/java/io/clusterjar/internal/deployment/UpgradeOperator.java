package io.clusterjar.internal.deployment;

import io.clusterjar.ClusterjarException;
import io.clusterjar.ServerVersion;
import io.clusterjar.StartFailedException;
import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.internal.InternalCalls;
import io.clusterjar.internal.launch.Launcher;
import io.clusterjar.internal.settings.Versions;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The operations of a rolling upgrade. Each derives its work from the current state of the cluster, so it can be
 * repeated after a failure. A node that owns slots is never restarted. Used by one thread at a time.
 */
public final class UpgradeOperator {
    /** The limit for each wait: real time, or cluster time in a virtual-time deployment. */
    private static final Duration STEP_TIMEOUT = Duration.ofSeconds(60);
    /** Slightly longer than the default limit of one manual failover. */
    private static final Duration FAILOVER_TIMEOUT = Duration.ofSeconds(6);
    /** Outlasts four times the default node timeout, which is the delay between two elections of one replica. */
    private static final int MAX_FAILOVER_ATTEMPTS = 12;
    /** A replica that requests a second full synchronisation has not loaded the first. */
    private static final int MAX_FULL_SYNCS = 2;

    private final Deployment cluster;
    private final Launcher launcher;
    private final ServerVersion version;

    public UpgradeOperator(Deployment cluster, ServerVersion version) {
        this.cluster = cluster;
        this.launcher = cluster.launcher();
        this.version = version;
    }

    /** Throws unless the upgrade can proceed without restarting the only copy of any data. */
    public void checkPreconditions() {
        if (cluster.clock().isFrozen()) {
            throw failure("the clock is frozen. Unfreeze it first");
        }
        for (Server node : cluster.nodes()) {
            if (!node.isRunning()) {
                throw failure(node.name() + " is " + node.stateText() + ". Restart or resume it first");
            }
            node.managedNode().version().checkProfile(Versions.profileOf(version));
            if (launcher.query(
                    () -> node.managedNode().hasOpenSlots() || node.inspector().isMigratingAtomically())) {
                throw failure(node.name() + " is migrating slots. Complete the migration first");
            }
        }
        for (Server master : oldMasters()) {
            if (cluster.replicasOf(master).isEmpty() && (!master.slots().isEmpty() || master.keyCount() > 0)) {
                throw failure(
                        master.name() + " has no replica to fail over to. Configure replicas = 1, call addReplica(..),"
                                + " or enable persistence and use restartAs(..)");
            }
        }
    }

    private List<Server> oldMasters() {
        return cluster.masters().stream().filter(this::isOld).toList();
    }

    private boolean isOld(Server node) {
        return node.version() != version;
    }

    /** Returns the masters that still need a failover. */
    public List<Server> oldMastersWithReplicas() {
        return oldMasters().stream()
                .filter(master -> !cluster.replicasOf(master).isEmpty())
                .toList();
    }

    /** Restarts the replicas of another version one at a time, and waits until each is in sync. */
    public void upgradeReplicas() {
        cluster.replicas().forEach(this::upgradeReplica);
    }

    private void upgradeReplica(Server replica) {
        if (!isOld(replica)) {
            return;
        }
        Server master = replica.master()
                .filter(Server::isRunning)
                .orElseThrow(() -> failure(replica.name() + " is not the replica of a running master"));
        ServerVersion old = replica.version();
        long syncLimit = launcher.query(() -> fullSyncs(master)) + MAX_FULL_SYNCS;
        restart(replica);
        await(() -> isInSync(replica, master) || fullSyncs(master) >= syncLimit, STEP_TIMEOUT);
        if (launcher.query(() -> isInSync(replica, master))) {
            return;
        }
        if (!replica.isMaster()) {
            // A clean shutdown could save a file that the old version cannot read.
            launcher.lifecycle().crash(replica.managedNode());
            replica.restartAs(old);
            await(() -> isInSync(replica, master), STEP_TIMEOUT);
        }
        throw failure(replica.name() + " cannot replicate from " + master.name() + " ("
                + master.version().id()
                + "): the full synchronisation did not complete. Either " + version.id()
                + " cannot load that master's snapshots, or a fault interrupted it. " + replica.name()
                + " now runs " + replica.version().id() + ", and " + master.name() + " is unchanged\n"
                + cluster.summary());
    }

    /** Restarts a node as the new version, or as its old version if it cannot read its files. */
    private void restart(Server node) {
        try {
            node.restartAs(version);
        } catch (StartFailedException e) {
            node.restart();
            throw failure(node.name() + " runs " + node.version().id() + " again, because " + e.getMessage(), e);
        }
    }

    private static long fullSyncs(Server master) {
        return master.isRunning() ? master.inspector().fullSyncs() : 0;
    }

    /** Clients do not see a replica before its offset is above 0. */
    private static boolean isInSync(Server replica, Server master) {
        return replica.isLinkedTo(master) && replica.replicationOffset() > 0 && replica.isClusterOk();
    }

    /** Promotes an upgraded replica with {@code CLUSTER FAILOVER}, which pauses writes until it has caught up. */
    public void failOver(Server master) {
        List<Server> replicas = cluster.replicasOf(master);
        replicas.forEach(this::upgradeReplica);
        Server successor =
                replicas.stream().findFirst().orElseThrow(() -> failure(master.name() + " has no running replica"));
        require(successor.name() + " is in sync with " + master.name(), () -> isInSync(successor, master));
        require(successor.name() + " has reconnected to the cluster bus", () -> isConnected(successor));
        for (int attempt = 0; !successor.isMaster(); attempt++) {
            if (attempt == MAX_FAILOVER_ATTEMPTS) {
                throw failure(successor.name() + " did not replace " + master.name() + " in " + attempt
                        + " manual failovers\n" + cluster.summary());
            }
            requireAllWrites(successor, master);
            var _ = successor.administer("CLUSTER", "FAILOVER");
            await(successor::isMaster, FAILOVER_TIMEOUT);
        }
        require(
                master.name() + " is a replica of " + successor.name(),
                () -> master.master().orElse(null) == successor);
        InternalCalls.run(launcher::announce); // gossip can take half of the node timeout
        require(
                "all nodes know that " + successor.name() + " has replaced " + master.name(),
                () -> allKnowRoleOf(successor) && allKnowRoleOf(master));
    }

    /** A replica ignores a command that its version lacks, and its offset still catches up. */
    private void requireAllWrites(Server replica, Server master) {
        long failed =
                launcher.query(() -> replica.isRunning() ? replica.inspector().failedPropagations() : 0);
        if (failed > 0) {
            throw failure(
                    "promoting " + replica.name() + " (" + replica.version().id() + ") would lose writes, because it"
                            + " could not execute " + failed + " replicated command(s) of " + master.name() + " ("
                            + master.version().id() + ")\n" + cluster.summary());
        }
    }

    /** A vote is lost if the voter has no link to the candidate yet, and the next election is a minute later. */
    private boolean isConnected(Server node) {
        return node.isRunning()
                && cluster.runningNodes().stream()
                        .allMatch(other -> other.inspector().hasBusLinksWith(node.id())
                                && node.inspector().hasBusLinksWith(other.id()));
    }

    private boolean allKnowRoleOf(Server node) {
        return node.isRunning()
                && cluster.runningNodes().stream()
                        .allMatch(other -> other.inspector().knowsRoleOf(node.inspector()));
    }

    /** Restarts the masters that have neither slots nor keys, and therefore need no failover. */
    public void upgradeEmptyMasters() {
        for (Server master : oldMasters()) {
            if (!master.slots().isEmpty() || master.keyCount() > 0) {
                throw failure(master.name() + " became a master during the upgrade. Repeat the call");
            }
            restart(master);
            require(master.name() + " has rejoined the cluster", master::isClusterOk);
        }
    }

    private void require(String description, BooleanSupplier condition) {
        if (!await(condition, STEP_TIMEOUT)) {
            throw failure("timed out after " + Durations.format(STEP_TIMEOUT) + " waiting until " + description + "\n"
                    + cluster.summary());
        }
    }

    private boolean await(BooleanSupplier condition, Duration timeout) {
        return cluster.await().atMost(timeout).tryUntil(condition);
    }

    private ClusterjarException failure(String reason) {
        return failure(reason, null);
    }

    private ClusterjarException failure(String reason, @Nullable Throwable cause) {
        return new ClusterjarException("Cannot upgrade to " + version.id() + ": " + reason, cause);
    }
}
