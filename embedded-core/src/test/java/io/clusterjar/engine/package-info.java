/** Engine tests, with a manually driven clock, timers and streams. */
@org.jspecify.annotations.NullMarked
package io.clusterjar.engine;
