/**
 * The Redis client that follows redirects, behind {@code LocalClient}, {@code SimulatedClient} and the control API.
 *
 * <p>{@link io.clusterjar.internal.client.Route} decides where one command goes next, and does no I/O. A simulated
 * client drives it with callbacks, and {@link io.clusterjar.internal.client.RoutingClient} with the blocking calls of a
 * {@link io.clusterjar.internal.client.Transport}. The type parameter {@code N} identifies a server, for example by its
 * address. This package only compares such values, and knows no deployment.
 */
@NullMarked
package io.clusterjar.internal.client;

import org.jspecify.annotations.NullMarked;
