/** Backups of a running machine, and their restore before it starts. */
@NullMarked
package io.clusterjar.edge.internal.backup;

import org.jspecify.annotations.NullMarked;
