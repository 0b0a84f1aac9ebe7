/** What Spring properties and command-line flags bind to. It is not API. */
@NullMarked
package io.clusterjar.edge.internal.options;

import org.jspecify.annotations.NullMarked;
