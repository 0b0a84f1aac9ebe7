/** The outbox events that an edge node queues together with writes. */
@NullMarked
package io.clusterjar.engine.site.events;

import org.jspecify.annotations.NullMarked;
