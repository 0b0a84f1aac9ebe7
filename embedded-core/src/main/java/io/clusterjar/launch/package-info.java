/**
 * The lifecycle of a deployment's nodes. {@link io.clusterjar.launch.Launcher} starts, adds, removes and resets
 * {@link io.clusterjar.launch.ManagedNode}s, and {@link io.clusterjar.launch.NodeLifecycle} stops, crashes and pauses
 * them. A {@link io.clusterjar.launch.DeploymentLayout} sets up their topology. This package connects servers to the
 * runtime, and must not depend on the public API.
 */
@NullMarked
package io.clusterjar.launch;

import org.jspecify.annotations.NullMarked;
