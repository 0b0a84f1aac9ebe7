/** Runnable failure scenarios, and a server to try with {@code redis-cli}. They use only the public API. */
@NullMarked
package io.clusterjar.samples;

import org.jspecify.annotations.NullMarked;
