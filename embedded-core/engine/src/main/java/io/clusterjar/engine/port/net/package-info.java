/**
 * The network port of a node: {@link io.clusterjar.engine.port.net.Net} opens and accepts
 * {@link io.clusterjar.engine.port.net.Stream}s, which report to a {@link io.clusterjar.engine.port.net.StreamHandler}.
 * Must not depend on sockets or on fault injection.
 */
@NullMarked
package io.clusterjar.engine.port.net;

import org.jspecify.annotations.NullMarked;
