/** Routes for client views, writers and commands. */
@NullMarked
package io.clusterjar.control.client;

import org.jspecify.annotations.NullMarked;
