/**
 * TLS support. {@link io.clusterjar.runtime.tls.TlsLayer} wraps streams, {@link io.clusterjar.runtime.tls.TlsContexts}
 * loads a node's certificates, and {@link io.clusterjar.runtime.tls.KeyRing} generates certificates for tests. Loaded
 * only when TLS is used. Must not depend on nodes, event loops or sockets.
 */
@NullMarked
package io.clusterjar.runtime.tls;

import org.jspecify.annotations.NullMarked;
