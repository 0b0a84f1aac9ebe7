package io.clusterjar.spring;

import io.clusterjar.Backstage;
import io.clusterjar.RedisDeployment;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * As whom an application comes in.
 *
 * @param user null for the one that everybody is at first
 * @param password empty for none
 */
record Login(@Nullable String user, String password) {
    private static final String FIRST_USER = "default";

    /**
     * The application's own user and password, if the deployment has such a user; else what the deployment asks of
     * everybody: the application may be configured for users of other servers.
     */
    static Login of(RedisDeployment deployment, ConfigurableEnvironment environment) {
        String user = RedisProperties.told(environment, "username");
        return user.isEmpty()
                        || user.equals(FIRST_USER)
                        || Backstage.administer(deployment.node(0), "ACL", "GETUSER", user) == null
                ? new Login(null, deployment.password())
                : new Login(user, RedisProperties.told(environment, "password"));
    }
}
