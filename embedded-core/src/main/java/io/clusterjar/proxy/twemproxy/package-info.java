/**
 * An emulation of twemproxy (nutcracker) with the same key distribution and replies.
 * {@link io.clusterjar.proxy.twemproxy.TwemproxyServer} runs the pools that
 * {@link io.clusterjar.proxy.twemproxy.NutcrackerFile} reads. Must know servers only by address, so that they can be
 * embedded or external.
 */
@NullMarked
package io.clusterjar.proxy.twemproxy;

import org.jspecify.annotations.NullMarked;
