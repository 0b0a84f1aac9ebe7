/**
 * The time and randomness ports: {@link Clock}, {@link Timers} and {@link RandomSource}. Node code has no other access
 * to time or randomness. Depends on no other package.
 */
@NullMarked
package io.clusterjar.engine.port.time;

import org.jspecify.annotations.NullMarked;
