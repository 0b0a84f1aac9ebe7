/**
 * Whole lives of a cluster from a seed: a seed makes a plan of faults, the plan makes the run, the run is watched, and
 * one line says it again.
 *
 * <pre>{@code
 * Simulation.of(EmbeddedCluster.builder().masters(3).replicas(1))
 *         .faults(FaultMix.standard()) // partitions, crashes, wrong clocks, bad disks: others for each seed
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
 *         .assertPassed(); // or tells the seed, the faults and the last events of what broke
 * }</pre>
 *
 * <p>Where to go on:
 *
 * <ul>
 *   <li>{@link io.clusterjar.simulation.Simulation} says what is lived through, does a failure again and makes it
 *       small;
 *   <li>{@link io.clusterjar.simulation.Run} is one run, as its workload sees it;
 *   <li>{@link io.clusterjar.simulation.plan} has what can be broken, drawn from the seed or written by hand;
 *   <li>{@link io.clusterjar.simulation.client} has who speaks to the nodes;
 *   <li>{@link io.clusterjar.check.Invariants} must hold.
 * </ul>
 *
 * <p>Runs on nodes in virtual time; knows the cluster by its public front only.
 */
@NullMarked
package io.clusterjar.simulation;

import org.jspecify.annotations.NullMarked;
