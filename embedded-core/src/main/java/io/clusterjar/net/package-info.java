/**
 * The network port of a node: {@link io.clusterjar.net.Net} opens and accepts {@link io.clusterjar.net.Stream}s, which
 * report to a {@link io.clusterjar.net.StreamHandler}. Must not depend on sockets or on fault injection.
 */
@NullMarked
package io.clusterjar.net;

import org.jspecify.annotations.NullMarked;
