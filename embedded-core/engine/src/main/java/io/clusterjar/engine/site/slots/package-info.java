/** The ownership of slots, and their moves between the shards of a site. */
@NullMarked
package io.clusterjar.engine.site.slots;

import org.jspecify.annotations.NullMarked;
