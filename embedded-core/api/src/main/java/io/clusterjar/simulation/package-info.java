/**
 * Deterministic simulation testing. A seed determines the faults and the whole run, so a failure can be replayed and
 * shrunk.
 *
 * <pre>{@code
 * Simulation.of(EmbeddedCluster.builder().masters(3).replicas(1))
 *         .faults(FaultMix.standard()) // partitions, crashes, clock and disk faults
 *         .workload(run -> run.thread("shop", () -> {
 *             SimulatedClient client = run.client("shop");
 *             for (int order = 1; !run.isOver(); order++) {
 *                 try {
 *                     client.sadd("orders", "order " + order); // waits in virtual time
 *                 } catch (ClusterjarException e) {
 *                     run.reached("order-refused");
 *                 }
 *                 run.sleep(Duration.ofSeconds(1));
 *             }
 *         }))
 *         .invariants(Invariants.all())
 *         .seeds("1..20")
 *         .run()
 *         .assertPassed(); // a failure reports the seed, the faults and the last events
 * }</pre>
 *
 * <ul>
 *   <li>{@link io.clusterjar.simulation.Simulation} configures, runs, replays and shrinks simulations.
 *   <li>{@link io.clusterjar.simulation.Run} is the workload's view of one run.
 *   <li>{@link io.clusterjar.simulation.plan} defines generated and scripted faults.
 *   <li>{@link io.clusterjar.simulation.client} provides a client that runs in virtual time.
 *   <li>{@link io.clusterjar.check.Invariants} provides the built-in invariants.
 * </ul>
 */
@NullMarked
package io.clusterjar.simulation;

import org.jspecify.annotations.NullMarked;
