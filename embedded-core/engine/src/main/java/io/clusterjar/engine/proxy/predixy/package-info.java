/**
 * An emulation of predixy, which routes requests to a cluster, to Sentinel-managed groups or to a fixed server list.
 * {@link io.clusterjar.engine.proxy.predixy.PredixyServer} runs a
 * {@link io.clusterjar.engine.proxy.predixy.PredixyConfig}. Must know servers only by address, so that they can be
 * embedded or external.
 */
@NullMarked
package io.clusterjar.engine.proxy.predixy;

import org.jspecify.annotations.NullMarked;
