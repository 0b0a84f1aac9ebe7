/** Shared test fixtures: real servers to compare with, and a client that exposes raw replies. */
@NullMarked
package io.clusterjar.testing;

import org.jspecify.annotations.NullMarked;
