package io.clusterjar.cli.up;

import io.clusterjar.RedisDeployment;
import io.clusterjar.control.ControlServer;
import io.clusterjar.frameworks.ConnectionInfo;
import io.clusterjar.frameworks.SeedAddress;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The variables that {@code up -- COMMAND} sets. Those for clients start with {@code REDIS_}, because Spring Boot would
 * bind a {@code CLUSTERJAR_PORT} to the property that configures another embedded deployment.
 */
final class CommandEnvironment {
    private CommandEnvironment() {}

    /** Adds the variables. Those of a named deployment also get a prefix, so that a nested one does not hide them. */
    static void addTo(
            Map<String, String> environment, RedisDeployment deployment, ControlServer server, @Nullable String name) {
        environment.put("CLUSTERJAR_URL", server.uri().toString());
        environment.put("CLUSTERJAR_TOKEN", server.token());
        environment.remove("CLUSTERJAR_NAME"); // a nested 'up' would claim the same name
        ConnectionInfo connection = ConnectionInfo.of(deployment);
        SeedAddress first = connection.seeds().getFirst();
        Map<String, String> variables = Map.of(
                "REDIS_URL", deployment.uri(),
                "REDIS_HOST", first.host(),
                "REDIS_PORT", Integer.toString(first.port()),
                "REDIS_NODES", String.join(",", deployment.addresses()),
                "REDIS_SENTINELS", SeedAddress.join(",", connection.sentinels()),
                "REDIS_CA_FILE",
                        deployment.usesTls() ? deployment.tls().caCertificate().toString() : "");
        set(environment, "", variables);
        if (name != null) {
            set(environment, name.toUpperCase(Locale.ROOT).replace('-', '_') + "_", variables);
        }
    }

    /** An inherited value that does not apply to this deployment is removed. */
    private static void set(Map<String, String> environment, String prefix, Map<String, String> variables) {
        variables.forEach((name, value) -> {
            if (value.isEmpty()) {
                environment.remove(prefix + name);
            } else {
                environment.put(prefix + name, value);
            }
        });
    }
}
