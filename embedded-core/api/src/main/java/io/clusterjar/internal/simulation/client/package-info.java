/** The connections and commands of a client on the virtual network. */
@NullMarked
package io.clusterjar.internal.simulation.client;

import org.jspecify.annotations.NullMarked;
