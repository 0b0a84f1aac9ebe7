/** The implementation below the API's handles. It shares the API's values and exceptions, but names no handle. */
@NullMarked
package io.clusterjar.internal;

import org.jspecify.annotations.NullMarked;
