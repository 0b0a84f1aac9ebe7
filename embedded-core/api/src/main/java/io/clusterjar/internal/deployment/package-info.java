/** The implementation of the API handles: node operations, clocks, client views, waits and the state report. It uses the public API types and {@link io.clusterjar.internal.launch.Launcher}. */
@NullMarked
package io.clusterjar.internal.deployment;

import org.jspecify.annotations.NullMarked;
