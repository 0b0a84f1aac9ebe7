/** The {@code up} command and its event log. */
@NullMarked
package io.clusterjar.cli.up;

import org.jspecify.annotations.NullMarked;
