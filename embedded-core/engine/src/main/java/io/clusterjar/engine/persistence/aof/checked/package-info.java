/** The AOF of an edge node: batches with checksums and stamps, and padding. */
@NullMarked
package io.clusterjar.engine.persistence.aof.checked;

import org.jspecify.annotations.NullMarked;
