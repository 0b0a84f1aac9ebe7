/** Generation of fault plans, resolution of their selectors, and repair of the faults that they inject. */
@NullMarked
package io.clusterjar.internal.simulation.plan;

import org.jspecify.annotations.NullMarked;
