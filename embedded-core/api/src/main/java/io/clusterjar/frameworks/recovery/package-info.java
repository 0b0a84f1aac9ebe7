/**
 * Reconnects the clients that outlive a test, as part of the cleanup between tests. The JUnit and Spring modules share
 * it. It reaches Jedis, Lettuce and Redisson by reflection, because the core does not depend on them, and because they
 * have no public way to list their connections or to end a backoff.
 */
@NullMarked
package io.clusterjar.frameworks.recovery;

import org.jspecify.annotations.NullMarked;
