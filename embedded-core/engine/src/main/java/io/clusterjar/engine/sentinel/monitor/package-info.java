/**
 * Sentinel's failure detection, leader election and failover. The entry point is
 * {@link io.clusterjar.engine.sentinel.monitor.SentinelStateMachine}. Must not perform I/O: time and randomness are
 * injected, and all effects go through {@link io.clusterjar.engine.sentinel.monitor.SentinelActions}.
 */
@NullMarked
package io.clusterjar.engine.sentinel.monitor;

import org.jspecify.annotations.NullMarked;
