/**
 * A Sentinel server. {@link io.clusterjar.sentinel.SentinelServer} connects the state machine to its commands,
 * configuration file and links. Must perform I/O only through the node's ports and
 * {@link io.clusterjar.sentinel.SentinelEnvironment}.
 */
@NullMarked
package io.clusterjar.sentinel;

import org.jspecify.annotations.NullMarked;
