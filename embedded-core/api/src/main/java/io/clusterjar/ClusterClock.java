package io.clusterjar;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.function.BooleanSupplier;

/**
 * The clock of a deployment. It drives TTLs, blocking-command timeouts, failure detection, elections, replication
 * timeouts and network latency.
 *
 * <pre>{@code
 * cluster.clock().advance(Duration.ofMinutes(30)); // keys with a shorter TTL have expired
 * }</pre>
 *
 * <p>By default the clock follows real time. It affects only the clients that use {@link #lettuceResources}: a Jedis
 * socket timeout always passes in real time. Thread-safe.
 *
 * <p>A stall of the JVM, such as a garbage collection or a breakpoint, counts for TTLs but not for failure detection.
 *
 * <p>During the first two seconds of a script, cluster time passes no faster than real time. Advancing or speeding up
 * the clock therefore does not make an ordinary script busy.
 *
 * <h2>Skipping idle time</h2>
 *
 * {@link #advance} runs every heartbeat until the deployment has settled: nothing has changed for longer than its
 * timeouts. That takes 73 seconds for a cluster with replicas and the defaults. It then jumps to the next deadline,
 * such as the expiry of a key. A deadline costs about 10 seconds of heartbeats, so closer deadlines leave nothing to
 * skip. Commands that can affect heartbeats, such as {@code CONFIG SET}, restart the settling. In these cases,
 * {@code advance} runs every heartbeat:
 *
 * <ul>
 *   <li><b>Configuration:</b> {@code skipIdleTime(false)}; two threads that advance at once; a stepped deployment with
 *       a simulated client.
 *   <li><b>Link faults:</b> Jitter, {@code loss}, {@code flaky}, {@code bandwidth}, {@code slice}, {@code closeAfter}
 *       and bus message faults, on any link.
 *   <li><b>Unacknowledged data:</b> Until TCP gives up on a black-holed connection, which takes up to 15 minutes.
 *   <li><b>Real servers:</b> A master, replica or cluster node outside the deployment, or attempts to connect to one.
 *   <li><b>Work in progress:</b> Sync, save, AOF rewrite, loading, script, {@code DEBUG SLEEP}, {@code MIGRATE}, atomic
 *       slot migration, handshake, election, failover, TILT, eviction.
 *   <li><b>Frequent requests or API calls:</b> So many during the advance that the nodes are never idle for two seconds
 *       of cluster time.
 *   <li><b>Clients that see heartbeats:</b> Through {@code MONITOR} or Sentinel's hello channel.
 *   <li><b>Proxies:</b> A request that waits for a server, including a blocking command; predixy in front of a cluster,
 *       or of sentinels, with a {@code timeout} other than 0.
 *   <li><b>Request faults and journals:</b> A fault that matches heartbeats of sentinels or predixy, such as
 *       {@code PING} or {@code INFO}; an open journal that records them.
 * </ul>
 *
 * <p>These values can differ from those of a run with {@code skipIdleTime(false)}:
 *
 * <ul>
 *   <li><b>Counters:</b> Replication offsets, and the statistics of commands, connections, traffic, CPU and errors.
 *   <li><b>Heartbeat times:</b> {@code ping-sent}, {@code pong-recv}, and the ages that Sentinel reports.
 *   <li><b>Random delays:</b> A later election and the first reconnect, within their usual range.
 *   <li><b>Resynchronisation:</b> Sentinel's hello messages count with an estimated size, which matters if an outage
 *       nearly fills the backlog.
 *   <li><b>Expiry:</b> With more than 20 volatile keys, a master deletes each on time and in order, instead of by
 *       sampling, until 20 seconds after the advance.
 * </ul>
 *
 * <p>{@link Await#fastForward()} and simulations never skip.
 *
 * <h2>Stalls of the JVM</h2>
 *
 * When an event loop is more than 25 ms late, the rest of the delay does not count towards failure detection. It still
 * counts for TTLs, blocking commands, timed faults, manual failovers, {@code await()}, your client's timeouts, real
 * servers and the standalone server. Under {@code speed(..)}, the threshold is at least 5 ms of real time, which can
 * exceed a timeout.
 *
 * <p>A stall postpones the periodic tasks of all nodes equally, so sentinels and replicas do not start their elections
 * together. These tasks include the active expiry of keys that no client reads.
 *
 * <h2>Busy scripts</h2>
 *
 * To test a node that is stuck in a script, send the script from another thread or connection. Then let time pass with
 * {@code fastForward()}, {@code advance(..)} or {@code speed(..)}. The node replies {@code BUSY} after
 * {@code busy-reply-threshold}, and from then on {@code TIME} advances inside the script. As in Redis, sentinels send
 * {@code SCRIPT KILL} and fail the master over, while a busy cluster node keeps replying on the bus.
 *
 * <p>A script cannot pause in a transaction, an in-process call, a coroutine or a callback. There it blocks its event
 * loop and any {@code await()} until it is stopped.
 *
 * @since 0.1.0
 */
