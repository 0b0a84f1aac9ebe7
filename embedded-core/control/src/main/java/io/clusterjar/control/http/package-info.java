/** Routing, request guards, JSON and the OpenAPI document. */
@NullMarked
package io.clusterjar.control.http;

import org.jspecify.annotations.NullMarked;
