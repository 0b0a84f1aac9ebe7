package io.clusterjar.internal.fault;

import io.clusterjar.Fault;
import io.clusterjar.RedisErrorException;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.internal.fault.spec.FaultValue;
import io.clusterjar.runtime.disk.FaultyDisk;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** A fault whose repair takes time. After it is closed, it retries the repair and stays active until that succeeds. */
final class RetryingRepair implements Fault {
    private static final Duration PERIOD = Duration.ofMillis(500);

    private final Deployment deployment;
    private final FaultValue fault;
    private final BooleanSupplier attempt;
    private boolean started;
    private volatile boolean done;

    /** @param attempt makes progress and returns true when finished; called while no node is executing */
    RetryingRepair(Deployment deployment, FaultValue fault, BooleanSupplier attempt) {
        this.deployment = deployment;
        this.fault = fault;
        this.attempt = attempt;
    }

    /** Sends an administrative command to a running node, and returns true if it succeeded. */
    static boolean tryCommand(Server node, String... args) {
        try {
            var _ = node.administer(args);
            return true;
        } catch (RedisErrorException e) {
            node.deployment().note(node.name() + " rejected " + String.join(" ", args) + ": " + e.getMessage());
            return false;
        } catch (FaultyDisk.InjectedDiskException _) {
            return false; // the node could not persist the change and exits
        }
    }

    @Override
    public void close() {
        deployment.launcher().ifOpen(() -> {
            if (!started) {
                started = true;
                attempt();
            }
        });
    }

    private void attempt() {
        done = attempt.getAsBoolean();
        if (!done) {
            deployment.chaos().scheduleRepair(PERIOD, this::attempt, () -> done = true);
        }
    }

    @Override
    public boolean isActive() {
        return !done;
    }

    @Override
    public String description() {
        return fault.toString();
    }
}
