/** The I/O of elections and terms. It connects the state machines in {@code rules} to the network and the disk. */
@NullMarked
package io.clusterjar.engine.site.election;

import org.jspecify.annotations.NullMarked;
