/** The command that runs one machine of an edge deployment. */
@NullMarked
package io.clusterjar.cli.edge;

import org.jspecify.annotations.NullMarked;
