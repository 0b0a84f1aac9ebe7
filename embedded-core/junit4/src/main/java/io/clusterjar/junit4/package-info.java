/**
 * A JUnit 4 rule that starts a deployment, resets it between tests and reports failures.
 *
 * @since 0.1.0
 */
@NullMarked
package io.clusterjar.junit4;

import org.jspecify.annotations.NullMarked;
