package io.clusterjar.frameworks;

import io.clusterjar.ClusterNode;
import io.clusterjar.RedisDeployment;
import io.clusterjar.access.Handles;
import org.jspecify.annotations.Nullable;

/**
 * The credentials that a client uses.
 *
 * @param user null for the default user
 * @param password empty for none
 */
public record ClientCredentials(@Nullable String user, String password) {
    private static final String DEFAULT_USER = "default";

    /** Returns the credentials for settings in which null and an empty string both mean none. */
    public static ClientCredentials of(@Nullable String user, @Nullable String password) {
        return new ClientCredentials(user == null || user.isEmpty() ? null : user, password == null ? "" : password);
    }

    /**
     * Returns these credentials if the deployment defines their user, or else the deployment's own. Those never replace
     * a login if they would bypass the users of a loaded file. They do replace a password of the same user that is a
     * placeholder, which only production can resolve.
     */
    public ClientCredentials validIn(RedisDeployment deployment) {
        boolean lacksPassword = password.contains("${") && deployment.username().equals(user);
        return (isDefinedIn(deployment) && !lacksPassword) || LoadedNames.usesAddedUser(deployment)
                ? this
                : of(deployment.username(), deployment.password());
    }

    /** Returns true if these credentials name an ACL user of the deployment, other than the default user. */
    public boolean isDefinedIn(RedisDeployment deployment) {
        String name = user;
        if (name == null || name.equals(DEFAULT_USER)) {
            return false;
        }
        // A lazy bean can be created while nodes are down.
        ClusterNode node = deployment.nodes().stream()
                .filter(ClusterNode::isRunning)
                .findFirst()
                .orElse(null);
        return node == null || Handles.server(node).administer("ACL", "GETUSER", name) != null;
    }

    public @Nullable String passwordOrNull() {
        return password.isEmpty() ? null : password;
    }
}
