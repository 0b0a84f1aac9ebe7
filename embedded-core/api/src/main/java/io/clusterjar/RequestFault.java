package io.clusterjar;

/**
 * A fault that affects matching requests, created through {@link RedisDeployment#when}. It is active until it is closed
 * or the network is healed. Closing it does not restart nodes that it has crashed.
 *
 * @since 0.1.0
 */
public interface RequestFault extends Fault {
    /** Returns the number of matching requests so far, including those that {@code nth} or {@code first} excluded. */
    long matched();

    /** Returns the number of requests to which the fault was applied. */
    long acted();
}
