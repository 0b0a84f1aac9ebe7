/** The {@code demo} command. */
@NullMarked
package io.clusterjar.cli.demo;

import org.jspecify.annotations.NullMarked;
