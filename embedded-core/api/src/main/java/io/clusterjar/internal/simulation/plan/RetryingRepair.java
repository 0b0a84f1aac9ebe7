package io.clusterjar.internal.simulation.plan;

import io.clusterjar.ClusterNode;
import io.clusterjar.Fault;
import io.clusterjar.RedisDeployment;
import io.clusterjar.RedisErrorException;
import io.clusterjar.internal.Internals;
import io.clusterjar.runtime.disk.FaultyDisk;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** A fault whose repair takes time. After it is closed, it retries the repair and stays active until that succeeds. */
public final class RetryingRepair implements Fault {
    private static final Duration PERIOD = Duration.ofMillis(500);

    private final RedisDeployment deployment;
    private final String description;
    private final BooleanSupplier attempt;
    private boolean started;
    private volatile boolean done;

    /** @param attempt makes progress and returns true when finished; called while no node is executing */
    public RetryingRepair(RedisDeployment deployment, String description, BooleanSupplier attempt) {
        this.deployment = deployment;
        this.description = description;
        this.attempt = attempt;
    }

    /** Sends an administrative command to a running node, and returns true if it succeeded. */
    public static boolean tryCommand(ClusterNode node, String... args) {
        try {
            var unused = Internals.administer(node, args);
            return true;
        } catch (RedisErrorException e) {
            node.deployment()
                    .timeline()
                    .note(node.name() + " rejected " + String.join(" ", args) + ": " + e.getMessage());
            return false;
        } catch (FaultyDisk.InjectedDiskException e) {
            return false; // the node could not persist the change and exits
        }
    }

    @Override
    public void close() {
        Internals.launcher(deployment).ifOpen(() -> {
            if (!started) {
                started = true;
                attempt();
            }
        });
    }

    private void attempt() {
        done = attempt.getAsBoolean();
        if (!done) {
            Internals.chaos(deployment).scheduleRepair(PERIOD, this::attempt, () -> done = true);
        }
    }

    @Override
    public boolean isActive() {
        return !done;
    }

    @Override
    public String description() {
        return description;
    }
}
