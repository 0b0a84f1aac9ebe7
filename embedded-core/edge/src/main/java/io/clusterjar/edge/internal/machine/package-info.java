/** One machine of an edge deployment: its settings, its nodes and their restarts. */
@NullMarked
package io.clusterjar.edge.internal.machine;

import org.jspecify.annotations.NullMarked;