public interface ClusterClock {
    /**
     * Returns the cluster time. It starts no earlier than the system time and then follows the monotonic system clock.
     * If the system time jumps by more than a second, for example after an NTP step or a suspend, the cluster time
     * follows within a second. This keeps absolute expiry times correct, as in Redis.
     *
     * <p>The clock ignores such jumps in virtual time, and once it has been advanced, fast-forwarded, frozen or sped
     * up. In real time, {@link RedisDeployment#reset()} returns it to the system time, so it can go back.
     */
    Instant now();

    /**
     * Returns a clock in UTC that shows {@link #now()}, with millisecond precision. Pass it to the code under test.
     *
     * @since 0.1.0
     */
    default Clock asJavaClock() {
        InstantSource source = this::now;
        return source.withZone(ZoneOffset.UTC);
    }

    /**
     * Returns a view of Lettuce's {@code ClientResources} whose command timeouts, handshake timeouts and reconnect
     * delays pass in cluster time.
     *
     * <pre>{@code
     * ClientResources resources = cluster.clock().lettuceResources(ClientResources.create());
     * RedisClusterClient client = RedisClusterClient.create(resources, uri);
     * }</pre>
     *
     * <p>Every advance, including {@link Await#fastForward()}, stops at each of these timers and waits for Lettuce's
     * threads. A command that the node answers therefore does not time out, and an asynchronous retry starts at the
     * instant of the timeout. A long advance runs every reconnect attempt. It fails if a callback blocks one of
     * Lettuce's threads for 30 seconds. {@link #speed(double)} does not wait for clients.
     *
     * <p>An advance waits for an application thread only if {@link Await#inBackground} started it. A command that
     * another thread is just sending can time out before it has left the client.
     *
     * <p>TCP connect timeouts and topology refresh intervals stay in real time. A synchronous call also gives up after
     * its timeout in real time. While the clock is frozen, Lettuce reconnects only during an advance. Before Lettuce
     * 6.5, set {@code TimeoutOptions.enabled()} in the client options.
     *
     * <p>A reset does not affect the timers. Once the deployment is closed, they pass in real time. Shutting down the
     * view shuts down {@code resources}. The view does not support {@code mutate()}.
     *
     * @param <R> {@code io.lettuce.core.resource.ClientResources}, not a class that implements it
     * @throws IllegalArgumentException if {@code resources} has another type
     * @throws IllegalStateException if Lettuce is too old to run its timeouts on a timer; the minimum is 6.6
     * @throws UnsupportedOperationException in virtual time
     * @since 0.1.0
     */
    <R> R lettuceResources(R resources);

    /**
     * Advances the clock as fast as possible and returns when the time has passed. All events that are due run in
     * order, and real clients are served in between. Other threads can use or close the deployment meanwhile.
     *
     * <p>Once the deployment has settled, the clock skips from one observable deadline to the next, such as an expiry
     * or a timeout. The cost therefore depends on what is due, not on the duration. Skipped heartbeats are not counted.
     * {@link DeploymentBuilder#skipIdleTime skipIdleTime(false)} runs every heartbeat.
     *
     * <p>The advance waits only for {@link #lettuceResources} and {@link Await#inBackground}. A subscriber may thus
     * handle an {@code expired} event only when the whole duration has passed. Advance in steps if it reads keys that
     * expire later.
     *
     * @param duration zero to 50 years
     * @throws IllegalArgumentException if more than 120 years would have elapsed since the start, across all resets
     * @throws IllegalStateException if the thread is interrupted or the deployment is closed before the time has passed
     */
    void advance(Duration duration);

    /**
     * Advances the clock like {@link #advance}, but gives up after a limit of real time. The timeline records the time
     * that has passed when the call returns.
     *
     * @param duration zero to 50 years
     * @param realTimeLimit zero to 50 years
     * @return whether the whole duration has passed
     */
    boolean tryAdvance(Duration duration, Duration realTimeLimit);

    /**
     * Advances the clock like {@link #advance}, but stops as soon as a condition is true. It runs every heartbeat,
     * because the condition may depend on the time.
     *
     * @param condition evaluated after each event; must not block
     * @param atMost the maximum cluster time to advance, zero to 50 years
     * @return whether the condition became true
     */
    boolean advanceUntil(BooleanSupplier condition, Duration atMost);

    /**
     * Sets the speed of the clock, replacing any earlier speed. A frozen clock uses it once it is unfrozen.
     *
     * @param factor cluster seconds per real second; greater than 0 and at most 10,000
     * @return a fault that restores real-time speed when closed
     * @throws UnsupportedOperationException in virtual time
     */
    Fault speed(double factor);

    /** Returns the cluster seconds per real second, ignoring a freeze, or 0 in virtual time. */
    double speed();

    /**
     * Stops the clock. Nodes still serve clients, but no key expires and no failure is detected. {@link #advance} still
     * works.
     *
     * @return a fault that unfreezes the clock when closed
     * @throws UnsupportedOperationException in virtual time
     */
    Fault freeze();

    /** Resumes a frozen clock from the time at which it stopped. */
    void unfreeze();

    /** Returns whether the clock is frozen. */
    boolean isFrozen();
}
