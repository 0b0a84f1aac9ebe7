/** Keeps an edge node within its machine's disk budget. */
@NullMarked
package io.clusterjar.engine.site.space;

import org.jspecify.annotations.NullMarked;
