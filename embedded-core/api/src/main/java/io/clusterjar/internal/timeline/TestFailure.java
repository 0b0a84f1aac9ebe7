package io.clusterjar.internal.timeline;

/**
 * The failed test for which a recording was written.
 *
 * @param test the name of the test
 * @param assertion the message of its failure
 * @param report the unabridged failure report
 */
public record TestFailure(String test, String assertion, String report) {}
