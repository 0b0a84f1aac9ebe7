/** Starts a deployment from command-line options. */
@NullMarked
package io.clusterjar.cli.deployment;

import org.jspecify.annotations.NullMarked;
