/**
 * Code shared by the proxies. An {@link io.clusterjar.proxy.Upstream} multiplexes the requests of many clients over one
 * server connection, as opaque bytes. Must not depend on a specific proxy.
 */
@NullMarked
package io.clusterjar.proxy;

import org.jspecify.annotations.NullMarked;
