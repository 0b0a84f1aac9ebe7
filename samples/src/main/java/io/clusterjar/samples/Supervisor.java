package io.clusterjar.samples;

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
final class Supervisor {
    private final RedisDeployment deployment;
    private final int restartSeconds;
    private final PrintStream out;
    private final Map<ServerNode, Integer> secondsDown = new HashMap<>();

    Supervisor(RedisDeployment deployment, int restartSeconds, PrintStream out) {
        this.deployment = deployment;
        this.restartSeconds = restartSeconds;
        this.out = out;
    }

    /** Checks the nodes every second until {@code interrupted} is counted down or the deployment is closed. */
    void watch(CountDownLatch interrupted) throws InterruptedException {
        while (!interrupted.await(1, TimeUnit.SECONDS)) {
            try {
                deployment.servers().forEach(this::check);
            } catch (DeploymentClosedException e) {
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
