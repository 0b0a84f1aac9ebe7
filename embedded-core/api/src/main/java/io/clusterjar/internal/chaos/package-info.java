/** Runs fault plans on live deployments. */
@NullMarked
package io.clusterjar.internal.chaos;

import org.jspecify.annotations.NullMarked;
