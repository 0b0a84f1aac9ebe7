package io.clusterjar.simulation.plan;

import io.clusterjar.Backstage;
import io.clusterjar.ClusterNode;
import io.clusterjar.Fault;
import io.clusterjar.RedisDeployment;
import io.clusterjar.RedisErrorException;
import io.clusterjar.launch.Launcher;
import io.clusterjar.persistence.FaultyDisk;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * A fault that takes an operator to mend, and some time: once it is closed he tries again and again, as far as the
 * cluster lets him, until all is done. Until then it is in force.
 */
final class Errand implements Fault {
    private static final Duration PERIOD = Duration.ofMillis(500);

    private final RedisDeployment deployment;
    private final String description;
    private final BooleanSupplier attempt;
    private boolean begun;
    private volatile boolean done;

    /** @param attempt does what can be done now, and says whether that was all; called while all nodes stand still */
    Errand(RedisDeployment deployment, String description, BooleanSupplier attempt) {
        this.deployment = deployment;
        this.description = description;
        this.attempt = attempt;
    }

    /** Orders something of a node that runs; whether it obeyed. */
    static boolean orders(ClusterNode node, String... words) {
        try {
            var unused = Backstage.administer(node, words);
            return true;
        } catch (RedisErrorException refused) {
            node.deployment()
                    .timeline()
                    .note(node.name() + " refuses " + String.join(" ", words) + ": " + refused.getMessage());
            return false;
        } catch (FaultyDisk.DiskFailure ended) {
            return false; // it could not write down what it was told, and ends
        }
    }

    @Override
    public void close() {
        Backstage.of(deployment, Launcher.class).ifOpen(() -> {
            if (!begun) {
                begun = true;
                attempt();
            }
        });
    }

    private void attempt() {
        done = attempt.getAsBoolean();
        if (!done) {
            Backstage.of(deployment, Launcher.class).after(PERIOD, this::attempt);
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
