/** Makes random numbers, identity hashes and the other values that vary between JVMs depend only on the run. */
@NullMarked
package io.clusterjar.agent.internal.entropy;

import org.jspecify.annotations.NullMarked;
