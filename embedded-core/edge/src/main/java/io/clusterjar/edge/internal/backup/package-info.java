/** The backups of a machine, their schedule, and their restore before the machine starts. */
@NullMarked
package io.clusterjar.edge.internal.backup;

import org.jspecify.annotations.NullMarked;
