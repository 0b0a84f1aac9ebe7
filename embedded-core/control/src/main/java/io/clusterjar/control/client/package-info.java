/** Client views, the built-in writer, and commands that users type at a node. */
@NullMarked
package io.clusterjar.control.client;

import org.jspecify.annotations.NullMarked;
