/**
 * What must hold while a cluster lives, and how it is watched; histories of what clients asked and were told, and
 * checkers that say whether a store could have answered so.
 *
 * <pre>{@code
 * try (EmbeddedCluster cluster = EmbeddedCluster.builder().masters(3).replicas(1).start();
 *         RedisClusterClient jedis = RedisClusterClient.create(HostAndPort.from(cluster.addresses().get(0)))) {
 *     WriteLedger ledger = WriteLedger.of(cluster, LossContract.of(Duration.ofSeconds(15)));
 *     ledger.add("cart:42", "book", () -> jedis.sadd("cart:42", "book"));
 *     cluster.await().replicated();
 *
 *     ClusterNode master = cluster.masterOf("cart:42");
 *     master.crash();
 *     cluster.await().fastForward().masterOf("cart:42").isNot(master);
 *     cluster.healAll();
 *     cluster.await().fastForward().converged();
 *
 *     assertEquals(List.of(), ledger.report().inexcusable()); // nothing is gone that Redis promises to keep
 * }
 * }</pre>
 *
 * <p>Where to go on:
 *
 * <ul>
 *   <li>{@link io.clusterjar.check.WriteLedger} keeps account of writes, and tells which losses Redis' protocol
 *       excuses;
 *   <li>{@link io.clusterjar.check.History} records what clients ask and are told; a {@link
 *       io.clusterjar.check.Checker}, such as {@link io.clusterjar.check.RegisterChecker}, says whether that could be;
 *   <li>{@link io.clusterjar.check.Invariants} are what a {@link io.clusterjar.simulation.Simulation} watches.
 * </ul>
 *
 * <p>Knows the deployment and its nodes, not who runs them: a test may watch a live cluster as a simulation does, and
 * record a history of its own. Histories and their checkers are pure: no node, no network, no clock.
 */
@NullMarked
package io.clusterjar.check;

import org.jspecify.annotations.NullMarked;
