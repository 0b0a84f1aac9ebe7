/**
 * Invariants, operation histories and consistency checkers.
 *
 * <p>This example checks that a failover loses no write that Redis guarantees to keep:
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
 *     assertEquals(List.of(), ledger.report().inexcusable()); // no guaranteed write was lost
 * }
 * }</pre>
 *
 * <p>The main entry points are:
 *
 * <ul>
 *   <li>{@link io.clusterjar.check.WriteLedger} tracks writes and reports which losses the protocol permits.
 *   <li>{@link io.clusterjar.check.History} records client operations for a {@link io.clusterjar.check.Checker}, such
 *       as {@link io.clusterjar.check.RegisterChecker}.
 *   <li>{@link io.clusterjar.check.Invariants} has the invariants for a {@link io.clusterjar.simulation.Simulation}.
 * </ul>
 *
 * <p>Ledgers and histories work in real time and in virtual time. Checkers need no deployment.
 */
@NullMarked
package io.clusterjar.check;

import org.jspecify.annotations.NullMarked;
