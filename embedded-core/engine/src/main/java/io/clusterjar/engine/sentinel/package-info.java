/**
 * A Sentinel server. {@link io.clusterjar.engine.sentinel.SentinelServer} connects the state machine to its commands,
 * configuration file and links. Must perform I/O only through the node's ports and
 * {@link io.clusterjar.engine.sentinel.SentinelEnvironment}.
 */
@NullMarked
package io.clusterjar.engine.sentinel;

import org.jspecify.annotations.NullMarked;
