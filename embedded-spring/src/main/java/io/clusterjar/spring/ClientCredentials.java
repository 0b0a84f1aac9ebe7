package io.clusterjar.spring;

import io.clusterjar.EmbeddedSentinel;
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

    /** Returns the application's credentials if the deployment defines that user, or else the deployment's own. */
    static ClientCredentials of(RedisDeployment deployment, ConfigurableEnvironment environment) {
        String user = ConnectionProperties.property(environment, "username");
        return user.isEmpty()
                        || user.equals(DEFAULT_USER)
                        || Internals.administer(deployment.node(0), "ACL", "GETUSER", user) == null
                ? of(deployment.username(), deployment.password())
                : new ClientCredentials(user, ConnectionProperties.property(environment, "password"));
    }

    /** Returns the credentials for the sentinels. */
    static ClientCredentials ofSentinels(EmbeddedSentinel redis) {
        return of(redis.sentinelUsername(), redis.sentinelPassword());
    }

    private static ClientCredentials of(String username, String password) {
        return new ClientCredentials(username.isEmpty() ? null : username, password);
    }
}
