/** The class loader that loads an application again and rewrites it, and the pool of such loaders. */
@NullMarked
package io.clusterjar.agent.internal.loader;

import org.jspecify.annotations.NullMarked;
