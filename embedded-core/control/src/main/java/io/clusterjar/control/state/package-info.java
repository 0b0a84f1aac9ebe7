/** Routes for topology, events, the timeline and lost writes. */
@NullMarked
package io.clusterjar.control.state;

import org.jspecify.annotations.NullMarked;
