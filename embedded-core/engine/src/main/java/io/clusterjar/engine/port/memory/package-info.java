/** The memory port: {@link Memory} decides whether a node may allocate. The runtime implements it. */
@NullMarked
package io.clusterjar.engine.port.memory;

import org.jspecify.annotations.NullMarked;
