package io.clusterjar.spring;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RedisDeployment;
import java.lang.System.Logger.Level;

/** Logs what a developer needs to connect {@code redis-cli} to a deployment, except passwords. */
final class AddressLog {
    private AddressLog() {}

    static void write(RedisDeployment deployment) {
        StringBuilder line = new StringBuilder(deployment instanceof EmbeddedCluster ? "Redis Cluster" : "Redis")
                .append(" started on ")
                .append(String.join(", ", deployment.addresses()));
        if (deployment instanceof EmbeddedSentinel redis) {
            line.append("; sentinels of ")
                    .append(String.join(", ", redis.masterNames()))
                    .append(" on ")
                    .append(String.join(", ", redis.sentinelAddresses()));
        }
        deployment.stableEndpoints().forEach(endpoint -> line.append("; ").append(endpoint));
        if (!deployment.password().isEmpty()) {
            line.append("; password required");
        }
        if (deployment.usesTls()) {
            line.append("; TLS with CA certificate ").append(deployment.tls().caCertificate());
        }
        System.getLogger("io.clusterjar.spring").log(Level.INFO, line.toString());
    }
}
