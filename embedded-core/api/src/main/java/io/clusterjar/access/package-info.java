/** The lookups between the API's handles and the internal objects, for code above the handles. Not API. */
@NullMarked
package io.clusterjar.access;

import org.jspecify.annotations.NullMarked;
