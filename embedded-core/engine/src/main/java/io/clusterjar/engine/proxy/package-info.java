/**
 * Code shared by the proxies. An {@link io.clusterjar.engine.proxy.Upstream} multiplexes the requests of many clients
 * over one server connection, as opaque bytes. Must not depend on a specific proxy.
 */
@NullMarked
package io.clusterjar.engine.proxy;

import org.jspecify.annotations.NullMarked;
