/** The {@code simulate} command. */
@NullMarked
package io.clusterjar.cli.simulate;

import org.jspecify.annotations.NullMarked;
