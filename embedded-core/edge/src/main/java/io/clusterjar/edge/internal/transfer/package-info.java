/** Copies the data of a running machine or site to and from an RDB file, through the nodes' client ports. */
@NullMarked
package io.clusterjar.edge.internal.transfer;

import org.jspecify.annotations.NullMarked;
