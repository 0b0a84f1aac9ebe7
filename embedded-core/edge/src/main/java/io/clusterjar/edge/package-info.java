/** An embedded Redis with production defaults, for applications on remote machines. */
@NullMarked
package io.clusterjar.edge;

import org.jspecify.annotations.NullMarked;
