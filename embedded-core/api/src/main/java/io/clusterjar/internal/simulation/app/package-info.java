/** The application instances of a simulation: their faults and states, and the comparison of their traces. */
@NullMarked
package io.clusterjar.internal.simulation.app;

import org.jspecify.annotations.NullMarked;
