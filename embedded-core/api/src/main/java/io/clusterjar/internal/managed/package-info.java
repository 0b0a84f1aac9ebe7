/** The control plane of a managed service: stable endpoints, and failover without Sentinel. */
@NullMarked
package io.clusterjar.internal.managed;

import org.jspecify.annotations.NullMarked;
