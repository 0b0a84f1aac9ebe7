/** Connects Lettuce to the cluster clock. It uses reflection, because the core does not depend on Lettuce. */
@NullMarked
package io.clusterjar.internal.client.lettuce;

import org.jspecify.annotations.NullMarked;
