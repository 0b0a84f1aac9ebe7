/**
 * The lifecycle of a deployment's nodes. {@link io.clusterjar.internal.launch.Launcher} starts, adds, removes and
 * resets {@link io.clusterjar.internal.launch.ManagedNode}s, and {@link io.clusterjar.internal.launch.NodeLifecycle}
 * stops, crashes and pauses them. A {@link io.clusterjar.internal.launch.DeploymentLayout} sets up their topology. This
 * package connects servers to the runtime, and must not depend on the public API.
 */
@NullMarked
package io.clusterjar.internal.launch;

import org.jspecify.annotations.NullMarked;
