/** The hooks that give application code the clocks of its process. */
@NullMarked
package io.clusterjar.agent.internal.time;

import org.jspecify.annotations.NullMarked;
