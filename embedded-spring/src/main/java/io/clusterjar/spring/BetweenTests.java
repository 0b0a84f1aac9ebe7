package io.clusterjar.spring;

import io.clusterjar.RedisDeployment;

/**
 * The cleanup that runs before each test method and its {@code @BeforeEach} methods. Classes that differ only in this
 * setting share one context and deployment.
 *
 * <p>After a test with a fault, {@link #EMPTY} and {@link #RESET} also reconnect the application's clients and
 * listeners, and also run before and after a class. Both delete the consumer groups that are not in the initial data.
 *
 * <h2>What a cleanup reconnects</h2>
 *
 * The cleanup covers the connection factory, template, {@code RedissonClient} and listener container beans, including
 * reactive ones. A container can also be in a field of a bean, if it is there when the bean is initialised. After a
 * test with a fault, each recovers as follows:
 *
 * <ul>
 *   <li><b>Lettuce:</b> Reloads the topology, reconnects without its delay and subscribes again. Spring's pools discard
 *       their idle connections. A shared connection is replaced only if its options forbid a reconnect. Pops and group
 *       reads end early if they have a timeout and began after the fault, or if Lettuce has given them up. Under
 *       Sentinel, a topology refresh that the earlier test has caused is cancelled.
 *   <li><b>Jedis:</b> Discards idle connections, and reloads the slots or the master. A single {@code Jedis}
 *       reconnects.
 *   <li><b>Redisson:</b> Scans the topology at once. The cleanup waits until it has reconnected, which can take
 *       seconds. It also waits up to ten seconds until Redisson gives up a poll that it has lost in the fault.
 *   <li><b>{@code RedisMessageListenerContainer}:</b> Is subscribed. With Jedis, the cleanup waits for its
 *       {@code recoveryInterval}, 5s by default.
 *   <li><b>{@code StreamMessageListenerContainer}, or a {@code Subscription} bean:</b> Ends the current polls, and
 *       restarts the listeners that an error has cancelled, unless the application has removed or replaced them. A
 *       replacement is a newer listener of the same stream and group. A listener that a clock jump has moved into the
 *       future continues from the present. After a fault before the context's first cleanup, every cancelled listener
 *       counts as failed. So does a listener that is cancelled during a poll that began before that cleanup.
 * </ul>
 *
 * <p>A failover, a slot move, {@code CLIENT KILL}, {@code CLIENT PAUSE} or a blocked pop that Lettuce has given up counts
 * as a fault here. After other tests, the connections stay as they are. No setting of a client changes, so within a test
 * it behaves as in production.
 *
 * <p>A Redisson client, even one that is not a bean, loads the scripts again that the nodes have lost, unless it
 * connects through a network proxy or to a second {@code bind} address such as {@code ::1}.
 *
 * <p>The address of another server can be a network proxy for the deployment. After a fault, the cleanup therefore
 * tests its connections with a {@code PING}, or a repeated {@code SUBSCRIBE} with Jedis, and repairs the broken ones.
 *
 * <p>Every cleanup ends the last poll of a stream listener that the application has cancelled, removed or stopped. Other
 * polls of that stream time out with it. A listener that fails in the test that added it is not restarted. If an error
 * handler throws after a failed read, the listener's thread ends as in Spring, but its executor gets the exception as
 * the cause of an {@code ExecutionException}.
 *
 * <p>These stream listeners need a change to the application:
 *
 * <ul>
 *   <li>If you replace a failed listener in a new container that no bean or field of a bean holds, both run. Stop the
 *       old container.
 *   <li>A new listener with the same consumer and handler class as one that a cleanup has restarted ends the restarted
 *       one. Give each listener its own consumer name.
 *   <li>A listener that you cancel after an error has ended it restarts, because Spring does not record that call. Call
 *       {@code container.remove(..)}.
 * </ul>
 *
 * <p>The faults of earlier tests are also removed before {@code @BeforeAll} methods, and before Spring Boot 4 restarts
 * the beans of a cached context. They are still active in {@code @AfterEach} and {@code @AfterAll}.
 *
 * <p>If the version of a library lacks a private field that the cleanup reads, a warning names the bean, and the next
 * test runs. The property {@code clusterjar.recover-clients=false} turns the recovery of clients and listeners off.
 *
 * <p>On real servers, a cleanup does not cover {@code CLIENT KILL}, or the writes that a client resends when it
 * reconnects; use the client once more in that test. If a library loses a subscription, a warning names the
 * channel.
 *
 * <h2>What a cleanup does not repair</h2>
 *
 * <ul>
 *   <li>A kept Lettuce connection without {@code autoReconnect}, or one that Spring Boot 4 closes when it pauses a
 *       cached context. Get a connection for each use.
 *   <li>A subscription of Lettuce without {@code autoReconnect}. Add {@code @DirtiesContext} to the tests with faults.
 *   <li>A reactive stream that has ended with an error, or a sharded subscription whose slot has moved. Subscribe in
 *       each test.
 *   <li>A listener container that is wrapped in your own Java proxy, or created after its bean. Make it a bean.
 *   <li>A message listener behind predixy after a power loss.
 *   <li>With Spring Boot 4.0, a {@code StreamMessageListenerContainer} bean, which Spring stops between test classes.
 *       Set {@code autoStartup(true)} in its options.
 *   <li>A poll of seven seconds or more that Redisson has lost in a long fault, and on real servers a pop that Lettuce
 *       has given up. Use a shorter poll.
 *   <li>A Jedis pool that blocking consumers exhaust, so that a subscriber cannot reconnect. Raise {@code max-active}.
 *   <li>Redisson's scripts, if it connects through a network proxy or to a second {@code bind} address. Call
 *       {@code setUseScriptCache(false)}.
 *   <li>The local cache of Redisson's {@code RLocalCachedMap}. Call {@code getCachedMap().clear()} in
 *       {@code @AfterEach}; {@code clearLocalCache()} throws while a fault is active.
 * </ul>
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
     *
     * <p>Pending changes of stable endpoints are applied, and a {@code CLIENT PAUSE} of an embedded node ends. A
     * cluster replica that still follows a demoted master is attached to the new one.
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
