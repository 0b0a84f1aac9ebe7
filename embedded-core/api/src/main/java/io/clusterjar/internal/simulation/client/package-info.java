/** Routing, retries and history recording for {@link io.clusterjar.simulation.client.SimulatedClient}. */
@NullMarked
package io.clusterjar.internal.simulation.client;

import org.jspecify.annotations.NullMarked;
