/** The files in the build's directory that make the first seed of the next JVM faster. */
@NullMarked
package io.clusterjar.agent.internal.cache;

import org.jspecify.annotations.NullMarked;
