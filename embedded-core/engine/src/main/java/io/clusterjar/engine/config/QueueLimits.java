package io.clusterjar.engine.config;

/** The limits of the undelivered events that one edge node stores beside its keys. */
public record QueueLimits(long events, long bytes) {}
