/** The client of the control API, and the state files through which commands find a deployment. */
@NullMarked
package io.clusterjar.cli.api;

import org.jspecify.annotations.NullMarked;
