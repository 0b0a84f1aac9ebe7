package io.clusterjar.spring;

import io.clusterjar.RedisDeployment;

/**
 * The cleanup that runs before each test method and its {@code @BeforeEach} methods. Classes that differ only in this
 * setting share one context and deployment.
 *
 * <p>After a test with a fault, {@link #EMPTY} and {@link #RESET} also reconnect the application's clients and
 * listeners, and also run before and after a class. Both delete the consumer groups that are not in the initial data.
 *
 * @since 0.1.0
 */
public enum BetweenTests {
    /** No cleanup. Data, faults and roles carry over from the previous test. */
    KEEP,

    /**
     * Heals all faults, advances the clock until the nodes converge, and replaces all keys with the initial data, if
     * any. Discards the recorded requests, the fault history and the timeline, and returns the clocks to the JVM's time as
     * {@link RedisDeployment#reset()} does. Roles, configuration and Search indexes are kept, but a node that
     * has restarted has lost its {@code CONFIG SET} values. Falls back to {@link #RESET} on external servers, if the
     * nodes do not converge, and if {@code FLUSHALL} fails, for example because of
     * {@code min-replicas-to-write} or {@code rename-command}.
     */
    EMPTY,

    /**
     * Restores the initial state with {@link RedisDeployment#reset()}. This also discards what the application set up
     * at startup, such as the {@code notify-keyspace-events} value that Spring Session needs. In
     * that case, set {@code config = "notify-keyspace-events=Egx"}. External servers keep their
     * keys unless {@link io.clusterjar.ExternalData} allows flushing. The Search indexes that existed before the
     * context's first test are created again.
     */
    RESET
}
