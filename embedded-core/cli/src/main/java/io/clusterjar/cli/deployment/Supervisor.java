package io.clusterjar.cli.deployment;

import static java.util.Objects.requireNonNull;

import io.clusterjar.DeploymentClosedException;
import io.clusterjar.NodeState;
import io.clusterjar.RedisDeployment;
import io.clusterjar.ServerNode;
import io.clusterjar.StartFailedException;
import java.io.PrintStream;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Restarts crashed nodes after a delay, like a service manager. */
public final class Supervisor {
    private final RedisDeployment deployment;
    private final int restartSeconds;
    private final PrintStream out;
    private final Map<ServerNode, Integer> secondsDown = new HashMap<>();

    /** Creates a supervisor that reports each restart to {@code out}. */
    public Supervisor(RedisDeployment deployment, int restartSeconds, PrintStream out) {
        this.deployment = requireNonNull(deployment, "deployment");
        this.restartSeconds = restartSeconds;
        this.out = requireNonNull(out, "out");
    }

    /** Checks the nodes every second until {@code interrupted} is counted down or the deployment is closed. */
    public void watch(CountDownLatch interrupted) throws InterruptedException {
        requireNonNull(interrupted, "interrupted");
        while (!interrupted.await(1, TimeUnit.SECONDS)) {
            try {
                deployment.servers().forEach(this::check);
            } catch (DeploymentClosedException _) {
                return; // the JVM is shutting down
            }
        }
    }

    private void check(ServerNode node) {
        if (node.state() != NodeState.DOWN) {
            secondsDown.remove(node);
        } else if (secondsDown.merge(node, 1, Integer::sum) >= restartSeconds) {
            secondsDown.remove(node);
            out.println(node.address() + "  " + restart(node));
            out.flush();
        }
    }

    private static String restart(ServerNode node) {
        try {
            node.restart();
            return "was down and has been restarted";
        } catch (StartFailedException e) {
            return "is down and failed to restart: " + e.getMessage();
        }
    }
}
