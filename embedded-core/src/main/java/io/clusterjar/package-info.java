/**
 * A Redis Cluster in this JVM, on a network, a clock and a fate that a test owns.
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
 * <p>Where to go on:
 *
 * <ul>
 *   <li>{@link io.clusterjar.EmbeddedCluster} and {@link io.clusterjar.EmbeddedRedis}, and their builders, start nodes;
 *   <li>{@link io.clusterjar.ClusterNode} is a node: how it stands, its life and death, its disk and clock;
 *   <li>{@link io.clusterjar.Network} cuts links and makes them bad, {@link io.clusterjar.ClusterClock} lets time pass;
 *       whatever is broken is a {@link io.clusterjar.Fault}, which heals when it is closed;
 *   <li>{@link io.clusterjar.When} plans what becomes of single requests, and a {@link io.clusterjar.Journal} has all that
 *       clients asked;
 *   <li>{@link io.clusterjar.Await} waits for what has to become true;
 *   <li>{@link io.clusterjar.Timeline} tells what happened.
 * </ul>
 *
 * <p>What is said wrongly is refused by an {@link java.lang.IllegalArgumentException} that names the value; what cannot
 * be done as things stand is a {@link io.clusterjar.ClusterjarException}. Nothing may be null, given or returned, where
 * nothing says so.
 *
 * <p>The same nodes live in virtual time, from a seed: {@link io.clusterjar.simulation}. Whether what clients saw could
 * be is told by {@link io.clusterjar.check}.
 */
@NullMarked
package io.clusterjar;

import org.jspecify.annotations.NullMarked;
