/**
 * The algorithms and data structures behind the checkers of {@link io.clusterjar.check}, and the check that reads keys
 * back to find missing writes.
 */
@NullMarked
package io.clusterjar.internal.check;

import org.jspecify.annotations.NullMarked;
