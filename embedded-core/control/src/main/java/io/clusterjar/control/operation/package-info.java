/** Routes for nodes, the clock, waits, failover, resharding, reset and the journal. */
@NullMarked
package io.clusterjar.control.operation;

import org.jspecify.annotations.NullMarked;
