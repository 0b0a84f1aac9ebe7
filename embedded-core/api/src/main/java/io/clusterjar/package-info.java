/**
 * An embedded Redis cluster, Sentinel deployment or standalone server, with fault injection and a controllable clock.
 *
 * <pre>{@code
 * try (EmbeddedCluster cluster = EmbeddedCluster.builder().masters(3).replicas(1).start();
 *         RedisClusterClient jedis = RedisClusterClient.create(HostAndPort.from(cluster.addresses().get(0)))) {
 *     jedis.set("cart:42", "book");
 *     cluster.await().replicated();
 *
 *     ClusterNode master = cluster.masterOf("cart:42");
 *     master.crash();
 *     cluster.await().fastForward().masterOf("cart:42").isNot(master); // 15 s of node timeout, in milliseconds
 *
 *     assertEquals("book", jedis.get("cart:42"));
 * }
 * }</pre>
 *
 * <p>The main types are:
 *
 * <ul>
 *   <li>{@link io.clusterjar.EmbeddedCluster}, {@link io.clusterjar.EmbeddedRedis} and
 *       {@link io.clusterjar.EmbeddedSentinel} start deployments.
 *   <li>{@link io.clusterjar.ClusterNode} inspects, crashes, pauses and restarts a node.
 *   <li>{@link io.clusterjar.Network} partitions and degrades links. Closing a {@link io.clusterjar.Fault} heals it.
 *   <li>{@link io.clusterjar.ClusterClock} advances time, and {@link io.clusterjar.Await} waits for conditions.
 *   <li>{@link io.clusterjar.When} injects faults into requests, and {@link io.clusterjar.Journal} records requests.
 *   <li>{@link io.clusterjar.Timeline} records events.
 * </ul>
 *
 * <p>An invalid argument throws {@link java.lang.IllegalArgumentException}. An operation that is impossible in the
 * current state throws {@link io.clusterjar.ClusterjarException}. Arguments and results are non-null unless annotated
 * otherwise.
 *
 * <p>{@link io.clusterjar.simulation} runs the same nodes in a deterministic simulation. {@link io.clusterjar.check}
 * checks the results that clients observed.
 */
@NullMarked
package io.clusterjar;

import org.jspecify.annotations.NullMarked;
