/** The link of a machine without peers to its central server. */
@NullMarked
package io.clusterjar.engine.site.upstream;

import org.jspecify.annotations.NullMarked;
