/**
 * The RESP2 and RESP3 codec. {@link RequestParser} turns requests into {@link Args}, {@link RespWriter} encodes
 * replies, and {@link RespReader} decodes them into {@link RespValue}s. Does no I/O and depends only on the utilities.
 */
@NullMarked
package io.clusterjar.engine.protocol;

import org.jspecify.annotations.NullMarked;
