/** Starts, supervises and calls the instances of an application in one run. */
@NullMarked
package io.clusterjar.agent.internal.run;

import org.jspecify.annotations.NullMarked;
