/** Confirmed writes and replies, on a single machine and in a site. */
@NullMarked
package io.clusterjar.engine.site.confirmation;

import org.jspecify.annotations.NullMarked;
