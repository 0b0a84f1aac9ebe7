/**
 * Sentinel's failure detection, leader election and failover. The entry point is
 * {@link io.clusterjar.sentinel.brain.SentinelStateMachine}. Must not perform I/O: time and randomness are injected,
 * and all effects go through {@link io.clusterjar.sentinel.brain.SentinelActions}.
 */
@NullMarked
package io.clusterjar.sentinel.brain;

import org.jspecify.annotations.NullMarked;
