package io.clusterjar.frameworks;

import io.clusterjar.OldConnections;
import java.time.Duration;

/** The value of the option {@code managedFailover}: the two arguments of the builder's method. */
public record FailoverArguments(Duration detectionTime, OldConnections oldConnections) {}
