package io.clusterjar.samples;

import io.clusterjar.RedisDeployment;
import io.clusterjar.ServerNode;
import io.clusterjar.StableEndpoint;
import io.clusterjar.cli.deployment.AddressListing;
import io.clusterjar.cli.deployment.DeploymentLauncher;
import io.clusterjar.cli.deployment.DeploymentOptions;
import io.clusterjar.cli.deployment.Supervisor;
import io.clusterjar.cli.support.ShutdownGuard;
import java.io.PrintStream;
import java.util.concurrent.CountDownLatch;

/** The {@code serve} command: runs a deployment on fixed ports until interrupted. */
final class ServeCommand {
    private ServeCommand() {}

    /**
     * Starts the deployment, prints its addresses, and blocks until {@code interrupted} is counted down or the JVM
     * exits. All ports are released on return.
     */
    static void serve(DeploymentOptions options, PrintStream out, CountDownLatch interrupted) {
        try (ShutdownGuard guard = ShutdownGuard.install(interrupted);
                RedisDeployment deployment = new DeploymentLauncher(options, builder -> {}).start()) {
            out.print(describe(deployment));
            out.flush();
            Integer restartSeconds = options.getRestartSeconds();
            if (restartSeconds != null) {
                new Supervisor(deployment, restartSeconds, out).watch(interrupted);
            }
            guard.awaitStop();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static String describe(RedisDeployment deployment) {
        StringBuilder text = new StringBuilder();
        for (ServerNode server : AddressListing.servers(deployment)) {
            text.append(server.address() + "  " + AddressListing.role(server) + "\n");
        }
        for (StableEndpoint endpoint : deployment.stableEndpoints()) {
            text.append(endpoint.address() + "  " + endpoint.name() + "\n");
        }
        return text + "\nConnect with:  "
                + AddressListing.redisCli(deployment, !deployment.password().isEmpty()) + "\nPress Ctrl-C to stop.\n";
    }
}
