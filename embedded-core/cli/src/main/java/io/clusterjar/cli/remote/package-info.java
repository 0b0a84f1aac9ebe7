/** The commands that act on a running deployment through its control API. */
@NullMarked
package io.clusterjar.cli.remote;

import org.jspecify.annotations.NullMarked;
