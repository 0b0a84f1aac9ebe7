/** Starts a deployment from command-line options. The samples' {@code serve} command uses this package too. */
@NullMarked
package io.clusterjar.cli.deployment;

import org.jspecify.annotations.NullMarked;
