/** Loads the initial data of a deployment and exports its current data. */
@NullMarked
package io.clusterjar.internal.data;

import org.jspecify.annotations.NullMarked;
