/** The parts of simulated tests that the agent's extension also uses. Internal: this package can change in any version. */
@NullMarked
package io.clusterjar.junit5.internal;

import org.jspecify.annotations.NullMarked;
