/**
 * Internal RESP clients: one over any network stream, and an in-process connection without a socket. Does not depend on
 * node code.
 */
@NullMarked
package io.clusterjar.engine.client;

import org.jspecify.annotations.NullMarked;
