/** The implementation of {@link io.clusterjar.edge.EdgeClient}: routing, retries and connections. */
@NullMarked
package io.clusterjar.edge.internal.client;

import org.jspecify.annotations.NullMarked;
