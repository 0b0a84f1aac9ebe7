/** Runs a JUnit test method against the instances of an application. */
@NullMarked
package io.clusterjar.agent.internal.junit;

import org.jspecify.annotations.NullMarked;
