package io.clusterjar.spring;

import io.clusterjar.RedisDeployment;
import io.clusterjar.internal.Internals;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * The credentials that the application uses.
 *
 * @param user null for the default user
 * @param password empty for none
 */
record ClientCredentials(@Nullable String user, String password) {
    private static final String DEFAULT_USER = "default";

    /** Returns the application's credentials if the deployment defines that user, or else those of the default user. */
    static ClientCredentials of(RedisDeployment deployment, ConfigurableEnvironment environment) {
        String user = ConnectionProperties.property(environment, "username");
        return user.isEmpty()
                        || user.equals(DEFAULT_USER)
                        || Internals.administer(deployment.node(0), "ACL", "GETUSER", user) == null
                ? new ClientCredentials(null, deployment.password())
                : new ClientCredentials(user, ConnectionProperties.property(environment, "password"));
    }
}
