/** The client with which the tool reads the state of running machines, and adds events to their outboxes. */
@NullMarked
package io.clusterjar.edge.internal.remote;

import org.jspecify.annotations.NullMarked;
