/** The bridge between the API and its implementation. {@link io.clusterjar.internal.Internals} returns the objects behind API handles, and {@link io.clusterjar.internal.InternalCalls} translates internal exceptions to public ones. */
@NullMarked
package io.clusterjar.internal;

import org.jspecify.annotations.NullMarked;
