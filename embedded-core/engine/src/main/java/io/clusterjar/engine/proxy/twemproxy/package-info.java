/**
 * An emulation of twemproxy (nutcracker) with the same key distribution and replies.
 * {@link io.clusterjar.engine.proxy.twemproxy.TwemproxyServer} runs the pools that
 * {@link io.clusterjar.engine.proxy.twemproxy.NutcrackerFile} reads. Must know servers only by address, so that they
 * can be embedded or external.
 */
@NullMarked
package io.clusterjar.engine.proxy.twemproxy;

import org.jspecify.annotations.NullMarked;
