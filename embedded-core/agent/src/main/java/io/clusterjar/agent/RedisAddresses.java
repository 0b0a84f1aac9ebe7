package io.clusterjar.agent;

import java.util.List;
import java.util.Optional;

/**
 * The settings that a client needs to connect to the simulated deployment. They do not change during a run.
 *
 * <p>Do not implement or extend this interface. Later versions may add methods.
 *
 * @since 0.1.0
 */
public interface RedisAddresses {
    /** Returns the kind of deployment. */
    DeploymentType type();

    /** Returns the addresses, each as {@code host:port}: the cluster's nodes, the sentinels, or the master. */
    List<String> nodes();

    /** Returns the name of the master that the sentinels monitor, or empty without sentinels. */
    Optional<String> masterName();

    /** Returns the password of the Redis nodes, if they require one. */
    Optional<String> password();
}
