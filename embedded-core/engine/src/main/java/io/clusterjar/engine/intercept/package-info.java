/**
 * Request filters, request faults and journal records. A {@link RequestRule} applies a {@link RequestAction} to
 * requests that match a {@link RequestFilter}; an {@link JournalBuffer} records requests and replies.
 *
 * <p>Must not depend on nodes or the virtual network. The engine intercepts the requests, and the network owns the
 * faults.
 */
@NullMarked
package io.clusterjar.engine.intercept;

import org.jspecify.annotations.NullMarked;
