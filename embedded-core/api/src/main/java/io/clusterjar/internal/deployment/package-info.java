/**
 * The running deployment to which the API's handles delegate: its servers, topology, waits, clocks and reset. Start at
 * {@link io.clusterjar.internal.deployment.Deployment}.
 */
@NullMarked
package io.clusterjar.internal.deployment;

import org.jspecify.annotations.NullMarked;
