/**
 * The implementation of {@link io.clusterjar.check}: the watches behind {@link io.clusterjar.check.Invariants}, the
 * analysis of lost writes, and the algorithms and data structures of the checkers.
 */
@NullMarked
package io.clusterjar.internal.check;

import org.jspecify.annotations.NullMarked;
