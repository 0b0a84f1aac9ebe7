package io.clusterjar.spring;

/** What the application's Redis client is told where the application itself says nothing. */
public enum ClientDefaults {
    /** Nothing: the client is as it is in production, and gets over a fail-over, or does not, as it would there. */
    NONE,

    /**
     * What makes a client fit for tests that are about other things than the client. These stand behind everything that
     * the application says itself, the tests' properties included:
     *
     * <pre>{@code
     * spring.data.redis.timeout=3s
     * spring.data.redis.connect-timeout=2s
     * spring.data.redis.lettuce.cluster.refresh.period=1s
     * }</pre>
     *
     * Lettuce then looks for new masters each second, in real time, and what it has sent to a node that is gone fails
     * when the timeout is over. Customizers that run before the application's own make it send the commands queued for
     * a crashed master to its successor.
     */
    GENTLE
}
