/**
 * Runs unmodified applications and their Redis clients in a simulation.
 *
 * <p>Start with {@link io.clusterjar.agent.SimulatedApplication}. The sections below list the edge cases of the
 * simulated JVM.
 *
 * <h2>Time</h2>
 *
 * <p>{@code System.nanoTime()} is one monotonic clock for all instances. It gains a nanosecond whenever a reading would
 * repeat, so concurrent requests get different values. A measured sleep is never too short, but it can be a few
 * nanoseconds too long. The timeouts of locks, futures and executors are rounded up to a microsecond.
 * {@code currentTimeMillis} and {@code Instant.now} do repeat until virtual time advances.
 *
 * <p>{@code Method.invoke}, method handles and interpreted SpEL reach the same clocks, properties and threads as a
 * direct call. A class that is generated at run time, such as a compiled expression, calls the real {@code System}.
 *
 * <h2>The machine</h2>
 *
 * <ul>
 *   <li>There are two processors. Each virtual thread runs on a platform thread of its own, but reports that it is
 *       virtual.
 *   <li>Process IDs follow the seed. Identity hashes and the order of {@code Set.of} are fixed, except the hashes of
 *       the JDK's own classes and enums.
 *   <li>{@code Math.pow}, {@code exp}, {@code log} and the trigonometric functions return the results of
 *       {@code StrictMath}, which do not depend on the processor.
 *   <li>{@code File} and {@code FileStore} report a half-full disk of 100 GiB.
 *   <li>{@code Runtime} and the platform MXBeans report a heap of 1 GiB with a quarter in use, 8 GiB of memory, a CPU
 *       load of 0.1 and one thread. There is one memory pool, and one collector that never runs. Uptime and CPU time
 *       follow virtual time, and other counters are zero. A setting, such as a usage threshold, applies only to its
 *       process. The beans send no notifications.
 *   <li>Thread dumps, the JVM's version and arguments, {@code ProcessHandle.info()} and files such as those in
 *       {@code /proc} are real.
 * </ul>
 *
 * <h2>Sockets</h2>
 *
 * <ul>
 *   <li>Netty uses NIO. Only {@code SO_TIMEOUT}, {@code SO_LINGER}, keepalive and {@code TCP_USER_TIMEOUT} have an
 *       effect.
 *   <li>{@code TCP_USER_TIMEOUT} detects black holes and power losses, but not flaky or slow links. It does not limit a
 *       connection attempt, and cannot extend TCP's own timeout of 15 minutes.
 *   <li>The idle time of keepalive counts from the start of the fault, which is the latest time at which Linux can
 *       detect it.
 *   <li>After a burst of 4,000 writes, an instance makes 4,000 per second.
 *   <li>A listener queues 4,096 connections, whatever its backlog, and resets further ones.
 *   <li>A half-close works between applications. On a connection to Redis, {@code shutdownOutput} also ends the input.
 * </ul>
 *
 * <h2>Host names</h2>
 *
 * <p>Literals, {@code localhost}, instances, services, endpoints and the names that nodes announce resolve without DNS.
 * {@code getLocalHost()} is 127.0.0.1 unless the instance is a server.
 *
 * <p>Each start of an instance caches the addresses of endpoints in virtual time. At its first look-up, it reads the
 * security properties {@code networkaddress.cache.ttl}, {@code .negative.ttl} and {@code .stale.ttl}, or else
 * their {@code sun.net.inetaddr} system properties. They have the JDK's meanings and defaults.
 *
 * <h2>The database</h2>
 *
 * <p>An instance's second random database name counts as {@code testdb2}. If the first start is killed before it has its
 * singleton beans, the next one begins with an empty database. The first start of another application uses {@code
 * ddl-auto=update} instead of {@code create}. With {@code DATABASE_TO_LOWER}, Liquibase does not find its own tables at
 * the second start. A lost connection has the SQL state {@code 08006}.
 *
 * <h2>Logs</h2>
 *
 * <p>Messages are formatted whether or not {@code clusterjar.logs} prints them, so {@code DEBUG} also slows down seeds
 * whose logs are hidden.
 *
 * <p>Under Spring Boot, one console format replaces the appenders and filters that are configured for Logback or Log4j,
 * so no log file is written. The default level is {@code INFO}. {@code logging.level.*} applies, and so do the levels
 * in {@code logback-spring.xml} or another XML configuration, without its includes and its own variables. All instances
 * share the levels.
 */
@NullMarked
package io.clusterjar.agent;

import org.jspecify.annotations.NullMarked;
