package io.clusterjar.spring;

import io.clusterjar.Backstage;
import io.clusterjar.RedisDeployment;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * The credentials that the application uses.
 *
 * @param user null for the default user
 * @param password empty for none
 */
record Login(@Nullable String user, String password) {
    private static final String FIRST_USER = "default";

    /** Returns the application's credentials if the deployment defines that user, or else those of the default user. */
    static Login of(RedisDeployment deployment, ConfigurableEnvironment environment) {
        String user = RedisProperties.told(environment, "username");
        return user.isEmpty()
                        || user.equals(FIRST_USER)
                        || Backstage.administer(deployment.node(0), "ACL", "GETUSER", user) == null
                ? new Login(null, deployment.password())
                : new Login(user, RedisProperties.told(environment, "password"));
    }
}
