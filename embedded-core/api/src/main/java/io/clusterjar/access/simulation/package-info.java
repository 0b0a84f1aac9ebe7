/** The access of the agent and of JUnit to the internals of a simulation's run. Not API. */
@NullMarked
package io.clusterjar.access.simulation;

import org.jspecify.annotations.NullMarked;
