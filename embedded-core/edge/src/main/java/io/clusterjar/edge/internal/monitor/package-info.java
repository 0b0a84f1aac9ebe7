/** The health, events and meters of a machine. */
@NullMarked
package io.clusterjar.edge.internal.monitor;

import org.jspecify.annotations.NullMarked;
