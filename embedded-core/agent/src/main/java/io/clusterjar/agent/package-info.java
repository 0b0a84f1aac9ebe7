/** Runs unmodified applications and their Redis clients in a simulation. */
@NullMarked
package io.clusterjar.agent;

import org.jspecify.annotations.NullMarked;
