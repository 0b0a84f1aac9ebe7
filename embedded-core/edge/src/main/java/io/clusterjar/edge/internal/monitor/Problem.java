package io.clusterjar.edge.internal.monitor;

/** One reason in a health report. */
record Problem(Impact impact, String text) {}
