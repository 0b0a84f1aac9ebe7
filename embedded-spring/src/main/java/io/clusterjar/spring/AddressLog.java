package io.clusterjar.spring;

import io.clusterjar.RedisDeployment;
import io.clusterjar.frameworks.ConnectionInfo;
import io.clusterjar.frameworks.DeploymentMode;
import io.clusterjar.frameworks.Loggers;
import io.clusterjar.frameworks.SeedAddress;
import java.lang.System.Logger.Level;

/** Logs what a developer needs to connect {@code redis-cli} to a deployment, except passwords. */
final class AddressLog {
    private AddressLog() {}

    static void write(RedisDeployment deployment) {
        ConnectionInfo info = ConnectionInfo.of(deployment);
        StringBuilder line = new StringBuilder(info.mode() == DeploymentMode.CLUSTER ? "Redis Cluster" : "Redis")
                .append(" started on ")
                .append(String.join(", ", deployment.addresses()));
        if (info.mode() == DeploymentMode.SENTINEL) {
            line.append("; sentinels of ")
                    .append(String.join(", ", info.masterNames()))
                    .append(" on ")
                    .append(SeedAddress.join(", ", info.sentinels()));
        }
        deployment.stableEndpoints().forEach(endpoint -> line.append("; ").append(endpoint));
        if (!deployment.password().isEmpty()) {
            line.append("; password required");
        }
        if (deployment.usesTls()) {
            line.append("; TLS with CA certificate ").append(deployment.tls().caCertificate());
        }
        Loggers.of("io.clusterjar.spring").log(Level.INFO, line.toString());
    }
}
